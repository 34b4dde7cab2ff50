package io.akkord.persistence.postgres;

import io.akkord.api.internal.concurrent.Delays;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.HistoryChangedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stores the index entries of resting graphs. They are only a cache, so they are collected for a moment and share one
 * statement. Safe for use by several threads.
 */
final class RestingEntries {

    private static final int DELAY_MILLIS = 20;
    private static final int MAX_BATCH = 1000;

    private static final String STORE = """
            WITH accepted AS (
              SELECT * FROM unnest(?::varchar[], ?::varchar[], ?::bigint[], ?::bytea[]) AS new (id, graph, number, entry)
              WHERE number = (SELECT sequence_number FROM %1$s.event_journal WHERE persistence_id = new.id
                ORDER BY sequence_number DESC LIMIT 1)),
            stored AS (
              INSERT INTO %1$s.graph_index AS old SELECT graph, number, entry FROM accepted
              ON CONFLICT (graph) DO UPDATE SET sequence_number = excluded.sequence_number, entry = excluded.entry
              WHERE (old.sequence_number, old.entry) <> (excluded.sequence_number, excluded.entry))
            SELECT id FROM accepted""";

    private record Entry(String history, long lastEvent, byte[] bytes, CompletableFuture<Void> stored) {
        void refuse() {
            stored.completeExceptionally(new HistoryChangedException(history, lastEvent));
        }
    }

    private final JournalPool pool;
    private final IndexTables tables;
    private final Executor later;
    private final Map<String, Entry> waiting = new ConcurrentHashMap<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    RestingEntries(JournalPool pool, IndexTables tables) {
        this.pool = pool;
        this.tables = tables;
        this.later = Delays.executor(DELAY_MILLIS, TimeUnit.MILLISECONDS, pool::execute);
    }

    /** Replaces a waiting entry of the history, unless that is equal. */
    CompletionStage<Void> store(String history, long lastEvent, byte[] bytes) {
        Entry entry = new Entry(history, lastEvent, bytes, new CompletableFuture<>());
        Entry earlier = waiting.putIfAbsent(history, entry);
        if (earlier != null && earlier.lastEvent() == lastEvent && Arrays.equals(earlier.bytes(), bytes)) {
            return earlier.stored();
        }
        if (earlier != null) {
            discard(history);
            return store(history, lastEvent, bytes);
        }
        schedule();
        return entry.stored();
    }

    /** Must precede each append, because the next graph of a name can reach the same sequence number within the delay. */
    void discard(String history) {
        Entry entry = waiting.remove(history);
        if (entry != null) {
            entry.refuse();
        }
    }

    private void schedule() {
        if (!waiting.isEmpty() && isScheduled.compareAndSet(false, true)) {
            later.execute(this::flush);
        }
    }

    private void flush() {
        List<Entry> batch = new ArrayList<>();
        try {
            Set<String> stored = pool.call(connection -> {
                take(batch);
                return write(connection, batch);
            });
            for (Entry entry : batch) {
                if (stored.contains(entry.history())) {
                    entry.stored().complete(null);
                } else {
                    entry.refuse();
                }
            }
        } catch (Throwable e) {
            take(batch);
            batch.forEach(entry -> entry.stored().completeExceptionally(e));
        } finally {
            isScheduled.set(false);
            schedule();
        }
    }

    /** The order prevents deadlocks between coordinators. */
    private void take(List<Entry> batch) {
        waiting.keySet().stream()
                .limit(MAX_BATCH)
                .sorted()
                .map(waiting::remove)
                .filter(Objects::nonNull)
                .forEach(batch::add);
    }

    private Set<String> write(Connection connection, List<Entry> batch) throws SQLException {
        if (batch.isEmpty()) {
            return Set.of();
        }
        return Set.copyOf(tables.query(
                connection,
                STORE,
                row -> row.getString(1),
                batch.stream().map(Entry::history).toArray(String[]::new),
                batch.stream().map(Entry::history).map(GraphHistories::keyOf).toArray(String[]::new),
                batch.stream().mapToLong(Entry::lastEvent).toArray(),
                batch.stream().map(Entry::bytes).toArray(byte[][]::new)));
    }
}
