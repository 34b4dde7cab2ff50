package io.akkord.persistence.postgres;

import akka.actor.ActorRef;
import akka.persistence.PersistentRepr;
import akka.serialization.Serialization;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads and deletes the events of a running journal. Each call is one statement, and holds no connection afterwards. */
record EventTable(JournalPool pool, IndexTables tables, Serialization serialization) {

    /** The events that are read at a time. Each has up to a megabyte. */
    static final int PAGE = 32;

    static final String HIGHEST = """
            SELECT sequence_number FROM %s.event_journal WHERE persistence_id = ?
            ORDER BY sequence_number DESC LIMIT 1""";

    private static final String EVENTS = """
            SELECT event_payload, event_ser_id, event_ser_manifest, sequence_number, coalesce(adapter_manifest, ''),
              writer, write_timestamp
            FROM %s.event_journal WHERE persistence_id = ? AND sequence_number BETWEEN ? AND ? AND NOT deleted
            ORDER BY sequence_number LIMIT ?""";

    private static final String IDS = """
            SELECT DISTINCT persistence_id FROM %s.event_journal WHERE persistence_id > ? AND NOT deleted
            ORDER BY 1 LIMIT 2000""";

    private static final String DELETE = """
            WITH last AS (
              SELECT max(sequence_number) FROM %1$s.event_journal WHERE persistence_id = ? AND sequence_number <= ?),
            marked AS (
              UPDATE %1$s.event_journal SET deleted = TRUE
              WHERE persistence_id = ? AND sequence_number = (TABLE last) AND NOT deleted)
            DELETE FROM %1$s.event_journal WHERE persistence_id = ? AND sequence_number < (TABLE last)""";

    /** The first events from one number to another, both included: at most {@code max}, and at most a page. */
    CompletionStage<List<PersistentRepr>> page(String id, long from, long to, long max) {
        IndexTables.Row<PersistentRepr> reader = row -> PersistentRepr.apply(
                        payload(row),
                        row.getLong(4),
                        id,
                        row.getString(5),
                        false,
                        ActorRef.noSender(),
                        row.getString(6))
                .withTimestamp(row.getLong(7));
        return query(EVENTS, reader, id, from, to, Math.min(max, PAGE));
    }

    /** The number at which the next page begins; empty if this page is the last one. */
    static Optional<Long> next(List<PersistentRepr> page, long to) {
        return page.size() == PAGE && page.get(PAGE - 1).sequenceNr() < to
                ? Optional.of(page.get(PAGE - 1).sequenceNr() + 1)
                : Optional.empty();
    }

    /** Deserializes a row that begins with the bytes, the serializer and the manifest. */
    Object payload(ResultSet row) throws SQLException {
        return serialization
                .deserialize(row.getBytes(1), row.getInt(2), row.getString(3))
                .get();
    }

    /** The next persistence ids in the server's order. The empty id is before all. */
    CompletionStage<List<String>> ids(String behind) {
        return query(IDS, row -> row.getString(1), behind);
    }

    /** The last of the rows stays and is marked as deleted, so that the history keeps its highest number. */
    CompletionStage<Void> deleteTo(String id, long last) {
        return update(DELETE, id, last, id, id);
    }

    <T> CompletionStage<List<T>> query(String sql, IndexTables.Row<T> reader, Object... values) {
        return pool.submit(connection -> tables.query(connection, sql, reader, values));
    }

    CompletionStage<Void> update(String sql, Object... values) {
        return pool.submit(connection -> tables.update(connection, sql, values)).thenRun(() -> {});
    }
}
