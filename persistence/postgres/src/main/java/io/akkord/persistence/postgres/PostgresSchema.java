package io.akkord.persistence.postgres;

import io.akkord.core.graph.FormatVersion;
import io.akkord.database.Publications;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.JournalVersionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables of the journal: made once by a command, and checked before every start. */
public final class PostgresSchema {

    /** The oldest server that the tables and questions are meant for: version 12. */
    private static final int OLDEST_SERVER = 120_000;

    /** Every kind of change that a coordinator makes. */
    private static final String TRIAL = """
            INSERT INTO %1$s.event_journal (persistence_id, sequence_number, writer, event_ser_id, event_ser_manifest,
              event_payload) VALUES ('%2$s', 1, '', 0, '', '') RETURNING ordering;
            UPDATE %1$s.event_journal SET deleted = TRUE WHERE persistence_id = '%2$s';
            DELETE FROM %1$s.event_journal WHERE persistence_id = '%2$s';
            INSERT INTO %1$s.snapshot (persistence_id, sequence_number, created, snapshot_ser_id,
              snapshot_ser_manifest, snapshot_payload) VALUES ('%2$s', 1, 0, 0, '', '');
            UPDATE %1$s.snapshot SET created = 1 WHERE persistence_id = '%2$s';
            DELETE FROM %1$s.snapshot WHERE persistence_id = '%2$s'""";

    private static final String INDEX_TRIAL = """
            INSERT INTO %1$s.graph_state VALUES ('%2$s', '', 0) ON CONFLICT (graph) DO UPDATE SET ended_millis = 1;
            DELETE FROM %1$s.graph_state WHERE graph = '%2$s';
            INSERT INTO %1$s.graph_name VALUES ('%2$s', 0, '') ON CONFLICT (graph) DO UPDATE SET ended_millis = 1;
            DELETE FROM %1$s.graph_name WHERE graph = '%2$s';
            INSERT INTO %1$s.graph_index VALUES ('%2$s', 0, '') ON CONFLICT (graph) DO UPDATE SET sequence_number = 1;
            DELETE FROM %1$s.graph_index WHERE graph = '%2$s'""";

    /** Of two that make the same table at once, one would fail in spite of IF NOT EXISTS. */
    public static final String ONE_AT_A_TIME =
            "SELECT pg_advisory_xact_lock(hashtextextended('akkord: create-schema', 0))";

    private static final Logger LOG = LoggerFactory.getLogger(PostgresSchema.class);

    private final PostgresAccess access;

    public PostgresSchema(PostgresAccess access) {
        this.access = access;
    }

    /** The statements that make the tables; running them again changes nothing. */
    public String sql() {
        return script("journal.sql")
                .replace("${added}", new AddedTables(access.schema()).sql())
                .replace("${schema}", access.schema())
                .replace("${version}", Integer.toString(FormatVersion.CURRENT));
    }

    static String script(String name) {
        try (InputStream in = PostgresSchema.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing on the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Makes the tables, all of them or none.
     *
     * @throws JournalUnavailableException if the database cannot be reached, or does not allow it
     */
    public void create() {
        try (Connection connection = access.connect("akkord create-schema");
                Statement statement = connection.createStatement()) {
            requireServer(connection);
            connection.setAutoCommit(false);
            statement.execute(ONE_AT_A_TIME);
            Publications.createUnlessSubscribed(
                    connection, sql(), "with the statements that \"akkord journal create-schema --show-sql\" shows");
            connection.commit();
            requireVersion(connection);
        } catch (SQLException e) {
            throw PostgresProblems.explain(access, e);
        }
    }

    /** Creates the tables unless the schema has a journal, which needs no right to create anything. */
    public void createIfMissing() {
        if (!exists()) {
            LOG.info("creating the journal {}", access);
            create();
        }
    }

    /** Whether the schema has a journal of any version. */
    public boolean exists() {
        try (Connection connection = access.connect("akkord create-schema")) {
            return new IndexTables(access.schema())
                    .query(connection, "SELECT to_regclass('%s.journal_schema') IS NOT NULL", row -> row.getBoolean(1))
                    .getFirst();
        } catch (SQLException e) {
            throw PostgresProblems.explain(access, e);
        }
    }

    /**
     * Finds out whether a coordinator can start on this journal: the server answers and lets the user in, the tables are
     * there, of the right version, and can be written. Takes at most a few seconds.
     *
     * @param application name by which the server lists the connection meanwhile
     * @throws JournalUnavailableException with the first finding
     */
    public void check(String application) {
        try (Connection connection = access.connect(application)) {
            requireServer(connection);
            requireVersion(connection);
            requireRights(connection);
        } catch (SQLException e) {
            throw PostgresProblems.explain(access, e);
        }
    }

    private void requireServer(Connection connection) throws SQLException {
        int major = connection.getMetaData().getDatabaseMajorVersion();
        if (major * 10_000 < OLDEST_SERVER) {
            throw unusable("the server is PostgreSQL "
                    + connection.getMetaData().getDatabaseProductVersion() + ", and 12 or later is needed");
        }
    }

    /**
     * Returns the stored version.
     *
     * @throws JournalUnavailableException if it cannot be read, or is newer than this release
     */
    public int version() {
        try (Connection connection = access.connect("akkord version")) {
            requireServer(connection);
            return requireVersion(connection);
        } catch (SQLException e) {
            throw PostgresProblems.explain(access, e);
        }
    }

    /** As {@link #check}, and also requires the tables that only those who write the journal need. */
    public void checkForWriting(String application) {
        check(application);
        try (Connection connection = access.connect(application)) {
            requireTables(connection);
        } catch (SQLException e) {
            throw PostgresProblems.explain(access, e);
        }
    }

    /** @throws JournalVersionException with the remedy, if a table is missing or this user may not write it */
    public void requireTables(Connection connection) throws SQLException {
        List<String> unusable = new AddedTables(access.schema()).unusable(connection);
        if (!unusable.isEmpty()) {
            throw new JournalVersionException("in the journal " + access.place() + ", version " + FormatVersion.CURRENT
                    + " needs the tables " + unusable + ", which the user " + access.user()
                    + " may not create or write. The schema's owner can add them with \"akkord journal create-schema\", and then run: "
                    + PostgresProblems.grants(access));
        }
    }

    /** As {@link #version}, in the transaction of this connection. */
    public int requireVersion(Connection connection) throws SQLException {
        int version;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT max(version) FROM " + table("journal_schema"))) {
            version = rows.next() ? rows.getInt(1) : 0;
        }
        if (version > FormatVersion.CURRENT) {
            throw new JournalVersionException("the journal " + access.place()
                    + " cannot be used: its tables have version " + version + ", but this program supports "
                    + FormatVersion.CURRENT
                    + "; use an Akkord release at least as new as the one that created them");
        }
        if (version < 1) {
            throw unusable(PostgresProblems.missingSchema(access));
        }
        return version;
    }

    /** Does what a coordinator does, and takes it back: rights can be missing in many places. */
    private void requireRights(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            String id = "trial " + UUID.randomUUID();
            statement.execute(TRIAL.formatted(access.schema(), id));
            if (new IndexTables(access.schema()).exist(connection)) {
                statement.execute(INDEX_TRIAL.formatted(access.schema(), id));
            }
        } finally {
            connection.rollback();
        }
    }

    private JournalUnavailableException unusable(String why) {
        return new JournalUnavailableException("the journal " + access.place() + " cannot be used: " + why);
    }

    private String table(String name) {
        return access.schema() + "." + name;
    }
}
