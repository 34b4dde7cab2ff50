package io.akkord.legacy.table;

import io.akkord.table.internal.source.TableSource.Listing;
import io.akkord.table.internal.source.csv.CsvSource;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.jdbc.JdbcColumn;
import io.akkord.table.internal.source.jdbc.JdbcSource;
import io.akkord.table.internal.source.json.JsonSource;
import io.akkord.table.internal.source.parquet.ParquetSource;
import io.akkord.table.internal.source.sql.FileReferences;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** The operations that looked at sources and queries without further options. */
public final class SourceOperations {

    private SourceOperations() {}

    public static Listing listCsv(CsvSource source, long partitionBytes) throws IOException, SQLException {
        return source.listNow(partitionBytes);
    }

    public static Listing listJson(JsonSource source, long partitionBytes) throws IOException, SQLException {
        return source.listNow(partitionBytes);
    }

    public static Listing listParquet(FileSet files, long partitionBytes) throws IOException, SQLException {
        return new ParquetSource(files, List.of()).listNow(partitionBytes);
    }

    public static FileReferences resolve(String sql, String directory, List<String> knownTables)
            throws IOException, SQLException {
        return resolveWith(sql, directory, knownTables, List.of());
    }

    public static FileReferences resolveWith(
            String sql, String directory, List<String> knownTables, List<String> virtualColumns)
            throws IOException, SQLException {
        return FileReferences.resolveUnder(sql, directory, knownTables, virtualColumns, List.of());
    }

    /** Knows only the types that the metadata of JDBC tells. */
    public static List<Column> describeQuery(JdbcSource source) throws IOException {
        return source.database()
                .read(connection -> source.columns(connection).stream()
                        .map(JdbcColumn::column)
                        .toList());
    }
}
