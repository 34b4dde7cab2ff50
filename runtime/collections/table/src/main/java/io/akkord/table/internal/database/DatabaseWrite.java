package io.akkord.table.internal.database;

import io.akkord.api.Task;
import io.akkord.api.internal.Surroundings;
import io.akkord.database.Connections.Use;
import io.akkord.table.internal.write.WriteOptions.Mode;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.Optional;

/**
 * One write to a table of a database, which commits at most once.
 *
 * @param id consists of 32 hexadecimal digits, and belongs to no other write
 * @param existed whether the table existed when the write began
 * @param version counts the writes that had been committed to the table when this one began
 * @param workingSchema holds the working tables if the connection's own schema does not
 * @param temporary whether the rows are staged in a temporary table of the committing session; empty means no
 */
public record DatabaseWrite(
        TargetTable destination,
        String id,
        boolean existed,
        long version,
        Optional<String> workingSchema,
        Optional<Boolean> temporary) {

    /** Returns the impure task that begins a write. Its result must be recorded before anything is staged. */
    public static Task<DatabaseWrite> beginning(TargetTable destination) {
        return Transactions.patiently(
                Task.call(DatabaseWrite::begin, destination).impure());
    }

    /** Draws an id, and removes what dead writes have left. It leaves nothing behind that would need a clean-up. */
    public static DatabaseWrite begin(TargetTable destination) throws IOException {
        try (Transactions database = Transactions.open(destination.database())) {
            String id = Surroundings.uniqueId().toString().replace("-", "");
            DatabaseWrite write = database.change("beginning a write", sql -> {
                long version = new TableVersion(sql, destination.table()).current();
                boolean existed = sql.columnsOf(destination.table()).isPresent();
                StagingPlace place = StagingPlace.choose(sql, destination, id, existed);
                return new DatabaseWrite(
                        destination, id, existed, version, place.schema(), Optional.of(place.isTemporary()));
            });
            if (write.existed && destination.mode() == Mode.CREATE) {
                throw write.exists();
            }
            WriteState.removeLeftovers(database, Optional.empty());
            if (write.workingSchema.isPresent()) {
                WriteState.removeLeftovers(database, write.workingSchema);
            }
            return write;
        }
    }

    /** Returns a task that calls {@link #settle}, and waits while the database is unavailable. */
    public Task<Optional<Long>> settling() {
        return Transactions.patiently(Task.call(DatabaseWrite::settle, this).effect());
    }

    /**
     * Returns the number of rows if this write was committed. After an empty answer it can never commit. Its staging table is
     * dropped in both cases. This method must be called in a task.
     *
     * @throws IOException if the database is unavailable, so that the answer is unknown
     * @throws TableException if the database refuses the question, which leaves the answer unknown too
     */
    public Optional<Long> settle() throws IOException {
        try (Transactions database = Transactions.open(destination.database(), Use.LONG_WRITE)) {
            return state().settle(database);
        }
    }

    /** Returns whether the destination exists now. This method must be called in a task. */
    public boolean hasTable() throws IOException {
        try (Transactions database = Transactions.open(destination.database())) {
            return database.read(
                    "looking for a table",
                    sql -> sql.columnsOf(destination.table()).isPresent());
        }
    }

    boolean stagesInSession() {
        return temporary.orElse(false);
    }

    WriteState state() {
        return new WriteState(id, workingSchema);
    }

    TableException exists() {
        return new TableException(
                destination + " exists; choose another name, or call append(), overwrite() or merge(keys)");
    }

    TableException overtaken() {
        return new TableException(destination + " was changed by another write after this one began, so it was not"
                + " overwritten; run the job again");
    }
}
