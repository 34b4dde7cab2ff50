package io.akkord.table.internal.database;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.jdbc.TargetColumn;
import io.akkord.table.internal.write.WriteOptions.Mode;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Moves the staged rows of a write to its destination, so that readers see all of the change or none of it. */
final class Publication {
    /** Marks the failure after which a write can start again. */
    static final String LOST_ROWS = "the database has lost staged rows";

    private final Staging staging;
    private final DatabaseWrite write;
    private final String table;
    private final Mode mode;
    private final long rows;

    /** Selects the rows of the recorded attempts from the staging table, whose alias is {@code s}. */
    private final String recorded;

    Publication(Staging staging, List<Staging.Part> parts) {
        this.staging = staging;
        this.write = staging.write();
        this.table = write.destination().table();
        this.mode = write.destination().mode();
        this.rows = parts.stream().mapToLong(Staging.Part::rows).sum();
        this.recorded = "s." + Staging.ATTEMPT + " IN (" + Sql.list(parts, part -> Long.toString(part.attempt())) + ")";
    }

    void run(Transactions database) throws IOException {
        boolean exists = database.change("checking the staged rows", sql -> {
            write.state().keepOpen(sql);
            sql.connection().commit();
            if (sql.isPostgres()) {
                sql.update("ANALYZE " + staging.table());
            }
            requireDistinctKeys(sql);
            sql.connection().commit();
            return sql.columnsOf(table).isPresent();
        });
        if (exists && mode == Mode.CREATE) {
            throw write.exists();
        } else if (exists && mode == Mode.OVERWRITE && !write.existed()) {
            throw write.overtaken();
        } else if (exists) {
            database.change("committing a write", this::change);
        } else if (database.isPostgres()) {
            database.change("committing a new table", sql -> {
                write.state().commit(sql, rows);
                return create(sql, table);
            });
        } else {
            database.change("filling a new table", sql -> {
                write.state().announce(sql, rows);
                return create(sql, write.state().newTable());
            });
            database.change("committing a new table", this::rename);
        }
    }

    /** Behind a pooler, the server may crash unnoticed between two transactions, so the one that commits must ask. */
    private void requireAllRows(DatabaseSql sql) throws SQLException {
        String found = sql.texts("SELECT count(*)" + fromStaged()).getFirst();
        if (Long.parseLong(found) != rows) {
            throw new SQLException(LOST_ROWS + " in a crash or a failover, and has " + found + " of " + rows
                    + "; nothing was written, so run the job again");
        }
    }

    /** The database decides which keys are equal, because its collation also decides which rows match. */
    private void requireDistinctKeys(DatabaseSql sql) throws SQLException {
        if (mode != Mode.MERGE) {
            return;
        }
        List<String> keys = sql.quoted(staging.keys());
        String query = "SELECT concat_ws(', ', %1$s)%2$s GROUP BY %1$s HAVING count(*) > 1 LIMIT 1"
                .formatted(String.join(", ", keys), fromStaged());
        List<String> repeated = sql.texts(query);
        if (!repeated.isEmpty()) {
            throw new TableException("several new rows have the key " + staging.keys() + " = " + repeated + " for "
                    + write.destination() + "; keep one row for each key before the merge");
        }
    }

    private long change(DatabaseSql sql) throws SQLException {
        Deletion deletion = new Deletion(sql, write);
        boolean countsKeys = mode == Mode.OVERWRITE && deletion.probe();
        write.state().commit(sql, rows);
        requireAllRows(sql);
        TableVersion version = new TableVersion(sql, table);
        if (mode != Mode.OVERWRITE) {
            version.advance();
        } else if (!version.advanceFrom(write.version())) {
            throw write.overtaken();
        }
        if (sql.isPostgres() && mode != Mode.APPEND) {
            // Other programs may still read, but cannot add a row between the two statements that follow.
            sql.update("LOCK TABLE " + table + " IN SHARE ROW EXCLUSIVE MODE");
        }
        requireStagedTypes(sql, table);
        Optional<String> engine = sql.engineWithoutTransactions(table);
        if (engine.isPresent()) {
            throw new TableException(write.destination() + " uses the engine " + engine.get()
                    + ", which has no transactions; convert it with ALTER TABLE " + table + " ENGINE = InnoDB");
        }
        if (mode == Mode.OVERWRITE) {
            deletion.run(countsKeys);
        }
        return mode == Mode.MERGE ? merge(sql) : sql.update(insertInto(sql, table));
    }

