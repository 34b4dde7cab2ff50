package io.akkord.table.internal.database;

import io.akkord.api.internal.RowCount;
import io.akkord.api.internal.Surroundings;
import io.akkord.database.Connections.Use;
import io.akkord.formats.name.NameMatching;
import io.akkord.table.internal.database.Transactions.TemporaryTable;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.jdbc.TargetColumn;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.write.WriteOptions.Mode;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The table in which the rows of a write wait for its commit. Its columns have the types of the destination. Each attempt of a
 * task marks its rows with a random number, and only the rows of recorded attempts are committed. Attempts that are repeated or
 * overlap therefore need no coordination.
 *
 * <p>In PostgreSQL the table is unlogged, which keeps it out of publications. A crash of the server empties it, and the write then
 * starts again.
 *
 * @param columns are those of the query
 * @param names holds the destination's name for each column of the query
 * @param zone is the time zone of the query
 */
public record Staging(DatabaseWrite write, List<Column> columns, List<String> names, String zone) {
    static final String ATTEMPT = "akkord_attempt";

    /** MariaDB indexes only a prefix of a long text. */
    private static final int INDEXED_CHARACTERS = 100;

    /** The rows that one attempt has staged. */
    public record Part(long attempt, long rows) {

        private static Part of(long rows) {
            return new Part(Surroundings.uniqueId().getLeastSignificantBits(), rows);
        }
    }

    /** Creates the staging table unless an earlier attempt has. */
    public static Staging open(DatabaseWrite write, List<Column> columns, String zone) throws IOException {
        try (Transactions database = Transactions.open(write.destination().database())) {
            Optional<List<TargetColumn>> existing = database.change("opening a write", sql -> {
                write.state().keepOpen(sql);
                sql.connection().commit();
                Optional<List<TargetColumn>> found =
                        sql.columnsOf(write.destination().table());
                if (found.isPresent() && write.destination().mode() == Mode.OVERWRITE) {
                    new Deletion(sql, write).requireNoKnownHazard();
                }
                return found;
            });
            List<String> names = existing.isPresent()
                    ? matchedNames(columns, existing.get(), write.destination())
                    : Names.of(columns);
            Staging staging = new Staging(write, columns, names, zone);
            if (!write.stagesInSession()) {
                database.change("creating the staging table", sql -> staging.create(sql, existing));
            }
            return staging;
        }
    }

    private static List<String> matchedNames(List<Column> columns, List<TargetColumn> existing, TargetTable table) {
        List<String> all = existing.stream().map(TargetColumn::name).toList();
        List<String> names = new ArrayList<>();
        for (Column column : columns) {
            List<String> fitting = NameMatching.candidates(column.name(), all);
            if (fitting.size() != 1 || names.contains(fitting.getFirst())) {
                throw new TableException(Sql.name(column.name()) + " needs one column of its own in " + table
                        + ", which has " + all + "; add the column there, or rename or drop it in the query");
            }
            names.add(fitting.getFirst());
        }
        return List.copyOf(names);
    }

    private boolean create(DatabaseSql sql, Optional<List<TargetColumn>> existing) throws SQLException {
        List<String> parts = new ArrayList<>();
        if (existing.isEmpty()) {
            parts.addAll(new NewColumns(sql, columns, keys()).definitions());
        }
        if (existing.isEmpty() || !sql.isPostgres()) {
            parts.add(ATTEMPT + " BIGINT");
        }
        if (!sql.isPostgres() && !keys().isEmpty()) {
            // MariaDB joins two tables without indexes in quadratic time.
            parts.add("INDEX (" + indexedKeys(sql, existing.orElse(List.of())) + ")");
        }
        String kind = sql.isPostgres() ? "UNLOGGED " : write.stagesInSession() ? "TEMPORARY " : "";
        String create = "CREATE " + kind + "TABLE IF NOT EXISTS " + table()
                + (parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")");
        sql.create(
                table(),
                existing.isEmpty()
                        ? create
                        : create + " AS SELECT " + String.join(", ", sql.quoted(names))
                                + (sql.isPostgres() ? ", 0::bigint AS " + ATTEMPT : "") + " FROM "
                                + write.destination().table() + " WHERE 1 = 0");
        if (sql.isPostgres()) {
            sql.makePrivate(table());
        }
        return true;
    }

