package io.akkord.samples.support;

import io.akkord.table.internal.engine.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** DuckDB by itself, in this process and with one thread: what tables are compared with. For one thread. */
public final class PlainDuckDb implements AutoCloseable {
    /** Sums of doubles depend on the order of their terms. */
    private static final double TOLERANCE = 1e-10;

    private final Connection connection;

    public PlainDuckDb() throws SQLException {
        connection = DriverManager.getConnection(
                "jdbc:duckdb:;threads=1;async_threads=1;autoinstall_known_extensions=false;autoload_known_extensions=false");
    }

    /** Gives a name to the Parquet files of a folder. */
    public void view(String name, Path folder) throws SQLException {
        execute("CREATE OR REPLACE VIEW " + Sql.name(name) + " AS FROM " + Sql.text(folder + "/*.parquet"));
    }

    public void execute(String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(statements);
        }
    }

    public List<List<@Nullable Object>> rows(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            List<List<@Nullable Object>> rows = new ArrayList<>();
            while (result.next()) {
                List<@Nullable Object> row = new ArrayList<>();
                while (row.size() < result.getMetaData().getColumnCount()) {
                    row.add(result.getObject(row.size() + 1));
                }
                rows.add(row);
            }
            return rows;
        }
    }

    /** Whether values, or lists of them in their order, are equal; doubles in ten digits. */
    public static boolean agree(@Nullable Object expected, @Nullable Object actual) {
        if (expected instanceof List<?> some && actual instanceof List<?> others) {
            return some.size() == others.size()
                    && IntStream.range(0, some.size()).allMatch(i -> agree(some.get(i), others.get(i)));
        }
        return (expected instanceof Double one && actual instanceof Double other)
                ? Math.abs(one - other) <= TOLERANCE * Math.abs(one)
                : Objects.equals(expected, actual);
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
