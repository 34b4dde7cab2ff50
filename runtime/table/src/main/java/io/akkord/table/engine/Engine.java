package io.akkord.table.engine;

import java.net.URL;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.duckdb.DuckDBConnection;

/** An instance of DuckDB. It has no threads of its own: each caller computes in its own, and so always in the same order. */
final class Engine {
    private static final String URL =
            "jdbc:duckdb:;threads=1;async_threads=1;autoinstall_known_extensions=false;autoload_known_extensions=false";
    private static final Map<List<String>, DuckDBConnection> OPEN = new HashMap<>();

    private Engine() {}

    /** A new connection to the instance that was set up by these statements. */
    static synchronized DuckDBConnection connect(List<String> setup) throws SQLException {
        DuckDBConnection first = OPEN.get(setup);
        if (first == null) {
            first = DriverManager.getConnection(URL).unwrap(DuckDBConnection.class);
            try (Statement statement = first.createStatement()) {
                statement.execute("SET GLOBAL TimeZone = 'UTC'");
                for (String sql : setup) {
                    statement.execute(sql);
                }
            }
            OPEN.put(setup, first);
        }
        return first.duplicate();
    }
}
