package io.akkord.bag.exchange;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.bag.flow.StageScope;
import io.akkord.bag.value.Pair;

/**
 * How the records of a key become one result.
 *
 * @param <V> what counts of a record
 * @param <A> the result
 */
public interface Combiner<T, V, A> {

    /** For one task. The values that {@code first} and {@code add} are given belong to them. */
    record Folder<T, V, A>(
            Operation1<? super T, ? extends V> value, Operation1<V, A> first, Operation2<A, ? super V, A> add) {}

    Folder<T, V, A> folder(StageScope scope);

    /** Joins the results of neighbouring partitions. */
    Operation2<A, A, A> merger();

    /** In place, so that nothing is boxed for a record. */
    record Counting<T>() implements Combiner<T, Boolean, long[]> {
        public static <K> Pair<K, Long> unwrap(Pair<K, long[]> counted) {
            return new Pair<>(counted.first(), counted.second()[0]);
        }

        @Override
        public Folder<T, Boolean, long[]> folder(StageScope scope) {
            return new Folder<>(record -> true, one -> new long[] {1}, (count, one) -> plus(count, 1));
        }

        @Override
        public Operation2<long[], long[], long[]> merger() {
            return (count, more) -> plus(count, more[0]);
        }

        private static long[] plus(long[] count, long more) {
            count[0] += more;
            return count;
        }
    }

    record Reducing<T, V>(Portable<Operation1<? super T, ? extends V>> value, Portable<Operation2<V, V, V>> reduce)
            implements Combiner<T, V, V> {
        @Override
        public Folder<T, V, V> folder(StageScope scope) {
            return new Folder<>(value.get(), first -> first, merger());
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
