package io.akkord.bag.internal.flow;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import java.util.Comparator;
import java.util.Iterator;
import java.util.PriorityQueue;

/** The first records of a stable sort, by a heap whose head is the last of them so far. */
public record Top<T>(int count, Portable<Operation1<? super T, ?>> key, Direction direction) implements BagStep<T, T> {
    private record Ranked<T>(Object key, long arrival, T record) {}

    @Override
    public Iterator<T> apply(Iterator<T> records, StageScope scope) throws Exception {
        Operation1<? super T, ?> keyOf = key.get();
        Comparator<Ranked<T>> order =
                Comparator.<Ranked<T>, Object>comparing(Ranked::key, direction).thenComparingLong(Ranked::arrival);
        PriorityQueue<Ranked<T>> best = new PriorityQueue<>(order.reversed());
        for (long arrival = 0; count > 0 && records.hasNext(); arrival++) {
            T record = records.next();
            Object rank = keyOf.apply(record);
            if (best.size() == count && direction.compare(rank, best.element().key()) < 0) {
                best.remove();
            }
            if (best.size() < count) {
                best.add(new Ranked<>(scope.copy(rank), arrival, scope.copy(record)));
            }
        }
        return best.stream().sorted(order).map(Ranked::record).iterator();
    }
}
