package io.akkord.core.access;

/**
 * What the graphs of one owner may take together; 0 for no limit.
 *
 * @param slots tasks that run at the same time
 * @param openGraphs graphs that have not ended
 * @param storedBytes of the results that are stored for graphs that are not deleted
 */
public record Quota(int slots, int openGraphs, long storedBytes) {

    public static final Quota NONE = new Quota(0, 0, 0);

    /** Whether a new graph may be refused. */
    public boolean limitsAdmission() {
        return openGraphs > 0 || storedBytes > 0;
    }
}
