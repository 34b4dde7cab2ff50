package io.akkord.bag.internal.exchange;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.bag.internal.flow.RecordFunction;
import io.akkord.bag.internal.flow.StageScope;

/**
 * How the records of a key become one result.
 *
 * @param <V> what counts of a record
 * @param <A> the result
 */
public interface Combiner<T, V, A> {

    /** For one task. The values that {@code first} and {@code add} are given belong to them. */
    record Folder<T, V, A>(
            RecordFunction<? super T, ? extends V> value,
            RecordFunction<V, A> first,
            Operation2<A, ? super V, A> add) {}

    Folder<T, V, A> folder(StageScope scope);

    /** Joins the results of neighbouring partitions. */
    Operation2<A, A, A> merger();

    /** A table knows it, and takes the number of records that it keeps anyway. */
    record Counting<T>() implements Combiner<T, Long, Long> {
        @Override
        public Folder<T, Long, Long> folder(StageScope scope) {
            return new Folder<>(record -> 1L, one -> one, merger());
        }

        @Override
        public Operation2<Long, Long, Long> merger() {
            return Long::sum;
        }
    }

    record Reducing<T, V>(Portable<Operation1<? super T, ? extends V>> value, Portable<Operation2<V, V, V>> reduce)
            implements Combiner<T, V, V> {
        @Override
        public Folder<T, V, V> folder(StageScope scope) {
            return new Folder<>(value.get()::apply, first -> first, merger());
        }

        @Override
        public Operation2<V, V, V> merger() {
            return reduce.get();
        }
    }

    record Folding<T, A>(A zero, Portable<Operation2<A, ? super T, A>> add, Portable<Operation2<A, A, A>> merge)
            implements Combiner<T, T, A> {
        @Override
        public Folder<T, T, A> folder(StageScope scope) {
            Operation2<A, ? super T, A> fold = add.get();
            return new Folder<>(record -> record, first -> fold.apply(scope.copy(zero), first), fold);
        }

        @Override
        public Operation2<A, A, A> merger() {
            return merge.get();
        }
    }
}
