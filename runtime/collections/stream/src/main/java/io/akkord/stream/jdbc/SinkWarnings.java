package io.akkord.stream.jdbc;

import io.akkord.stream.internal.StreamLog;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns of writes that may store something else than the program means. They are not refused, because a released program may rely on
 * them. Each warning is given once in the life of a worker.
 */
record SinkWarnings(String sink) {

    private static final Set<List<Object>> REPORTED = ConcurrentHashMap.newKeySet();

    /**
     * Checks the values for a MariaDB or MySQL {@code TIMESTAMP}.
     *
     * @param isUtc whether the session will be set to UTC for the instants of the same batch
     */
    void checkLocalTimes(TargetColumn column, List<Object> values, SessionZone zone, boolean isUtc)
            throws SQLException {
        for (Object value : values) {
            if (value instanceof LocalDateTime time
                    && (isUtc ? zone.differsFromUtc(time) : zone.overlapAt(time).isPresent())) {
                String finding = isUtc
                        ? "It is stored as UTC instead of in the session's zone, because its batch also has instants"
                        : "It occurs twice when the clocks go back, so the stored instant may be wrong";
                warn(
                        List.of(finding, column),
                        "A stream writes the local time " + time + " to the TIMESTAMP column " + column.name() + " of "
                                + sink + ". " + finding + ". Write an Instant instead.");
                return;
            }
        }
    }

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
