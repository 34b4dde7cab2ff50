package io.akkord.core.supervisor;

/**
 * What the host of a supervisor knows about the journal that it has just replayed.
 *
 * @param id changes whenever the journal may have lost commits; it is 0 if that has never happened
 * @param isIntact whether this process was the graph's last writer, and has found all that it wrote
 */
public record JournalTimeline(long id, boolean isIntact) {

    public static final JournalTimeline FIRST = new JournalTimeline(0, false);
}
