package io.akkord.stream.internal.source;

import java.util.Map;
import java.util.Optional;

/**
 * What a batch reads. The journal has it before anything is read, so a batch that is computed again reads the same.
 *
 * @param millis when it was planned
 * @param sources by their ids. It is empty if the sources were not asked, and the watermarks then stay as they are
 * @param firstUnwritten is present if its worker has not planned the batch before it. A sink that has this number or a later
 *     one shows that the journal has been restored
 */
public record BatchPlan(
        long number,
        long millis,
        Reason reason,
        Ending ending,
        long outOfOrderMillis,
        Map<Integer, SourcePlan> sources,
        Optional<Long> firstUnwritten) {

    /** The out-of-orderness of complete input, whose watermark waits for its end. It can be subtracted from any time. */
    public static final long UNBOUNDED = 1L << 60;

    public BatchPlan(
            long number,
            long millis,
            Reason reason,
            Ending ending,
            long outOfOrderMillis,
            Map<Integer, SourcePlan> sources) {
        this(number, millis, reason, ending, outOfOrderMillis, sources, Optional.empty());
    }

    /** Why there is a batch, or why there is none. */
    public enum Reason {
        /** There are records, or something is due. */
        WORK,
        /** The batch before had work, and its outcome was not known yet. This one lets the next plan see it. */
        FOLLOW_UP,
        /** There is no batch, because the round is over. */
        ROUND_OVER,
        /** There is no batch, because the work needs lookup tables that the next round has to load. */
        NEEDS_TABLES;

        public boolean isSkipped() {
            return this == ROUND_OVER || this == NEEDS_TABLES;
        }
    }

    /** Whether the input has ended with this batch or an earlier one. */
    public enum Ending {
        NONE,
        /** The stream stops and keeps its state. */
        STOP,
        /** The stream closes all windows and ends for good. */
        DRAIN
    }

    public boolean isSkipped() {
        return reason.isSkipped();
    }

    public boolean waitsForEnd() {
        return outOfOrderMillis == UNBOUNDED;
    }

    public boolean hasRecords() {
        return sources.values().stream().anyMatch(SourcePlan::hasRecords);
    }

    /** The amount of input that it reads, in the units of the offsets. */
    public long input() {
        return sources.values().stream()
                .flatMap(source -> source.slices().stream())
                .mapToLong(slice -> slice.range().to() - slice.range().from())
                .sum();
    }

    public BatchPlan withNumber(long other) {
        return new BatchPlan(other, millis, reason, ending, outOfOrderMillis, sources, firstUnwritten);
    }

    public BatchPlan afterRestart(long unwritten) {
        return new BatchPlan(number, millis, reason, ending, outOfOrderMillis, sources, Optional.of(unwritten));
    }
}
