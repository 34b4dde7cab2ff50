package io.akkord.core.allocation;

import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The graphs that want the same shape and have the same pool and priority, in their order. Only the first of each line is
 * considered for a free slot, so a decision costs the number of lines and the logarithm of the number of graphs.
 */
final class Line {

    /**
     * @param small the party of small graphs, or null if each graph has its own key
     * @param limitedOwner empty unless the owner has a quota
     */
    record Key(
            PoolAccount pool, PriorityLevel level, @Nullable Stride small, String limitedOwner, SlotShape shape) {}

    record Place(Line line, Claimant graph, Want want, double key, long submittedMillis) {}

    private static final Comparator<Place> BY_AGE =
            Comparator.comparingLong(Place::submittedMillis).thenComparingLong(place -> place.graph().arrival);

    final Key key;
    final TreeSet<Place> places =
            new TreeSet<>(Comparator.comparingDouble(Place::key).thenComparing(BY_AGE));
    final ReservedWorkers reserved = new ReservedWorkers();
    final ReservedWorkers reservedQuota = new ReservedWorkers();

    Line(Key key) {
        this.key = key;
    }

    Place first() {
        return places.first();
    }

    /** Whether this line's first graph goes before that of another. */
    boolean isBefore(Line other, long nowNanos) {
        int order;
        if (!key.pool().equals(other.key.pool())) {
            order = Boolean.compare(
                    other.key.pool().unusedReserve() > 0, key.pool().unusedReserve() > 0);
            order = order != 0
                    ? order
                    : Double.compare(
                            key.pool().stride.key(nowNanos),
                            other.key.pool().stride.key(nowNanos));
            order = order != 0 ? order : key.pool().name.compareTo(other.key.pool().name);
        } else if (!key.level().equals(other.key.level())) {
            order = Double.compare(
                    other.key.level().agedPriority(nowNanos), key.level().agedPriority(nowNanos));
        } else {
            order = Double.compare(firstKey(nowNanos), other.firstKey(nowNanos));
        }
        return (order != 0 ? order : BY_AGE.compare(first(), other.first())) < 0;
    }

    private double firstKey(long nowNanos) {
        return key.small() == null ? first().key() : key.small().key(nowNanos);
    }
}
