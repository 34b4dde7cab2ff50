package io.akkord.stream.jdbc;

import io.akkord.stream.internal.StreamLog;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns of a table that does not keep the key of a sink unique.
 * Each warning is given once in the life of a worker.
 */
record SinkWarnings(String sink) {

    private static final Set<List<Object>> REPORTED = ConcurrentHashMap.newKeySet();

    void warnOfUnprotectedInserts() {
        warn(
                "index",
                "A stream inserts rows into " + sink + ", and finds no unique index on that key. If another writer"
                        + " inserts a key at the same time, the table gets two rows for it. Create the index.");
    }

    void warnOfSeveralRows(int rows) {
        warn(
                "rows",
                "A stream has updated " + rows + " rows with one record in " + sink + ". If the key should be unique,"
                        + " remove the duplicates, and create a unique index on it.");
    }

    private void warn(Object subject, String message) {
        if (REPORTED.add(List.of(sink, subject))) {
            StreamLog.warn(message);
        }
    }
}
