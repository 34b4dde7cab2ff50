package io.akkord.persistence.postgres;

import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.snapshot.japi.SnapshotStore;
import io.akkord.persistence.chain.JournalRecordSerializer;
import java.util.Optional;
import scala.concurrent.Future;

/** The snapshot store plugin for PostgreSQL. Akka creates it from the settings. */
public final class PostgresSnapshotStore extends SnapshotStore {

    private static final String MATCHING =
            " FROM %s.snapshot WHERE persistence_id = ? AND sequence_number BETWEEN ? AND ? AND created BETWEEN ? AND ?";

    private static final String LOAD =
            "SELECT snapshot_payload, snapshot_ser_id, snapshot_ser_manifest, sequence_number, created" + MATCHING
                    + " ORDER BY sequence_number DESC LIMIT 1";

    private static final String SAVE = """
            INSERT INTO %s.snapshot (persistence_id, sequence_number, created, snapshot_ser_id, snapshot_ser_manifest,
              snapshot_payload) VALUES (?, ?, ?, ?, ?, ?)
            ON CONFLICT (persistence_id, sequence_number) DO UPDATE SET created = excluded.created,
              snapshot_ser_id = excluded.snapshot_ser_id, snapshot_ser_manifest = excluded.snapshot_ser_manifest,
              snapshot_payload = excluded.snapshot_payload""";

    private final PostgresDatabase database = PostgresDatabase.of(context().system());
    private final JournalRecordSerializer serializer = new JournalRecordSerializer();

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String id, SnapshotSelectionCriteria criteria) {
        if (criteria.maxSequenceNr() == 0) {
            return Future.successful(Optional.empty());
        }
        IndexTables.Row<SelectedSnapshot> reader = row -> new SelectedSnapshot(
                new SnapshotMetadata(id, row.getLong(4), row.getLong(5)),
                database.events().payload(row));
        return PostgresJournal.toScala(database.events()
                .query(LOAD, reader, values(id, criteria))
                .thenApply(found -> found.stream().findFirst()));
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
        return update(
                SAVE,
                metadata.persistenceId(),
                metadata.sequenceNr(),
                metadata.timestamp(),
                serializer.identifier(),
                serializer.manifest(snapshot),
                serializer.toBinary(snapshot));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        long number = metadata.sequenceNr();
        return doDeleteAsync(
                metadata.persistenceId(), new SnapshotSelectionCriteria(number, Long.MAX_VALUE, number, 0));
    }

    @Override
    public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
        return update("DELETE" + MATCHING, values(id, criteria));
    }

    private Future<Void> update(String sql, Object... values) {
        return PostgresJournal.toScala(database.events().update(sql, values));
    }

    private static Object[] values(String id, SnapshotSelectionCriteria criteria) {
        return new Object[] {
            id, criteria.minSequenceNr(), criteria.maxSequenceNr(), criteria.minTimestamp(), criteria.maxTimestamp()
        };
    }
}
