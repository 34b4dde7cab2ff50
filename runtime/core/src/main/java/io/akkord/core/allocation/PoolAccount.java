package io.akkord.core.allocation;

import io.akkord.core.scaling.DesiredWorkers;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** What the graphs of one pool occupy. Pools are compared by their dominant resources (Ghodsi et al. 2011). */
final class PoolAccount {
    final String name;
    final Pool settings;
    final Stride stride;
    final Occupancy used = new Occupancy();
    final Set<Line> lines = new LinkedHashSet<>();
    private final Map<Long, PriorityLevel> levels = new HashMap<>();
    private double dominantSlots;
    int queuedGraphs;
    private long passivatedSlots;
    private long passivatedMicros;

    /** The passivated tasks whose run time was unknown. They are taken to be like those that live graphs now wait with. */
    private long unknownTasks;

    private double typicalMicros;

    PoolAccount(String name, Pool settings, Stride.Clock clock) {
        this.name = name;
        this.settings = settings;
        this.stride = new Stride(clock, settings.weight());
    }

    PriorityLevel enter(long priority) {
        PriorityLevel level = levels.computeIfAbsent(priority, PriorityLevel::new);
        level.members++;
        return level;
    }

    void leave(PriorityLevel level) {
        if (--level.members == 0) {
            levels.remove(level.priority);
        }
    }

    /** A graph's work is capped by itself, since its long task would otherwise be spread over the slots of other graphs. */
    void countPassivated(SlotUsage graph, int sign) {
        long slots = 0;
        long micros = graph.remainingMicros();
        for (Want want : graph.wants()) {
            long wanted =
                    (long) want.tasks() * Math.max(1, want.shape().footprint().slots());
            slots += wanted;
            micros += (wanted - want.tasks()) * want.micros();
            unknownTasks += want.micros() == 0 ? sign * wanted : 0;
        }
        passivatedSlots += sign * slots;
        passivatedMicros += sign * Math.min(micros, slots * (DesiredWorkers.USUAL_TARGET.toNanos() / 1000));
    }

    void learn(Want want) {
        if (want.micros() > 0) {
            typicalMicros += (want.micros() - typicalMicros) / (typicalMicros == 0 ? 1 : 16);
        }
    }

    boolean isUnused() {
        return levels.isEmpty();
    }

    /** Must follow each change of {@link #used}. */
    void measure(Occupancy cluster, long nowNanos) {
        double before = dominantSlots;
        dominantSlots = used.dominantSlots(cluster);
        stride.occupy(dominantSlots - before, nowNanos);
    }

    /** Returns the reserved slots that the pool does not use, in the units of {@link Want#WHOLE}. */
    long unusedReserve() {
        return Math.max(0, (long) settings.reservedSlots() * Want.WHOLE - used.slots());
    }

    PoolUse use() {
        return new PoolUse(
                name,
                settings,
                (double) used.slots() / Want.WHOLE,
                queuedGraphs,
                passivatedSlots,
                passivatedMicros + (long) (unknownTasks * typicalMicros));
    }
}
