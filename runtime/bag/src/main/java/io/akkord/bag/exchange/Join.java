package io.akkord.bag.exchange;

import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Scope;
import io.akkord.bag.flow.Step;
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
public record Join<K, A, B, L, R>(boolean leftMayMiss, boolean rightMayMiss)
        implements Step<CoGroup<K, A, B>, Pair<L, R>> {
    @Override
    public Iterator<Pair<L, R>> apply(Iterator<CoGroup<K, A, B>> groups, Scope scope) {
        return Cursor.flatMap(
                groups,
                group -> Cursor.flatMap(
                        Join.<L>side(group.left(), leftMayMiss),
                        left -> Cursor.map(
                                Join.<R>side(group.right(), rightMayMiss),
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
                        : Cursor.map(records.iterator(), Join::present));
    }

    private static Optional<Object> present(Object record) {
        return Optional.of(Objects.requireNonNull(
                record,
                "a record of an outer join is null, and would look like a missing one; filter nulls out first"));
    }
}
