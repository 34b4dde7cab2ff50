package io.akkord.stream.internal.source;

import io.akkord.stream.connect.Range;
import io.akkord.stream.internal.time.Watermark;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a stream knows about one source.
 *
 * @param forgotten the latest event time in the splits that are no longer known
 * @param outage why the source cannot be asked, or the empty string
 * @param outageMillis when that reason was noted
 */
public record SourceState(
        Map<String, SplitState> splits, Watermark watermark, long forgotten, String outage, long outageMillis) {

    public static final SourceState NEW = new SourceState(Map.of(), Watermark.NONE, Watermark.NO_TIME, "", 0);

    /** Noting another reason costs a batch, and some reasons differ at every try. */
    private static final long MILLIS_BETWEEN_REASONS = 30_000;

    public boolean isAway() {
        return !outage.isEmpty();
    }

    boolean isPending() {
        return splits.values().stream().anyMatch(SplitState::isPending);
    }

    public long lag() {
        return splits.values().stream().mapToLong(SplitState::lag).sum();
    }

    public Map<String, Range> lastRanges() {
        Map<String, Range> last = new LinkedHashMap<>();
        splits.forEach((name, split) -> last.put(name, split.last().range()));
        return last;
    }

    /** The split that is furthest behind among those that the watermark waits for. */
    public Optional<Slice> slowest(long now, long idleMillis) {
        return splits.values().stream()
                .filter(split -> isAway() || split.isActive(now, idleMillis))
                .map(SplitState::last)
                .min(Comparator.comparingLong(slice -> slice.past().reached()));
    }

    /** Whether the plan says anything that this does not know, or a missing split is to be forgotten. */
    public boolean isChangedBy(SourcePlan plan, long now) {
        return !plan.slices().isEmpty()
                || !plan.missing().isEmpty()
                || !plan.losses().isEmpty()
                || isAway() == plan.outage().isEmpty()
                || (!outage.equals(plan.outage()) && now - outageMillis >= MILLIS_BETWEEN_REASONS)
                || splits.values().stream().anyMatch(split -> split.isForgottenAt(now));
    }

    SourceState withWatermark(Watermark other) {
        return new SourceState(splits, other, forgotten, outage, outageMillis);
    }

    /** @param read the past of each split that the batch has read, by the split's rank */
    SourceState after(SourcePlan plan, Map<Integer, SplitHistory> read, long now) {
        if (!isChangedBy(plan, now)) {
            return this;
        }
        Map<String, SplitState> next = new LinkedHashMap<>(splits);
        if (isAway()) {
            next.replaceAll((name, split) -> new SplitState(split.last(), split.marks(), now, split.missingMillis()));
        }
        for (Slice slice : plan.slices()) {
            SplitState known = next.get(slice.range().split());
            RewindPoints marks = (known == null ? RewindPoints.NONE : known.marks())
                    .with(new RewindPoints.Mark(slice.range().from(), slice.past()));
            long active = known == null || known.isPending() || slice.hasRecords() ? now : known.activeMillis();
            next.put(
                    slice.range().split(),
                    new SplitState(slice.withPast(read.getOrDefault(slice.rank(), slice.past())), marks, active, 0));
        }
        plan.missing()
                .forEach(name -> next.computeIfPresent(
                        name, (same, split) -> new SplitState(split.last(), split.marks(), split.activeMillis(), now)));
        Predicate<SplitState> isOld = split -> split.isForgottenAt(now);
        long latestForgotten = next.values().stream()
                .filter(isOld)
                .mapToLong(split -> split.last().past().latest())
                .reduce(forgotten, Math::max);
        next.values().removeIf(isOld);
        return new SourceState(next, watermark, latestForgotten, plan.outage(), now);
    }
}
