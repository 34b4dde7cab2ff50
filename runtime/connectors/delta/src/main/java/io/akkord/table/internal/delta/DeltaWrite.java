package io.akkord.table.internal.delta;

import io.akkord.api.internal.Surroundings;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.TableFormats;
import io.akkord.storage.internal.store.LocalStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.table.internal.delta.files.DataFileNames;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * One attempt to change a table. All attempts of a job share their ID, and the log gets at most one commit with that ID.
 *
 * @param since only the commits after this version can have the ID
 * @param version the version that this attempt reads, or -1 if there is no table
 * @param time when this attempt began, in milliseconds
 */
public record DeltaWrite(String location, String id, long since, long version, long time) {
    private static final String PROBE = ".akkord-probe";

    /**
     * What a write needs to know about its table.
     *
     * @param isRead whether the new rows are computed from the table itself
     */
    public record Base(Optional<TableDefinition> table, boolean isRead) {}

    /** An impure operation. */
    public static DeltaWrite begin(String location, Optional<DeltaWrite> first, boolean mayCreate) throws IOException {
        DeltaLog log = new DeltaLog(Storage.guarded(), location);
        long version = mayCreate ? log.latest() : log.version(Optional.empty());
        if (version < 0) {
            requireFree(log);
        }
        requireConditionalWrites(log);
        // If the log no longer reaches back to the first attempt, the job decides whether it may go on.
        long since = first.map(DeltaWrite::since).orElse(version);
        return new DeltaWrite(
                location,
                first.map(DeltaWrite::id)
                        .orElseGet(() -> Surroundings.uniqueId().toString()),
                log.oldestFrom(Math.min(since, version) + 1) - 1,
                version,
                Surroundings.timestamp());
    }

    /** The files of a write that has not committed do not count, nor does a table that another writer has just created. */
    private static void requireFree(DeltaLog log) throws IOException {
        Storage storage = log.storage();
        Optional<String> refusal = TableFormats.whyNotWrite(storage, log.location());
        if (refusal.isPresent()) {
            throw new TableException(refusal.get());
        }
        Optional<StoredFile> foreign = storage.find(log.location());
        if (foreign.isEmpty()) {
            foreign = storage.files(log.location(), Integer.MAX_VALUE).stream()
                    .filter(file -> !file.name().startsWith(".")
                            && DataFileNames.startOfWrite(file.name()).isEmpty())
                    .findFirst();
        }
        if (foreign.isPresent() && new DeltaLog(storage, log.location()).latest() < 0) {
            throw new TableException(log.location() + " is not a Delta table, but holds other files, such as "
                    + foreign.get().url() + "; write the table to a new directory");
        }
    }

    /** A store that ignores the condition would let two writers commit one version, and one of them would lose its rows. */
    private static void requireConditionalWrites(DeltaLog log) throws IOException {
        boolean wasAbsent = createsProbe(log);
        if (wasAbsent && createsProbe(log)) {
            throw new TableException(
                    "The store of " + log.location() + " cannot commit safely, because it ignores conditional"
                            + " writes (If-None-Match); upgrade the server, or write to another store");
        }
    }

    private static boolean createsProbe(DeltaLog log) throws IOException {
        byte[] unique = Surroundings.uniqueId().toString().getBytes(StandardCharsets.UTF_8);
        return log.storage().createIfAbsent(log.urlOf(PROBE), Storage.Content.of(unique));
    }

    /** @param sources the Delta tables from which the new rows are computed */
    public static Base base(DeltaWrite write, List<String> sources) throws IOException, SQLException {
        boolean isRead = false;
        for (String source : sources) {
            isRead |= LocalStore.real(Location.of(source)).equals(LocalStore.real(Location.of(write.location)));
        }
        if (write.version < 0) {
            return new Base(Optional.empty(), isRead);
        }
        try (Workspace workspace = Workspace.open()) {
            return new Base(
                    Optional.of(new TableAtVersion(write.openLog(), write.version, workspace).definition()), isRead);
        }
    }

    DeltaLog openLog() {
        return new DeltaLog(Storage.guarded(), location);
    }
}
