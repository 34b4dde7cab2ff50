package io.akkord.persistence.postgres;

import io.akkord.api.GraphId;
import io.akkord.core.graph.FormatVersion;
import io.akkord.persistence.store.StoredName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The tables of the index of graphs in a schema, and what both coordinators and tools do with them. */
public record IndexTables(String schema) {

    /** Begins the column {@code process} in the lease rows of this version. */
    public static final String LEASE_PREFIX = FormatVersion.CURRENT + ":";

    private static final String CREATE = """
            -- Whether each graph that has a history is open or has ended. It is written in the same commit as the events.
            CREATE TABLE IF NOT EXISTS %1$s.graph_state (
              graph VARCHAR(255) COLLATE "C" PRIMARY KEY,
              state VARCHAR(16) NOT NULL,
              ended_millis BIGINT NOT NULL
            );

            -- What stays of named graphs whose histories were pruned. A name that is deleted here can run again.
            CREATE TABLE IF NOT EXISTS %1$s.graph_name (
              graph VARCHAR(255) COLLATE "C" PRIMARY KEY,
              ended_millis BIGINT NOT NULL,
              record BYTEA NOT NULL
            );

            CREATE INDEX IF NOT EXISTS graph_name_ended_idx ON %1$s.graph_name (ended_millis);

            -- The status of graphs that rest, as of their last event. It can be emptied: their histories say the same.
            CREATE TABLE IF NOT EXISTS %1$s.graph_index (
              graph VARCHAR(255) COLLATE "C" PRIMARY KEY,
              sequence_number BIGINT NOT NULL,
              entry BYTEA NOT NULL
            );""";

    private static final String NAMES = "SELECT graph, ended_millis, record FROM %s.graph_name ";

    /** Reads one row of an answer. */
    public interface Row<T> {
        T of(ResultSet row) throws SQLException;
    }

    /** The statements that make the tables; running them again changes nothing. */
    String sql() {
        return CREATE.formatted(schema);
    }

    /** For readers, because a schema of an older release may lack them until it is migrated. */
    public boolean exist(Connection connection) throws SQLException {
        return query(connection, "SELECT to_regclass('%s.graph_state') IS NOT NULL", row -> row.getBoolean(1))
                .getFirst();
    }

    Optional<StoredName> name(Connection connection, String key) throws SQLException {
        return query(connection, NAMES + "WHERE graph = ?", IndexTables::name, key).stream()
                .findFirst();
    }

    List<StoredName> names(Connection connection, String behind, int most) throws SQLException {
        return query(connection, NAMES + "WHERE graph > ? ORDER BY graph LIMIT ?", IndexTables::name, behind, most);
    }

    private static StoredName name(ResultSet row) throws SQLException {
        return new StoredName(row.getString(1), row.getLong(2), row.getBytes(3));
    }

    /** Replaces the record of a name, whatever its history is. An empty record frees the name. */
    public void setName(Connection connection, String key, Optional<StoredName> name) throws SQLException {
        update(connection, "DELETE FROM %s.graph_name WHERE graph = ?", key);
        if (name.isPresent()) {
            update(
                    connection,
                    "INSERT INTO %s.graph_name VALUES (?, ?, ?)",
                    key,
                    name.get().endedMillis(),
                    name.get().record());
        }
    }

    public void deleteEntry(Connection connection, GraphId graph) throws SQLException {
        update(connection, "DELETE FROM %s.graph_index WHERE graph = ?", graph.key());
    }

    /** @param sql with the schema as its argument of a format */
    public <T> List<T> query(Connection connection, String sql, Row<T> reader, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql.formatted(schema))) {
            bind(statement, values);
            List<T> all = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    all.add(reader.of(rows));
                }
            }
            return all;
        }
    }

    /** As {@link #query}; says how many rows were changed. */
    public int update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql.formatted(schema))) {
            bind(statement, values);
            return statement.executeUpdate();
        }
    }

    /** As {@link #update}, for several statements. */
    public boolean execute(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql.formatted(schema))) {
            bind(statement, values);
            return statement.execute();
        }
    }

    private static void bind(PreparedStatement statement, Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
    }
}
