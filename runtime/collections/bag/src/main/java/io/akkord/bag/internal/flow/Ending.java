package io.akkord.bag.internal.flow;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Makes the result of a task of the records of its last step. */
public interface Ending<T, R> {
    R finish(Iterator<T> records, StageScope scope) throws Exception;

    /** Thrown by an ending to have the task read its inputs again, for another ending with the same types. */
    final class Restart extends Exception {
        private static final long serialVersionUID = 1;

        final transient Ending<?, ?> other;

        public Restart(Ending<?, ?> other) {
            this.other = other;
        }
    }

    record ToList<T>() implements Ending<T, List<T>> {
        @Override
        public List<T> finish(Iterator<T> records, StageScope scope) {
            List<T> list = new ArrayList<>();
            records.forEachRemaining(record -> list.add(scope.copy(record)));
            return list;
        }
    }

    record Count<T>() implements Ending<T, Long> {
        @Override
        public Long finish(Iterator<T> records, StageScope scope) {
            long count = 0;
            for (; records.hasNext(); records.next()) {
                count++;
            }
            return count;
        }
    }

    record First<T>() implements Ending<T, Optional<T>> {
        @Override
        public Optional<T> finish(Iterator<T> records, StageScope scope) {
            return records.hasNext()
                    ? Optional.of(Objects.requireNonNull(
                            scope.copy(records.next()),
                            "the result is null, which an Optional cannot hold; filter nulls out first"))
                    : Optional.empty();
        }
    }
}
