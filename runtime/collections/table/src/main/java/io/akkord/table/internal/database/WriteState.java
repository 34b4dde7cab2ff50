package io.akkord.table.internal.database;

import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the database knows of a write: its row in the table of batches, and its working tables.
 *
 * <p>A write is open until it is either committed or abandoned, and these two states are final. The row of an open write holds the
 * negated time of its last progress, in seconds by the database's clock, and that of a committed write holds the number of its
 * rows. The row is written before any working table exists.
 *
 * <p>MariaDB cannot create a table within a transaction. There, the commit point of a write that creates its destination is one
 * statement that renames both the {@linkplain #newTable new table} and the staging table, and the row follows afterwards.
 *
 * @param schema holds the working tables if the connection's own schema does not
 */
record WriteState(String id, Optional<String> schema) {
    /** A named job can resume for this long. */
    static final Duration IDLE_LIMIT = Duration.ofDays(7);

    private static final long ABANDONED = Long.MIN_VALUE;
    private static final String PREFIX = "akkord_";

    private String table(String role) {
        return schema.map(name -> "`" + name.replace("`", "``") + "`.").orElse("") + PREFIX + role + "_" + id;
    }

    String stagingTable() {
        return table("stage");
    }

    String newTable() {
        return table("new");
    }

    /** The name of the staging table after the new table has become the destination. */
    String doneTable() {
        return table("done");
    }

    /** See {@link Deletion#probe}. */
    String probeTable() {
        return table("probe");
    }

    private String series() {
        return "write_" + id;
    }

    private String announcement() {
        return series() + "_rows";
    }

    /** Opens the write or notes its progress, and fails if it has ended. This may end the transaction. */
    void keepOpen(DatabaseSql sql) throws SQLException {
        long now = sql.epochSeconds();
        sql.batches().enrol(series(), -now);
        // Some drivers do not count a row that an update leaves as it was.
        if (!leaveOpen(sql, -now) && !isOpen(sql.batches().numberOf(series()).orElseThrow())) {
            throw ended();
        }
    }

    /** Makes the current transaction the one that commits the write, or fails if the write has ended. */
    void commit(DatabaseSql sql, long rows) throws SQLException {
        if (!leaveOpen(sql, rows)) {
            throw ended();
        }
    }

    /** Stores the number of rows for a commit that is a renaming. This may end the transaction. */
    void announce(DatabaseSql sql, long rows) throws SQLException {
        sql.batches().enrol(announcement(), rows);
    }

    /** Abandons the write unless it is committed, drops its tables, and returns the number of its rows if it is committed. */
    Optional<Long> settle(Transactions database) throws IOException {
        boolean wasRenamed = !database.isPostgres()
                && database.change("dropping the staging table", sql -> {
                    // The renaming needs this table, so it has happened by now or never will.
                    sql.update("DROP TABLE IF EXISTS " + stagingTable());
                    return sql.columnsOf(doneTable()).isPresent();
                });
        long number = database.change("ending a write", sql -> {
            sql.batches().enrol(series(), ABANDONED);
            sql.connection().commit();
            leaveOpen(sql, wasRenamed ? sql.batches().numberOf(announcement()).orElseThrow() : ABANDONED);
            return sql.batches().numberOf(series()).orElseThrow();
        });
        database.change("dropping the working tables", sql -> {
            sql.dropUnlessInUse(List.of(stagingTable(), newTable(), doneTable(), probeTable()));
            return true;
        });
        return number < 0 ? Optional.empty() : Optional.of(number);
    }

    /** Settles the writes that have ended without dropping their tables, and those that have been idle for too long. */
    static void removeLeftovers(Transactions database, Optional<String> schema) throws IOException {
        List<String> tables =
                database.read("listing the staging tables", sql -> sql.tablesStartingWith(PREFIX, schema));
        List<WriteState> writes = tables.stream()
                .filter(table -> table.matches(PREFIX + "(stage|new|done|probe)_[0-9a-f]{32}"))
                .map(table -> new WriteState(table.substring(table.lastIndexOf('_') + 1), schema))
                .distinct()
                .toList();
        for (WriteState write : writes) {
            try {
                if (database.read("reading the state of a write", write::isOver)) {
                    write.settle(database);
                }
            } catch (TableException refused) {
                System.getLogger(WriteState.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "The table {0} of an earlier write could not be dropped: {1}",
                                write.stagingTable(),
                                refused.getMessage());
            }
        }
    }

    private boolean isOver(DatabaseSql sql) throws SQLException {
        OptionalLong number = sql.batches().numberOf(series());
        return number.isPresent()
                && (!isOpen(number.getAsLong()) || sql.epochSeconds() + number.getAsLong() > IDLE_LIMIT.toSeconds());
    }

    private boolean leaveOpen(DatabaseSql sql, long number) throws SQLException {
        return sql.batches().replace(series(), ABANDONED + 1, -1, number);
    }

    private static boolean isOpen(long number) {
        return number < 0 && number != ABANDONED;
    }

    private static SQLException ended() {
        return new SQLException("the write was abandoned after a failure, a cancellation or " + IDLE_LIMIT.toDays()
                + " days without progress, and has changed nothing; run the job again");
    }
}
