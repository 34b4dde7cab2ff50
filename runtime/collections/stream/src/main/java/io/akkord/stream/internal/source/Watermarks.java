package io.akkord.stream.internal.source;

import io.akkord.api.Operation3;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Computes the watermarks after a batch. That of a group of sources is the lowest one among the splits from which records are
 * expected. If there are none, it is the highest one among all splits. A source that was ahead when it joined
 * its group keeps its watermark until the others reach it.
 *
 * @param groups the ids of the sources that share a watermark
 * @param byClock the ids of the sources whose records have the time at which they are read
 * @param maxLagMillis is negative if the watermarks of other sources do not follow the clock
 */
public record Watermarks(List<List<Integer>> groups, List<Integer> byClock, long idleMillis, long maxLagMillis)
        implements Operation3<Offsets, BatchPlan, List<Intake>, Intake> {

    @Override
    public Intake apply(Offsets before, BatchPlan plan, List<Intake> readers) {
        if (plan.isSkipped()) {
            return Intake.NOTHING;
        }
        Offsets read = before.after(plan, Intake.sum(readers, Map.of()));
        Map<Integer, Watermark> watermarks = new TreeMap<>();
        for (List<Integer> group : groups) {
            Watermark shared = next(read, group, plan);
            for (int source : group) {
                Watermark own = before.source(source).watermark();
                watermarks.put(source, plan.sources().isEmpty() ? own : shared.atLeast(own));
            }
        }
        return Intake.sum(readers, watermarks);
    }

    /** Takes the place of the computation in a batch that is repeated. A source that has been added since holds nothing back. */
    public record Recorded(Map<Integer, Watermark> watermarks)
            implements Operation3<Offsets, BatchPlan, List<Intake>, Intake> {
        @Override
        public Intake apply(Offsets before, BatchPlan plan, List<Intake> readers) {
            return Intake.sum(readers, watermarks);
        }
    }

    /** Whether a source's watermark can rise although nothing happens in any split. */
    public boolean followsClock(int source) {
        return maxLagMillis >= 0
                || groups.stream().anyMatch(group -> group.contains(source) && !Collections.disjoint(group, byClock));
    }

    private Watermark next(Offsets offsets, List<Integer> group, BatchPlan plan) {
        long latestBefore = group.stream()
                .mapToLong(source -> offsets.source(source).watermark().latest())
                .max()
                .orElseThrow();
        boolean hasEnded = plan.ending() == BatchPlan.Ending.DRAIN;
        long latest = group.stream()
                .flatMap(source -> offsets.source(source).splits().values().stream())
                .mapToLong(split -> split.last().past().reachedBy(hasEnded ? Long.MAX_VALUE : plan.millis()))
                .reduce(latestBefore, Math::max);
        if (hasEnded) {
            return new Watermark(Watermark.END, 0, true, latest);
        }
        if (plan.waitsForEnd() && !byClock.containsAll(group)) {
            return new Watermark(Watermark.NO_TIME, -1, false, latest);
        }
        Optional<Watermark> slowest = group.stream()
                .filter(source -> !byClock.contains(source))
                .flatMap(source -> expected(offsets.source(source), plan))
                .reduce(Watermark::min);
        Optional<Watermark> clock = group.stream()
                .filter(byClock::contains)
                .map(source -> clock(offsets.source(source), plan))
                .reduce(Watermark::min);
        Watermark reached = Stream.concat(slowest.stream(), clock.stream())
                .reduce(Watermark::min)
                .orElseGet(() -> new Watermark(caughtUp(latest, plan), Position.LAST_SPLIT, true, latest));
        boolean stops = plan.ending() == BatchPlan.Ending.STOP
                && group.stream().noneMatch(source -> offsets.source(source).isPending());
        boolean isIdle = (slowest.isEmpty() || stops) && isQuiet(offsets, group, plan);
        return new Watermark(reached.time(), reached.rank(), isIdle, latest, isIdle && slowest.isEmpty());
    }

    /** Records that wait for the watermark are only released early when no record has come for as long as they may be out of order. */
    private boolean isQuiet(Offsets offsets, List<Integer> group, BatchPlan plan) {
        return plan.outOfOrderMillis() == 0
                || group.stream()
                        .filter(source -> !byClock.contains(source))
                        .flatMap(source -> offsets.source(source).splits().values().stream())
                        .allMatch(split -> plan.millis() - split.activeMillis() >= plan.outOfOrderMillis());
    }

    /** It passes all records that have been read, so the next ones get a later time. */
    private static Watermark clock(SourceState source, BatchPlan plan) {
        return Watermark.before(source.splits().values().stream()
                .mapToLong(split -> split.last().past().latest() + 1)
                .reduce(plan.millis(), Math::max));
    }

    private Stream<Watermark> expected(SourceState source, BatchPlan plan) {
        if (source.isAway()) {
            return Stream.of(Watermark.NONE);
        }
        return source.splits().values().stream()
                .filter(split -> split.isActive(plan.millis(), idleMillis))
                .map(split -> {
                    long latest = split.last().past().reached();
                    return new Watermark(
                            split.isPending() ? latest - plan.outOfOrderMillis() : caughtUp(latest, plan),
                            split.last().rank(),
                            false,
                            latest);
                });
    }

    private long caughtUp(long latest, BatchPlan plan) {
        return Math.max(
                latest - plan.outOfOrderMillis(), maxLagMillis < 0 ? Watermark.NO_TIME : plan.millis() - maxLagMillis);
    }
}
