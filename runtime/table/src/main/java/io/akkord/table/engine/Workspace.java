package io.akkord.table.engine;

import io.akkord.api.TaskEnvironment;
import io.akkord.table.schema.Column;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** What one task has of the engine: a connection, with temporary views, tables and variables of its own, and temporary files. */
public final class Workspace implements AutoCloseable {
    /** Makes a value of the present row. */
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final DuckDBConnection connection;
    private final List<Path> files = new ArrayList<>();
    private final List<Closeable> checks = new ArrayList<>();

    private Workspace(List<String> setup) throws SQLException {
        this.connection = Engine.connect(setup);
    }

    /** In the worker's instance. */
    public static Workspace open() throws SQLException {
        return new Workspace(List.of());
    }

    /** In an instance that reaches no file, and was set up by a statement. */
    public static Workspace withoutFiles(String setup) throws SQLException {
        return new Workspace(List.of(setup, "SET enable_external_access = false", "SET lock_configuration = true"));
    }

    /** For appenders and functions; statements go through {@link #execute} and {@link #query}. */
    public DuckDBConnection connection() {
        return connection;
    }

    /** A name that no file has; the engine may use it, and what has it goes with this workspace. */
    public Path newFile(String ending) throws IOException {
        Path file = TaskEnvironment.current().scratch().resolve(UUID.randomUUID() + ending);
        files.add(file);
        return file;
    }

    /** Has a check run last of all; what it throws fails the task. */
    public void onClose(Closeable check) {
        checks.add(check);
    }

    /** Runs one statement, and says how many rows it wrote. */
    public long execute(String sql, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(sql, parameters)) {
            statement.execute();
            return statement.getLargeUpdateCount();
        }
    }

    public <T> List<T> query(String sql, RowReader<T> reader, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(sql, parameters);
                ResultSet rows = statement.executeQuery()) {
            List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(reader.read(rows));
            }
            return all;
        }
    }

    /** The first value of the first row. */
    public String text(String sql, @Nullable Object... parameters) throws SQLException {
        return query(sql, row -> row.getString(1), parameters).get(0);
    }

    /** The columns of a query, which is not run. */
    public List<Column> describe(String select) throws SQLException {
        return List.copyOf(query("DESCRIBE " + select, row -> new Column(row.getString(1), row.getString(2))));
    }

    private PreparedStatement prepare(String sql, @Nullable Object[] parameters) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }

    @Override
    public void close() throws SQLException, IOException {
        connection.close();
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
        for (Closeable check : checks) {
            check.close();
        }
    }
}
