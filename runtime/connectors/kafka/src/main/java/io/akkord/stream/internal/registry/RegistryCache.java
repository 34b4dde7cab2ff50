package io.akkord.stream.internal.registry;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.stream.internal.client.Clients;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What a worker has learned from its registries. */
final class RegistryCache implements AutoCloseable {

    /** A schema that was just registered may reach a replica of the registry late, so its absence is soon checked again. */
    static final Duration MISSING = Duration.ofSeconds(1);

    /** How long a value is kept that may change in the registry. */
    static final Duration CHANGING = Duration.ofMinutes(5);

    private static final int MOST_ENTRIES = 10_000;

    private record Entry(Supplier<Object> value, boolean expires, long endNanos) {}

    private final Map<Object, Entry> entries = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    RegistryCache(LongSupplier nanos) {
        this.nanos = nanos;
    }

    static RegistryCache ofWorker() {
        return WorkerEnvironment.current().shared(RegistryCache.class, () -> new RegistryCache(System::nanoTime));
    }

    /** Also remembers an {@link IllegalArgumentException}, which says that the records with this key cannot be read. */
    <T> T get(Class<T> type, Object key, Predicate<T> mayChange, Clients.Maker<T, IOException> maker)
            throws IOException {
        Entry entry = entries.get(key);
        if (entry == null || (entry.expires && nanos.getAsLong() - entry.endNanos > 0)) {
            entry = make(mayChange, maker);
            if (entries.size() >= MOST_ENTRIES) {
                entries.clear();
            }
            entries.put(key, entry);
        }
        return type.cast(entry.value.get());
    }

    private <T> Entry make(Predicate<T> mayChange, Clients.Maker<T, IOException> maker) throws IOException {
        try {
            T value = maker.make();
            return new Entry(() -> value, mayChange.test(value), nanos.getAsLong() + CHANGING.toNanos());
        } catch (IllegalArgumentException e) {
            Supplier<Object> again = () -> {
                throw new IllegalArgumentException(e.getMessage());
            };
            return new Entry(again, true, nanos.getAsLong() + MISSING.toNanos());
        }
    }

    @Override
    public void close() {
        entries.clear();
    }
}
