package io.akkord.table.internal.engine;

import io.akkord.api.Blob;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** {@link Rows} in DuckDB's own file format, which is slower than Parquet but has all of its types. */
public final class DatabaseFile {
    /** A checksum of eight bytes comes first. */
    private static final int MAGIC_OFFSET = 8;

    private static final String MAGIC = "DUCK";

    private DatabaseFile() {}

    /** Whether Parquet would change or refuse values of these columns. */
    public static boolean isNeededFor(List<Column> columns) {
        return columns.stream().anyMatch(column -> StoredTypes.lacksParquetForm(column.type()));
    }

    /** As {@link Rows#of}. */
    public static Rows write(Workspace workspace, String select, List<Column> columns)
            throws SQLException, IOException {
        Path file = Files.createDirectory(workspace.newFile("")).resolve("rows.duckdb");
        String database = workspace.newDatabaseName();
        workspace.execute("ATTACH " + Sql.text(file) + " AS " + database
                + " (BLOCK_SIZE 16384, STORAGE_VERSION 'v2.0.0', RECOVERY_MODE no_wal_writes)");
        workspace.execute("CREATE TABLE " + database + ".stored ("
                + Sql.list(columns.size(), i -> "c" + i + " " + columns.get(i).type()) + ")");
        long count = workspace.execute("INSERT INTO " + database + ".stored SELECT "
                + Sql.list(columns.size(), i -> "#" + (i + 1)) + " FROM (" + select + ")");
        workspace.execute("CHECKPOINT " + database);
        workspace.execute("DETACH " + database);
        return new Rows(count == 0 ? Blob.of(new byte[0]) : Blob.take(file), workspace.produced(count));
    }

    static boolean isOne(Blob bytes) throws IOException {
        try (InputStream in = bytes.open()) {
            return new String(in.readNBytes(MAGIC_OFFSET + MAGIC.length()), StandardCharsets.ISO_8859_1)
                    .startsWith(MAGIC, MAGIC_OFFSET);
        }
    }

    static String scan(List<Path> files) {
        return "read_duckdb([" + Sql.list(files, Sql::text) + "], hive_partitioning = false)";
    }
}