    /** Unlike the databases' own upserts, these statements need no unique index, and never match by another one. */
    private long merge(DatabaseSql sql) throws SQLException {
        List<String> keys = sql.quoted(staging.keys());
        List<String> rest = new ArrayList<>(sql.quoted(staging.names()));
        rest.removeAll(keys);
        String matches = keys.stream().map("t.%1$s = s.%1$s"::formatted).collect(Collectors.joining(" AND "));
        if (!rest.isEmpty()) {
            sql.update(
                    sql.isPostgres()
                            ? "UPDATE " + table + " t SET " + Sql.list(rest, "%1$s = s.%1$s"::formatted) + fromStaged()
                                    + " AND " + matches
                            : "UPDATE " + table + " t JOIN " + staging.table() + " s ON " + matches + " SET "
                                    + Sql.list(rest, "t.%1$s = s.%1$s"::formatted) + " WHERE " + recorded);
        }
        String isNew = " AND NOT EXISTS (SELECT 1 FROM " + table + " t WHERE " + matches + ")";
        // PostgreSQL refuses to insert into a key that is always generated, even if there is no row to insert.
        if (sql.isPostgres()
                && staging.columnsIn(sql, table).stream().anyMatch(TargetColumn::isGenerated)
                && sql.texts("SELECT count(*)" + fromStaged() + isNew).contains("0")) {
            return 0;
        }
        return sql.update(insertInto(sql, table) + isNew);
    }

    private long create(DatabaseSql sql, String name) throws SQLException {
        List<String> parts = new NewColumns(sql, staging.columns(), staging.keys()).definitions();
        if (mode == Mode.MERGE) {
            parts.add("PRIMARY KEY (" + String.join(", ", sql.quoted(staging.keys())) + ")");
        }
        String definition = name + " (" + String.join(", ", parts) + ")";
        if (sql.isPostgres()) {
            sql.create(table, "CREATE TABLE " + definition);
        } else {
            sql.update("CREATE TABLE IF NOT EXISTS " + definition);
            sql.update("DELETE FROM " + name);
        }
        requireAllRows(sql);
        requireStagedTypes(sql, name);
        return sql.update(insertInto(sql, name));
    }

    private boolean rename(DatabaseSql sql) throws SQLException {
        WriteState state = write.state();
        sql.create(
                table,
                "RENAME TABLE " + state.newTable() + " TO " + table + ", " + staging.table() + " TO "
                        + state.doneTable());
        return true;
    }

    /** The values were checked against the types of the staging table, and other types might round them. */
    private void requireStagedTypes(DatabaseSql sql, String name) throws SQLException {
        List<TargetColumn> staged = staging.columnsIn(sql, staging.table());
        List<TargetColumn> present = staging.columnsIn(sql, name);
        for (int i = 0; i < staged.size(); i++) {
            TargetColumn now = present.get(i);
            if (!now.roundsLike(staged.get(i))) {
                throw new TableException("the column " + Sql.name(now.name()) + " of " + write.destination()
                        + " got another type during the write; run the job again");
            }
        }
    }

    private String insertInto(DatabaseSql sql, String name) throws SQLException {
        String columns = String.join(", ", sql.quoted(staging.names()));
        return "INSERT INTO " + name + " (" + columns + ") SELECT " + columns + fromStaged();
    }

    private String fromStaged() {
        return " FROM " + staging.table() + " s WHERE " + recorded;
    }
}
