package io.akkord.bag.internal.exchange;

import io.akkord.bag.internal.flow.BagStep;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.bag.value.CoGroup;
import io.akkord.bag.value.Pair;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Pairs each left record of a key with each right one; each pair has objects of its own. A side that may be missing is an {@link
 * Optional}.
 */
public record Pairing<K, A, B, L, R>(boolean leftMayMiss, boolean rightMayMiss)
        implements BagStep<CoGroup<K, A, B>, Pair<L, R>> {
    @Override
    public Iterator<Pair<L, R>> apply(Iterator<CoGroup<K, A, B>> groups, StageScope scope) {
        return Feed.flatMap(
                groups,
                group -> Feed.flatMap(
                        Pairing.<L>side(group.left(), leftMayMiss),
                        left -> Feed.map(
                                Pairing.<R>side(group.right(), rightMayMiss),
                                right -> new Pair<>(scope.copy(left), right))));
    }

    @SuppressWarnings("unchecked") // the methods of a bag declare Optional where a side may miss
    private static <S> Iterator<S> side(Collection<?> records, boolean mayMiss) {
        if (!mayMiss) {
            return (Iterator<S>) records.iterator();
        }
        return (Iterator<S>)
                (records.isEmpty()
                        ? List.of(Optional.empty()).iterator()
                        : Feed.map(records.iterator(), Pairing::present));
    }

    private static Optional<Object> present(Object record) {
        return Optional.of(Objects.requireNonNull(
                record,
                "a record of an outer join is null, and would look like a missing one; filter nulls out first"));
    }
}
