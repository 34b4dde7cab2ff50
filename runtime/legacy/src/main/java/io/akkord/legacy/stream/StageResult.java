package io.akkord.legacy.stream;

/** The parts of what a task of a branch gives. */
public final class StageResult {

    /** Its {@link Writing.Aside}. */
    public static final int ASIDE = 0;

    /** What a reader has {@linkplain Progress.Seen seen}, or the state behind an operator. */
    public static final int OWN = 1;

    /** From here on the records: for each lane of the next operator, or all for the sink. */
    public static final int RECORDS = 2;

    private StageResult() {}
}