    private String indexedKeys(DatabaseSql sql, List<TargetColumn> existing) throws SQLException {
        List<String> keys = keys();
        List<String> quoted = sql.quoted(keys);
        return Sql.list(keys.size(), i -> {
            boolean isLong = existing.stream()
                    .anyMatch(column -> column.name().equals(keys.get(i))
                            && column.typeName().matches("(?i).*(CHAR|TEXT|BINARY|BLOB)")
                            && (column.scalar().precision() <= 0
                                    || column.scalar().precision() > INDEXED_CHARACTERS));
            return quoted.get(i) + (isLong ? "(" + INDEXED_CHARACTERS + ")" : "");
        });
    }

    /** Stages one partition in one transaction. */
    public Part add(Partition partition) throws IOException, SQLException {
        Rows rows = (Rows) partition;
        Part part = Part.of(rows.count());
        if (rows.count() == 0) {
            return part;
        }
        try (Workspace workspace = Workspace.open();
                Transactions database = Transactions.open(write.destination().database())) {
            String select = Rows.open(List.of(rows), workspace, columns);
            database.change("staging rows", sql -> {
                write.state().keepOpen(sql);
                // The lock on the write's row would make the tasks take turns.
                sql.connection().commit();
                return new Upload(sql, this, part.attempt()).run(workspace, select);
            });
        }
        RowCount.report(part.rows());
        return part;
    }

    /** Makes the parts visible in the destination unless an earlier attempt has, and returns the number of their rows. */
    public long commit(List<Part> parts) throws IOException {
        try (Transactions database = Transactions.open(write.destination().database(), Use.LONG_WRITE)) {
            try {
                new Publication(this, parts).run(database);
            } catch (TableException refused) {
                // After a commit whose answer was lost, the next attempt is refused in some way.
                return write.state().settle(database).orElseThrow(() -> refused);
            }
            return write.state().settle(database).orElseThrow();
        }
    }

    /** Like {@link #commit}, but first stages all partitions in a temporary table. */
    public long addAndCommit(List<Partition> partitions) throws IOException {
        List<Rows> all = partitions.stream()
                .map(Rows.class::cast)
                .filter(rows -> rows.count() > 0)
                .toList();
        Part part = Part.of(all.stream().mapToLong(Rows::count).sum());
        TemporaryTable staged = new TemporaryTable(table(), sql -> fill(sql, all, part));
        try (Transactions database =
                Transactions.open(write.destination().database(), Use.LONG_WRITE, Optional.of(staged))) {
            new Publication(this, List.of(part)).run(database);
        } catch (TableException refused) {
            return write.settle().orElseThrow(() -> refused);
        }
        RowCount.report(part.rows());
        return write.settle().orElseThrow();
    }

    private boolean fill(DatabaseSql sql, List<Rows> partitions, Part part) throws SQLException, IOException {
        write.state().keepOpen(sql);
        sql.connection().commit();
        create(
                sql,
                Optional.of(
                        TargetColumn.allOf(sql.connection(), write.destination().table())));
        String sessionZone = sql.texts("SELECT @@time_zone").getFirst();
        for (Rows rows : partitions) {
            try (Workspace workspace = Workspace.open()) {
                new Upload(sql, this, part.attempt()).run(workspace, Rows.open(List.of(rows), workspace, columns));
            }
        }
        // An upload may change the zone, on which the destination's defaults and triggers depend.
        sql.update("SET time_zone = " + Sql.text(sessionZone));
        return true;
    }

    String table() {
        return write.state().stagingTable();
    }

    /** Returns the destination's names for the key of a merge. */
    List<String> keys() {
        return write.destination().keys().stream()
                .map(key -> names.get(Names.require(key, Names.of(columns), "the table")))
                .toList();
    }

    /** Returns the columns of the staging table or the destination, in the order of the query's columns. */
    List<TargetColumn> columnsIn(DatabaseSql sql, String table) throws SQLException {
        List<TargetColumn> all = TargetColumn.allOf(sql.connection(), table);
        List<TargetColumn> found = new ArrayList<>();
        for (String name : names) {
            found.add(all.stream()
                    .filter(column -> column.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new SQLException("the column " + Sql.name(name)
                            + " was dropped meanwhile, or its name is too long for the database; rename it")));
        }
        return found;
    }
}
