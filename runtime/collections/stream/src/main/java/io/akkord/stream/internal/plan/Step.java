package io.akkord.stream.internal.plan;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.api.internal.TaskCodec;
import io.akkord.bag.value.Pair;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What is done with one record at a time. */
public sealed interface Step {

    /** Takes records. */
    interface Next {
        void accept(Object record) throws Exception;
    }

    /** @param tables by the names under which they are published */
    Next open(Next next, Map<String, Map<?, ?>> tables);

    record Mapping(Portable<Operation1<Object, Object>> function) implements Step {
        @Override
        public Next open(Next next, Map<String, Map<?, ?>> tables) {
            Operation1<Object, Object> map = function.get();
            return record -> next.accept(map.apply(record));
        }
    }

    record Filtering(Portable<Operation1<Object, Boolean>> function) implements Step {
        @Override
        public Next open(Next next, Map<String, Map<?, ?>> tables) {
            Operation1<Object, Boolean> test = function.get();
            return record -> {
                if (test.apply(record)) {
                    next.accept(record);
                }
            };
        }
    }

    record Expanding(Portable<Operation1<Object, Iterable<?>>> function) implements Step {
        @Override
        public Next open(Next next, Map<String, Map<?, ?>> tables) {
            Operation1<Object, Iterable<?>> expand = function.get();
            return record -> {
                for (Object each : expand.apply(record)) {
                    next.accept(each);
                }
            };
        }
    }

    record Lookup(String table, Portable<Operation1<Object, Object>> function) implements Step {
        @Override
        public Next open(Next next, Map<String, Map<?, ?>> tables) {
            Operation1<Object, Object> key = function.get();
            Map<?, ?> rows = Objects.requireNonNull(tables.get(table));
            return record -> next.accept(new Pair<>(
                    record,
                    Optional.ofNullable(rows.get(key.apply(record)))
                            .map(row -> TaskCodec.current().copy(row))));
        }
    }
}
