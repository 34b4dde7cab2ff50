package io.akkord.stream.internal.plan;

/**
 * What a stream does with records whose event times are out of order, as {@code StreamOptions} describes it.
 *
 * @param acceptsDisorder whether a stateful function may get a record after a later one
 * @param trustsClocks whether a time that is ahead of the clock advances the watermark
 * @param usesWatermarks whether the watermark advances even in a stream over complete input
 */
public record TimeRules(Late late, boolean acceptsDisorder, boolean trustsClocks, boolean usesWatermarks) {

    public static final TimeRules DEFAULT = new TimeRules(Late.UNDECIDED, false, false, false);

    /** What becomes of a late record. */
    public enum Late {
        /** It is a dead letter if there is a sink for these, and otherwise fails the stream. */
        UNDECIDED,
        FAILS,
        DROPPED
    }

    public boolean dropsLate(boolean hasDeadLetterSink) {
        return late == Late.DROPPED || (late == Late.UNDECIDED && hasDeadLetterSink);
    }
}
