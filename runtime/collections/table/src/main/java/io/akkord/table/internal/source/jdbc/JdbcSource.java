package io.akkord.table.internal.source.jdbc;

import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.table.format.JdbcOptions;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.operand.DatabaseTexts;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The rows of a query to a database. A database changes, so this is no {@link io.akkord.table.internal.source.TableSource}: impure tasks read
 * the rows, once for each graph.
 */
public record JdbcSource(Database database, String query, Split split) {
    private static final String PUSHDOWN = "pushdown";
    private static final String SNAPSHOT = "snapshot";

    /** Counting may cost as much as reading; a table that is taken to be large is not sent to every task. */
    private static final long ASSUMED_ROWS_A_PARTITION = 1_000_000;

    /**
     * Has a worker ask for the columns, and waits for that.
     *
     * @param query in the dialect of the database
     */
    public static Relation relation(Session session, String url, String query, JdbcOptions options) {
        JdbcSource source = GivenOptions.read(options.given(), given -> {
            given.flag(PUSHDOWN);
            given.flag(SNAPSHOT);
            return new JdbcSource(
                    Database.of(url, given),
                    query.replaceFirst("[;\\s]+$", ""),
                    new Split(
                            given.text("split_by").orElse(""),
                            given.text("partitions", "[1-9]\\d{0,3}", "from 1 to 9999")
                                    .map(Integer::valueOf)
                                    .orElse(1)));
        });
        boolean pushesDown = GivenOptions.of(options.given()).flag(PUSHDOWN).orElse(true);
        List<Column> declared = session.compute(
                Task.call(JdbcSource::describeColumns, source, pushesDown).impure());
        List<Column> fetched = declared.stream()
                .map(column -> DatabaseTexts.isFetchedAsText(column) ? new Column(column.name(), "VARCHAR") : column)
                .toList();
        boolean sharesSnapshot = source.split().partitions() > 1
                && GivenOptions.of(options.given()).flag(SNAPSHOT).orElse(true)
                && Recorded.patched("one snapshot of a database");
        Relation.Narrowable narrowable = source.relation(fetched, sharesSnapshot);
        Relation rows = pushesDown ? narrowable : narrowable.whole();
        return fetched.equals(declared)
                ? rows
                : new Relation.Select(DatabaseTexts.select(declared), Map.of(DatabaseTexts.FETCHED, rows), List.of());
    }

    private Relation.Narrowable relation(List<Column> columns, boolean sharesSnapshot) {
        Task<List<String>> queries = split.partitions() == 1
                ? Task.literal(List.of(query))
                : Task.call(JdbcSource::splitQuery, this, columns).impure();
        Relation.Computed whole = new Relation.Computed(
                new TableFacts(
                        database.toString(),
                        columns,
                        ASSUMED_ROWS_A_PARTITION * split.partitions(),
                        List.of(),
                        true,
                        List.of()),
                sharesSnapshot
                        ? inOneSnapshot(JdbcScan.ofAll(database, columns), queries)
                        : IntStream.range(0, split.partitions())
                                .mapToObj(i -> Task.combine(
                                                JdbcSource::readQuery,
                                                Task.literal(database),
                                                Task.literal(columns),
                                                queries,
                                                Task.literal(i))
                                        .impure())
                                .toList());
        return new Relation.Narrowable(whole, (selection, needed) -> {
            JdbcScan scan = new JdbcScan(database, columns, needed, selection);
            return sharesSnapshot
                    ? inOneSnapshot(scan, queries)
                    : IntStream.range(0, split.partitions())
                            .mapToObj(i ->
                                    Task.combine(scan, queries, Task.literal(i)).impure())
                            .toList();
        });
    }

    private List<Task<Partition>> inOneSnapshot(JdbcScan scan, Task<List<String>> queries) {
        Task<Parts<Partition>> ranges =
                Task.combine(SnapshotScan::read, Task.literal(scan), queries).impure();
        return IntStream.range(0, split.partitions())
                .mapToObj(i -> Task.part(ranges, i))
                .toList();
    }

    /** @param measures see {@link DeclaredTypes#of} */
    public static List<Column> describeColumns(JdbcSource source, boolean measures) throws IOException {
        return source.database.read(
                connection -> new DeclaredTypes(connection, source.query).of(source.columns(connection), measures));
    }

    public List<JdbcColumn> columns(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery(withoutRows(query))) {
            return JdbcColumn.of(none.getMetaData());
        }
    }

    public static List<String> splitQuery(JdbcSource source, List<Column> columns) throws IOException {
        return source.database.read(connection -> source.split.queries(connection, source.query, columns));
    }

    public static Partition readQuery(Database database, List<Column> columns, List<String> queries, int partition)
            throws IOException, SQLException {
        return JdbcScan.ofAll(database, columns).apply(queries, partition);
    }

    static String withoutRows(String query) {
        return "SELECT * FROM (" + query + "\n) q WHERE 1 = 0";
    }
}
