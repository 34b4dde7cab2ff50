package io.akkord.table.internal.source.jdbc;

import io.akkord.api.Operation2;
import io.akkord.database.Dialect;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reads one partition of a database's rows. It is given the queries of all partitions and the number of its own.
 *
 * @param needed the numbers of the columns to read, in ascending order; the others are null
 */
public record JdbcScan(Database database, List<Column> columns, List<Integer> needed, Selection selection)
        implements Operation2<List<String>, Integer, Partition> {
    private static final int FETCHED_ROWS = 2_000;

    /** The class of SQL states for values that cannot be computed. */
    private static final String DATA_EXCEPTION = "22";

    static JdbcScan ofAll(Database database, List<Column> columns) {
        return new JdbcScan(
                database, columns, IntStream.range(0, columns.size()).boxed().toList(), Selection.ALL);
    }

    @Override
    public Partition apply(List<String> queries, Integer partition) throws IOException, SQLException {
        try (Workspace workspace = Workspace.open()) {
            return Rows.of(
                    workspace,
                    database.read(connection -> read(connection, queries.get(partition), workspace)),
                    columns);
        }
    }

    Partition read(Connection connection, String query) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            return Rows.of(workspace, read(connection, query, workspace), columns);
        }
    }

    private String read(Connection connection, String query, Workspace workspace) throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            Optional<String> narrowed = Optional.empty();
            if (!selection.equals(Selection.ALL) || needed.size() < columns.size()) {
                try (ResultSet none = statement.executeQuery(JdbcSource.withoutRows(query))) {
                    asPlanned(columns, JdbcColumn.of(none.getMetaData()));
                    narrowed = new NarrowedQuery(connection, none.getMetaData(), columns)
                            .of(query, needed, selection.firstRows() > 0 ? Filter.ALL : selection.filter());
                }
            }
            if (selection.endsWithin(Integer.MAX_VALUE)) {
                statement.setMaxRows((int) selection.firstRows());
            }
            // Some drivers refuse to fetch more rows at a time than there may be.
            statement.setFetchSize(
                    statement.getMaxRows() == 0 ? FETCHED_ROWS : Math.min(FETCHED_ROWS, statement.getMaxRows()));
            if (narrowed.isPresent()) {
                // Only PostgreSQL gives up the transaction after an error, and the snapshot must outlast that.
                Optional<Savepoint> before = Dialect.of(connection) == Dialect.POSTGRESQL
                        ? Optional.of(connection.setSavepoint())
                        : Optional.empty();
                try {
                    return stage(statement.executeQuery(narrowed.get()), needed, workspace);
                } catch (SQLException e) {
                    // A database may evaluate the added filter before a condition of the query that guards a cast or a
                    // division.
                    if (!isDataException(e)) {
                        throw e;
                    }
                    if (before.isPresent()) {
                        connection.rollback(before.get());
                    }
                }
            }
            return stage(
                    statement.executeQuery(query),
                    IntStream.range(0, columns.size()).boxed().toList(),
                    workspace);
        }
    }

    /** @param read which of the table's columns the result has */
    private String stage(ResultSet rows, List<Integer> read, Workspace workspace) throws IOException, SQLException {
        List<JdbcColumn> own = asPlanned(
                read.stream().map(columns::get).toList(),
                read.isEmpty() ? List.of() : JdbcColumn.of(rows.getMetaData()));
        List<Encoding> encodings = new ArrayList<>(Collections.nCopies(columns.size(), Encoding.TEXT));
        for (int i = 0; i < own.size(); i++) {
            encodings.set(read.get(i), own.get(i).encoding());
        }
        try (StagedRows staged = new StagedRows(workspace, columns, encodings, Set.copyOf(read))) {
            List<ColumnBuffer> buffers =
                    read.stream().map(i -> staged.column(i).orElseThrow()).toList();
            while (rows.next()) {
                for (int i = 0; i < own.size(); i++) {
                    own.get(i).copy(rows, buffers.get(i));
                }
                staged.endRow();
            }
            return staged.finish();
        }
    }

    static boolean isDataException(SQLException thrown) {
        return String.valueOf(thrown.getSQLState()).startsWith(DATA_EXCEPTION);
    }

    private static List<JdbcColumn> asPlanned(List<Column> planned, List<JdbcColumn> found) throws SQLException {
        List<JdbcColumn> typed = found.size() != planned.size()
                ? found
                : IntStream.range(0, found.size())
                        .mapToObj(i -> found.get(i).readAs(planned.get(i).type()))
                        .toList();
        List<Column> now = typed.stream().map(JdbcColumn::column).toList();
        if (!now.equals(planned)) {
            throw new SQLException("the columns were " + planned + " and are now " + now + "; create the table again");
        }
        return typed;
    }
}
