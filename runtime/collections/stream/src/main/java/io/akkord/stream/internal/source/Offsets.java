package io.akkord.stream.internal.source;

import io.akkord.stream.internal.time.Watermark;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where a stream stands in its sources.
 *
 * @param sources by their ids
 * @param ranks the number of splits so far
 * @param batches the number of batches so far, which is the number of the next one
 * @param read the number of records so far
 */
public record Offsets(
        Map<Integer, SourceState> sources, int ranks, long batches, long read, BatchPlan.Ending ending, Pace pace) {

    public static final Offsets START = new Offsets(Map.of(), 0, 0, 0, BatchPlan.Ending.NONE, Pace.AT_ONCE);

    /**
     * What decides when the next batch is planned.
     *
     * @param reason that of the last plan
     * @param batchMillis when the last batch was planned
     * @param checkedMillis when the last plan was made, even if it had no batch
     * @param isCatchingUp whether the last batch has read records and left others
     */
    public record Pace(BatchPlan.Reason reason, long batchMillis, long checkedMillis, boolean isCatchingUp) {
        public static final Pace AT_ONCE = new Pace(BatchPlan.Reason.WORK, 0, 0, true);
    }

    public SourceState source(int id) {
        return sources.getOrDefault(id, SourceState.NEW);
    }

    public long lag() {
        return sources.values().stream().mapToLong(SourceState::lag).sum();
    }

    /** Whether there has been no batch since the stream was started, or the last one has not asked the sources. */
    public boolean awaitsFirstSurvey() {
        return pace.batchMillis() == 0 || (pace.isCatchingUp() && lag() == 0);
    }

    public boolean isAnyAway() {
        return sources.values().stream().anyMatch(SourceState::isAway);
    }

    /** The offsets after a batch. Only the sources that this knows are kept. */
    public Offsets after(BatchPlan plan, Intake intake) {
        if (plan.isSkipped()) {
            return new Offsets(
                    sources,
                    ranks,
                    batches,
                    read,
                    ending,
                    new Pace(plan.reason(), pace.batchMillis(), plan.millis(), pace.isCatchingUp()));
        }
        Map<Integer, SourceState> next = new TreeMap<>(sources);
        plan.sources()
                .forEach((id, own) ->
                        next.computeIfPresent(id, (same, source) -> source.after(own, intake.pasts(), plan.millis())));
        intake.watermarks()
                .forEach((id, watermark) ->
                        next.computeIfPresent(id, (same, source) -> source.withWatermark(watermark)));
        int highestRank = plan.sources().values().stream()
                .flatMap(own -> own.slices().stream())
                .mapToInt(Slice::rank)
                .reduce(ranks - 1, Math::max);
        boolean isCatchingUp = plan.sources().isEmpty()
                || (plan.hasRecords() && next.values().stream().anyMatch(source -> source.lag() > 0));
        return new Offsets(
                next,
                highestRank + 1,
                plan.number() + 1,
                read + intake.records(),
                plan.ending(),
                new Pace(plan.reason(), plan.millis(), plan.millis(), isCatchingUp));
    }

    /** The offsets with which a stream is started again with these sources. An outage is timed anew. */
    public Offsets restarted(Collection<Integer> sourceIds, long now) {
        Map<Integer, SourceState> kept = new TreeMap<>();
        for (int id : sourceIds) {
            SourceState source = source(id);
            kept.put(
                    id, new SourceState(source.splits(), source.watermark(), source.forgotten(), source.outage(), now));
        }
        return new Offsets(
                kept,
                ranks,
                batches,
                read,
                ending == BatchPlan.Ending.DRAIN ? ending : BatchPlan.Ending.NONE,
                new Pace(BatchPlan.Reason.WORK, 0, now, true));
    }

    /** As {@link #restarted}, with the same sources. */
    public Offsets resumed() {
        return restarted(sources.keySet(), pace.checkedMillis());
    }

    /** Whether all that is available has been read. A stream that ends for good also waits for blocked splits. */
    public boolean mayEnd(BatchPlan.Ending how) {
        return lag() == 0
                && !isAnyAway()
                && (how != BatchPlan.Ending.DRAIN || sources.values().stream().noneMatch(SourceState::isPending));
    }

    /** Raises the watermark of a source that begins to feed an operator, so that it cannot reopen closed windows. */
    public Offsets joining(int source, Watermark ofOperator) {
        Map<Integer, SourceState> next = new TreeMap<>(sources);
        next.put(source, source(source).withWatermark(source(source).watermark().atLeast(ofOperator)));
        return new Offsets(next, ranks, batches, read, ending, pace);
    }
}
