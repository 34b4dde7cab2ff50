package io.akkord.bag.exchange;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.bag.flow.Scope;

/** How the records of a key become one value. */
public interface Aggregate<T, A> {
    /** For one task. What it is given belongs to it, but for the record. */
    record Folder<T, A>(Operation1<T, A> first, Operation2<A, T, A> add) {}

    Folder<T, A> folder(Scope scope);

    /** Joins the values of neighbouring stretches of records. */
    Operation2<A, A, A> merger();

    /** The value of a stretch of so many records. */
    default A valueOf(A folded, long records) {
        return folded;
    }

    /** Takes the number that the table keeps anyway, so that nothing is boxed for a record. */
    record Counting<T>() implements Aggregate<T, Long> {
        @Override
        public Folder<T, Long> folder(Scope scope) {
            return new Folder<>(record -> 0L, (same, record) -> same);
        }

        @Override
        public Operation2<Long, Long, Long> merger() {
            return Long::sum;
        }

        @Override
        public Long valueOf(Long folded, long records) {
            return records;
        }
    }

    record Reducing<T, V>(Portable<Operation1<? super T, ? extends V>> value, Portable<Operation2<V, V, V>> reduce)
            implements Aggregate<T, V> {
        @Override
        public Folder<T, V> folder(Scope scope) {
            Operation1<? super T, ? extends V> valueOf = value.get();
            Operation2<V, V, V> merge = merger();
            return new Folder<>(
                    record -> scope.copy(valueOf.apply(record)),
                    (sum, record) -> merge.apply(sum, scope.copy(valueOf.apply(record))));
        }

        @Override
        public Operation2<V, V, V> merger() {
            return reduce.get();
        }
    }

    record Folding<T, A>(A zero, Portable<Operation2<A, ? super T, A>> add, Portable<Operation2<A, A, A>> merge)
            implements Aggregate<T, A> {
        @Override
        public Folder<T, A> folder(Scope scope) {
            Operation2<A, ? super T, A> fold = add.get();
            return new Folder<>(
                    record -> fold.apply(scope.copy(zero), scope.copy(record)),
                    (sum, record) -> fold.apply(sum, scope.copy(record)));
        }

        @Override
        public Operation2<A, A, A> merger() {
            return merge.get();
        }
    }
}
