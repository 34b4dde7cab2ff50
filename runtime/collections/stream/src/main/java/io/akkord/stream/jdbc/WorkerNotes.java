package io.akkord.stream.jdbc;

import io.akkord.api.internal.WorkerEnvironment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a worker remembers about its surveys outside of memos, because an idle stream must not write to the journal. A worker
 * that lacks a note repeats a check or a warning, and does not know that a table was quiet before it was emptied.
 * Safe for use by several threads.
 */
final class WorkerNotes implements AutoCloseable {

    private static final int MAX_ENTRIES = 1024;
    private static final long WARNING_PERIOD_MILLIS = 3_600_000;

    private final Map<List<Object>, Long> times = new LinkedHashMap<>(16, 0.75f, true);

    static WorkerNotes current() {
        return WorkerEnvironment.current().shared(WorkerNotes.class, WorkerNotes::new);
    }

    /** When the table was last found to agree with this memo. */
    synchronized long lastChecked(GrowingRows source, RowsMemo memo) {
        return times.getOrDefault(List.of(source, memo), memo.audit().sinceMillis());
    }

    synchronized void checked(GrowingRows source, RowsMemo memo, long millis) {
        put(List.of(source, memo), millis);
    }

    synchronized void warn(GrowingRows source, String warning, long millis) {
        Long before = times.get(List.of(source, warning));
        if (before == null || millis - before >= WARNING_PERIOD_MILLIS) {
            put(List.of(source, warning), millis);
            System.getLogger(GrowingRows.class.getName())
                    .log(System.Logger.Level.WARNING, "In {0}, {1}.", source.name(), warning);
        }
    }

    private void put(List<Object> key, long millis) {
        times.put(key, millis);
        if (times.size() > MAX_ENTRIES) {
            times.remove(times.keySet().iterator().next());
        }
    }

    @Override
    public synchronized void close() {
        times.clear();
    }
}
