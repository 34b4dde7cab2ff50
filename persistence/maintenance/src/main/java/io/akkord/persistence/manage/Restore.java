package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.leveldb.LevelDbVersion;
import io.akkord.persistence.outbox.OutboxBackup;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Puts a {@link Backup} into an empty journal and its checkpoint store. The files are copied first, and the histories then appear
 * all at once, so a restore that breaks off can be repeated. What the backup does not have intact is left out. One thread.
 */
public final class Restore {

    private final String place;
    private final Supplier<HistoryEdit> edits;
    private final StoreLocation checkpoints;
    private final @Nullable PostgresAccess database;

    private Restore(
            String place, Supplier<HistoryEdit> edits, StoreLocation checkpoints, @Nullable PostgresAccess database) {
        this.database = database;
        this.place = place;
        this.edits = edits;
        this.checkpoints = checkpoints;
    }

    public static Restore into(Path journal, StoreLocation checkpoints) {
        return new Restore(journal.toString(), () -> JournalEdit.open(journal), checkpoints, null);
    }

    public static Restore into(PostgresAccess database, StoreLocation checkpoints) {
        return new Restore(database.toString(), () -> PostgresEdit.open(database), checkpoints, database);
    }

    /**
     * Restores the journal and the store of a backup, and returns the number of graphs.
     *
     * @throws JournalUnavailableException if the target is in use or not empty, or if a history of the backup is damaged
     */
    public long from(Path journal, StoreLocation store) throws IOException {
        new LevelDbVersion(journal).requireSupported();
        try (GraphJournal backup = GraphJournal.open(journal);
                HistoryEdit edit = edits.get()) {
            if (!edit.histories().persistenceIds().isEmpty()) {
                throw new JournalUnavailableException("the journal " + place
                        + " is not empty; restore into a new directory, or into a new schema that"
                        + " \"akkord journal create-schema\" has created");
            }
            NeededFiles files = new NeededFiles(store, leftOut -> {});
            for (String id : backup.persistenceIds()) {
                HistoryCopy history = HistoryCopy.inPlace(backup, id);
                history.damage().ifPresent(damage -> {
                    throw new JournalUnavailableException(damage.message());
                });
                if (!history.isEmpty()) {
                    edit.put(id, history.events(), history.end());
                }
                if (GraphHistories.isGraph(id)) {
                    copyResults(id, history, new CheckpointStore(store));
                    files.add(GraphHistories.graphOf(id), history.programs());
                }
            }
            OutboxBackup outbox = OutboxBackup.beside(journal);
            for (Map.Entry<String, GraphId> program : outbox.programs().entrySet()) {
                files.add(program.getValue(), List.of(program.getKey()));
            }
            files.all().forEach(file -> file.storeIn(checkpoints));
            backup.forEachName(name -> edit.name(ApiAccess.INSTANCE.graphIdOfKey(name.key()), Optional.of(name)));
            outbox.restore(Optional.ofNullable(database));
            edit.apply();
            return backup.persistenceIds().stream()
                    .filter(GraphHistories::isGraph)
                    .count();
        }
    }

    private void copyResults(String id, HistoryCopy history, CheckpointStore from) {
        CheckpointStore to = new CheckpointStore(checkpoints);
        if (to.isAnothers(GraphHistories.graphOf(id), history.stored())) {
            to.setAside(GraphHistories.graphOf(id));
        }
        Reinstatement.of(id, history.events(), to);
        new ResultCopies(id, to).fetch(from::read, history);
    }
}
