package io.akkord.table.internal.engine;

import io.akkord.api.Blob;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rows between two tasks, as a file with the columns {@code c0}, {@code c1} and so on.
 *
 * @param parquet a {@link DatabaseFile} instead, if the types need one
 */
public record Rows(Blob parquet, long count) implements Partition {
    /** Encodings of the second version make whole numbers smaller than Snappy does, in less time than none. */
    private static final String FORMAT =
            "(FORMAT parquet, COMPRESSION uncompressed, PARQUET_VERSION v2, DICTIONARY_SIZE_LIMIT %s, WRITE_BLOOM_FILTER false)";

    private static final int DICTIONARY_VALUES = 2000;

    /** Keeps the rows of each task. */
    public record Keep() implements Sink<Partition> {
        @Override
        public Partition take(Workspace workspace, String select, List<Column> columns, int partition)
                throws SQLException, IOException {
            return of(workspace, select, columns);
        }
    }

    /** Runs a query whose first columns are these. */
    public static Rows of(Workspace workspace, String select, List<Column> columns) throws SQLException, IOException {
        Path file = workspace.newFile(".parquet");
        // A dictionary takes all NaNs for one value, which loses their signs.
        boolean hasFloats =
                columns.stream().map(Column::type).anyMatch(type -> type.contains("DOUBLE") || type.contains("FLOAT"));
        long count =
                workspace.execute(copy(select, columns, file) + FORMAT.formatted(hasFloats ? 0 : DICTIONARY_VALUES));
        return new Rows(Blob.take(file), workspace.produced(count));
    }

    /** Returns the statement that writes a query to a file for {@link #read}. The options of the format must follow. */
    public static String copy(String select, List<Column> columns, Path file) {
        String stored = Sql.list(
                columns.size(),
                i -> StoredTypes.stored("#" + (i + 1), columns.get(i).type()) + " AS c" + i);
        return "COPY (SELECT " + stored + " FROM (" + select + ")) TO " + Sql.text(file) + " ";
    }

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        return open(List.of(this), workspace, columns);
    }

    /** One query for many, in their order. */
    public static String open(List<Rows> all, Workspace workspace, List<Column> columns) throws IOException {
        List<Path> files = new ArrayList<>();
        Set<Path> databases = new HashSet<>();
        boolean mayHaveDatabases = DatabaseFile.isNeededFor(columns);
        for (Rows rows : all) {
            if (rows.count > 0) {
                Path file = workspace.newFile(".rows");
                rows.parquet.copyTo(file);
                files.add(file);
                if (mayHaveDatabases && DatabaseFile.isOne(rows.parquet)) {
                    databases.add(file);
                }
            }
        }
        return read(files, databases, columns);
    }

    private static String read(List<Path> files, Set<Path> databases, List<Column> columns) {
        if (Collections.disjoint(databases, files)) {
            return read(files, columns);
        }
        return databases.containsAll(files)
                ? typed(DatabaseFile.scan(files), columns)
                : Sql.unionAll(files.stream()
                        .map(file -> read(List.of(file), databases, columns))
                        .toList());
    }

    /** Returns a query that gives the rows of such Parquet files in their order, with the types that they had. */
    public static String read(List<Path> files, List<Column> columns) {
        boolean mayDiffer =
                files.size() > 1 && columns.stream().anyMatch(column -> StoredTypes.mayDiffer(column.type()));
        String options = "hive_partitioning = false"
                + (mayDiffer ? ScanStatistics.OPEN_ALL : ScanStatistics.option(files.size(), columns));
        return files.isEmpty()
                ? Sql.empty(columns)
                : typed("read_parquet([" + Sql.list(files, Sql::text) + "], " + options + ")", columns);
    }

    private static String typed(String scan, List<Column> columns) {
        return "SELECT "
                + Sql.list(columns.size(), i -> Sql.cast("c" + i, columns.get(i).type()) + " AS c" + i) + " FROM "
                + scan;
    }
}
