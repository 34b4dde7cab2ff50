package io.akkord.core.admin;

import io.akkord.core.allocation.PoolUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the slots that each pool has used in the last hour, as means over ten seconds. Safe for use by several threads. */
public final class PoolHistory {
    public static final long STEP_MILLIS = 10_000;

    private static final int STEPS = 360;
    /** So many series fit into one message. */
    private static final int MOST_SERIES = 20;

    /** @param slots one mean for each step from the first time on */
    public record Series(String pool, long firstMillis, List<Double> slots) {}

    private static final class Step {
        final Map<String, Double> sums = new TreeMap<>();
        int samples;
    }

    private final TreeMap<Long, Step> steps = new TreeMap<>();

    public synchronized void add(List<PoolUse> pools, long wallMillis) {
        Step step = steps.computeIfAbsent(advance(wallMillis), any -> new Step());
        step.samples++;
        pools.stream()
                .filter(use -> use.slots() > 0)
                .forEach(use -> step.sums.merge(use.pool(), use.slots(), Double::sum));
    }

    /** Returns the number of the present step. Later steps exist only if the clock has been set back. */
    private long advance(long wallMillis) {
        long now = wallMillis / STEP_MILLIS;
        steps.headMap(now - STEPS, true).clear();
        steps.tailMap(now, false).clear();
        return now;
    }

    /** Returns the series of the busiest pools, ordered by name. They end with the last sample. */
    public synchronized List<Series> series(long wallMillis) {
        advance(wallMillis);
        Map<String, Double> totals = new TreeMap<>();
        steps.values().forEach(step -> step.sums.forEach((pool, sum) -> totals.merge(pool, sum, Double::sum)));
        return totals.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(MOST_SERIES)
                .map(Map.Entry::getKey)
                .sorted()
                .map(this::seriesOf)
                .toList();
    }

    private Series seriesOf(String pool) {
        List<Double> slots = new ArrayList<>();
        for (long number = steps.firstKey(); number <= steps.lastKey(); number++) {
            Step step = steps.get(number);
            slots.add(step == null ? 0 : step.sums.getOrDefault(pool, 0.0) / step.samples);
        }
        return new Series(pool, steps.firstKey() * STEP_MILLIS, List.copyOf(slots));
    }
}
