package io.akkord.execution.direct;

import io.akkord.api.AkkordException;
import io.akkord.api.Parts;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.core.graph.PartColumn;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.ValueDigest;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the results of a {@link DirectSession}. A worker's {@link ResultStore} spills them, and deletes their files when they are
 * released. It takes longer to start than a small query takes to run, so a few results without files are kept as they are.
 */
final class DirectResults {
    private static final String GRAPH = "direct";

    /** A result, for any thread. */
    interface Kept {
        /** @param part an index or {@link PartColumn#WHOLE} */
        @Nullable
        Object read(int part);

        default void release() {}
    }

    private record Store(ValueCodec codec, ResultStore results) implements AutoCloseable {
        @Override
        public void close() {
            results.close();
        }
    }

    private record InStore(ResultStore store, int number) implements Kept {
        @Override
        public @Nullable Object read(int part) {
            return (part == PartColumn.WHOLE
                            ? store.get(GRAPH, number, true)
                            : store.parts().get(GRAPH, number, part, true))
                    .orElseThrow(() -> new AkkordException(
                            "a result was deleted, or its temporary file is damaged; run the query again"))
                    .value();
        }

        @Override
        public void release() {
            store.release(GRAPH, number);
        }
    }

    private final Provisions provisions;
    private final long memory;
    private final AtomicInteger numbers = new AtomicInteger();

    DirectResults(Provisions provisions, long memory) {
        this.provisions = provisions;
        this.memory = memory;
    }

    static Kept plain(@Nullable Object value) {
        return part -> {
            if (part == PartColumn.WHOLE) {
                return value;
            }
            List<?> parts = value instanceof Parts<?> all ? all.toList() : List.of();
            if (!PartColumn.fits(part, parts.size())) {
                throw new AkkordException("a result has " + parts.size()
                        + " parts, which does not fit the reader of part " + PartColumn.index(part));
            }
            return parts.get(PartColumn.index(part));
        };
    }

    Kept store(@Nullable Object value) {
        Store store = provisions.shared(Store.class, this::open);
        ValueDigest measure = store.codec.measure(value);
        int number = numbers.getAndIncrement() & Integer.MAX_VALUE;
        store.results.put(
                GRAPH, number, ResultSnapshot.shared(value), measure.digest().size(), measure.files());
        return new InStore(store.results, number);
    }

    private Store open() {
        ValueCodec codec = new ValueCodec(AllowList.everything(), DirectResults.class.getClassLoader());
        return new Store(
                codec, new ResultStore(codec, memory, provisions.scratch().resolve("results")));
    }
}
