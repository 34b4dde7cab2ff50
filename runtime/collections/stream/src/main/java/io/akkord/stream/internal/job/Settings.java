package io.akkord.stream.internal.job;

import io.akkord.stream.internal.plan.Rules;
import io.akkord.stream.internal.plan.TimeRules;
import io.akkord.stream.internal.source.BatchPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The options of a stream, as {@code StreamOptions} describes them.
 *
 * @param maxLagMillis is negative if the watermark does not follow the clock
 * @param acceptedKeys the identifier of the changed key functions that may continue the state
 * @param skipped the identifiers of the records that an operator has skipped since the program was started
 */
public record Settings(
        Rules rules,
        boolean availableNow,
        long maxLagMillis,
        Losses losses,
        boolean dropsUnusedState,
        Optional<OutboxLimit> outboxLimit,
        Optional<List<String>> skipped,
        TimeRules time,
        Optional<String> acceptedKeys,
        boolean refusesRepeatedFiles) {

    /** How much may wait for one sink before the stream stops reading. */
    public record OutboxLimit(int batches, long bytes) {
        public static final OutboxLimit DEFAULT = new OutboxLimit(2_000, 256L << 20);
    }

    /** What happens when a source reports lost records. */
    public enum Losses {
        REFUSED,
        /** They are accepted until the stream has once caught up with its sources. */
        ACCEPTED_ONCE,
        ACCEPTED,
        /** The program accepts them, and so does an operator until the stream has once caught up. */
        ACCEPTED_BY_BOTH
    }

    public static Settings of(Rules rules, TimeRules time) {
        return new Settings(
                rules,
                false,
                -1,
                Losses.REFUSED,
                false,
                Optional.empty(),
                Optional.empty(),
                time,
                Optional.empty(),
                false);
    }

    /** Whether the input is complete, and the watermark waits for its end. */
    public boolean waitsForEnd() {
        return rules.ends() && !time.usesWatermarks();
    }

    public long outOfOrderMillis() {
        return waitsForEnd() ? BatchPlan.UNBOUNDED : rules.latenessMillis();
    }

    public int parallelism() {
        return rules.lanes();
    }

    public boolean acceptsLosses() {
        return losses != Losses.REFUSED;
    }

    /** Only an operator can accept that results are written again after a restore. */
    public boolean acceptsDuplicates() {
        return losses == Losses.ACCEPTED_ONCE || losses == Losses.ACCEPTED_BY_BOTH;
    }

    /** Sets or withdraws an operator's single acceptance. A program that accepts all losses continues to do so. */
    public Settings acceptingOnce(boolean accepts) {
        Losses changed = switch (losses) {
            case REFUSED, ACCEPTED_ONCE -> accepts ? Losses.ACCEPTED_ONCE : Losses.REFUSED;
            case ACCEPTED, ACCEPTED_BY_BOTH -> accepts ? Losses.ACCEPTED_BY_BOTH : Losses.ACCEPTED;
        };
        return new Settings(
                rules,
                availableNow,
                maxLagMillis,
                changed,
                dropsUnusedState,
                outboxLimit,
                skipped,
                time,
                acceptedKeys,
                refusesRepeatedFiles);
    }

    public List<String> skipIds() {
        return skipped.orElse(List.of());
    }

    public Settings skipping(String id) {
        List<String> all =
                Stream.concat(skipIds().stream(), Stream.of(id)).distinct().toList();
        return new Settings(
                rules,
                availableNow,
                maxLagMillis,
                losses,
                dropsUnusedState,
                outboxLimit,
                Optional.of(all),
                time,
                acceptedKeys,
                refusesRepeatedFiles);
    }
}
