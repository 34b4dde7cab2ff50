package io.akkord.persistence.outbox;

import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import io.akkord.execution.outbox.OutboxWriter;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.persistence.timeline.TimelineTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The statements on the outbox. Each is a transaction of its own, so a coordinator that hangs holds no lock. */
public record OutboxTable(IndexTables tables) {

    /** A claimed row is left to its coordinator for this long, by the database's clock. */
    public static final Duration CLAIM_TIME = Duration.ofSeconds(10);

    /** Only the first pending row of a graph can be claimed, and starts come before signals. */
    private static final String CLAIM = """
            WITH chosen AS MATERIALIZED (%1$s FOR UPDATE SKIP LOCKED)
            UPDATE %%1$s.outbox SET tries = tries + 1, due = now() + interval '%2$d seconds'
            WHERE id = ANY (ARRAY(SELECT id FROM chosen)) AND %3$s IS NOT NULL
        RETURNING id, tries, graph_key, request, %3$s""";

    private static final String FIRST =
            "SELECT id FROM %1$s.outbox WHERE NOT refused AND graph_key = KEY ORDER BY is_signal, id LIMIT 1";

    /** A time far ahead shows that the database's clock has been set back. */
    private static final String DUE =
            "SELECT id FROM %1$s.outbox AS own WHERE NOT refused AND due NOT BETWEEN now() AND now() + interval '1 minute'";

    /** The signals that were committed with a refused start must not reach another graph of that name. */
    private static final String REFUSE = """
            UPDATE %1$s.outbox AS other SET refused = TRUE,
              problem = CASE WHEN other.id = own.id THEN ? ELSE 'the start in its transaction was refused' END
            FROM %1$s.outbox AS own
            WHERE own.id = ? AND own.tries = ? AND other.graph_key = own.graph_key AND NOT other.refused
              AND (other.id = own.id OR (other.is_signal AND NOT own.is_signal AND other.transaction_id = own.transaction_id))""";

    /**
     * @param tries fences the coordinator that has this claim once another one has taken the row over
     * @param timeline in any other timeline the claim is void, because its delivery may be lost and its id may be another row's
     */
    public record Claim(long id, int tries, String graphKey, byte[] request, long timeline) {}

    /** A row as an operator sees it. */
    public record Entry(long id, GraphId graph, boolean isSignal, Instant created, boolean isRefused, String problem) {}

    public String database(Connection connection) throws SQLException {
        return tables.query(connection, "SELECT " + OutboxWriter.DATABASE, row -> row.getString(1))
                .getFirst();
    }

    public List<Claim> claim(Connection connection, int most) throws SQLException {
        return claimAll(
                connection,
                DUE + " AND id = (" + FIRST.replace("KEY", "own.graph_key") + ") ORDER BY due, id LIMIT ?",
                most);
    }

    /** Deletes a delivered row, and claims the next one of its graph. */
    public List<Claim> finish(Connection connection, Claim row) throws SQLException {
        tables.update(connection, "DELETE FROM %s.outbox WHERE id = ?" + inTimeline(), row.id(), row.timeline());
        return claimAll(connection, DUE + " AND id = (" + FIRST.replace("KEY", "?") + ")", row.graphKey());
    }

    private List<Claim> claimAll(Connection connection, String choice, Object value) throws SQLException {
        return tables.query(
                connection,
                CLAIM.formatted(choice, CLAIM_TIME.toSeconds(), timeline()),
                row -> new Claim(row.getLong(1), row.getInt(2), row.getString(3), row.getBytes(4), row.getLong(5)),
                value);
    }

    private String timeline() {
        return new TimelineTable(tables.schema()).expression();
    }

    private String inTimeline() {
        return " AND " + timeline() + " = ?";
    }

    /** Notes why a row waits. It is tried again when its claim has expired. */
    public boolean postpone(Connection connection, Claim row, String problem) throws SQLException {
        return tables.update(
                        connection,
                        "UPDATE %s.outbox SET problem = ? WHERE id = ? AND tries = ?" + inTimeline(),
                        storable(problem),
                        row.id(),
                        row.tries(),
                        row.timeline())
                > 0;
    }

    /** Returns false if the claim is void or has been taken over. */
    public boolean refuse(Connection connection, Claim row, String problem) throws SQLException {
        return tables.update(
                        connection, REFUSE + inTimeline(), storable(problem), row.id(), row.tries(), row.timeline())
                > 0;
    }

    private static String storable(String text) {
        return text.replace('\0', ' ');
    }

    public boolean hasPending(Connection connection, GraphId graph, boolean countsSignals) throws SQLException {
        String sql = "SELECT 1 FROM %s.outbox WHERE NOT refused AND graph_key = ? AND is_signal <= ? LIMIT 1";
        return !tables.query(connection, sql, row -> true, graph.key(), countsSignals)
                .isEmpty();
    }

    /** Returns the names of the graphs with pending rows. The schema of an older release has none. */
    public static Set<String> pendingGraphs(PostgresAccess database) {
        return ask(
                database,
                (table, connection) -> table.tables.query(
                        connection,
                        "SELECT DISTINCT graph_key FROM %s.outbox WHERE NOT refused",
                        row -> ApiAccess.INSTANCE.graphIdOfKey(row.getString(1)).value()));
    }

    /** Returns the hashes of the uploaded programs that requests need. A refused one counts, because it can be retried. */
    public static Set<String> programs(PostgresAccess database) {
        return ask(database, (table, connection) -> {
            List<String> programs = new ArrayList<>();
            for (Optional<OutboxRow> row = table.lastBelow(connection, Long.MAX_VALUE);
                    row.isPresent();
                    row = table.lastBelow(connection, row.get().id())) {
                row.get().program().ifPresent(programs::add);
            }
            return programs;
        });
    }

    private interface Question {
        List<String> ask(OutboxTable table, Connection connection) throws SQLException;
    }

    /** A schema of an earlier release has no outbox. */
    private static Set<String> ask(PostgresAccess database, Question question) {
        IndexTables tables = new IndexTables(database.schema());
        try (Connection connection = database.connectPatiently("akkord journal")) {
            boolean exists = tables.query(
                            connection, "SELECT to_regclass('%s.outbox') IS NOT NULL", row -> row.getBoolean(1))
                    .getFirst();
            return exists ? Set.copyOf(question.ask(new OutboxTable(tables), connection)) : Set.of();
        } catch (SQLException e) {
            throw PostgresProblems.explain(database, e);
        }
    }

    public long countRefused(Connection connection) throws SQLException {
        return tables.query(connection, "SELECT count(*) FROM %s.outbox WHERE refused", row -> row.getLong(1))
                .getFirst();
    }

    public List<Entry> list(Connection connection) throws SQLException {
        return tables.query(
                connection,
                "SELECT id, graph_key, is_signal, created, refused, problem FROM %s.outbox ORDER BY id",
                row -> new Entry(
                        row.getLong(1),
                        ApiAccess.INSTANCE.graphIdOfKey(row.getString(2)),
                        row.getBoolean(3),
                        row.getTimestamp(4).toInstant(),
                        row.getBoolean(5),
                        row.getString(6)));
    }

    /** Makes the refused rows of a graph pending again, and returns their number. */
    public int retry(Connection connection, GraphId graph) throws SQLException {
        return tables.update(
                connection,
                "UPDATE %s.outbox SET refused = FALSE, problem = '', due = DEFAULT WHERE refused AND graph_key = ?",
                graph.key());
    }

    /** Deletes the refused rows of a graph, and returns their number. */
    public int discard(Connection connection, GraphId graph) throws SQLException {
        return tables.update(connection, "DELETE FROM %s.outbox WHERE refused AND graph_key = ?", graph.key());
    }

    public Optional<OutboxRow> lastBelow(Connection connection, long id) throws SQLException {
        String sql =
                "SELECT id, graph_key, is_signal, transaction_id, request, refused, problem FROM %s.outbox WHERE id < ? ORDER BY id DESC LIMIT 1";
        return tables
                .query(
                        connection,
                        sql,
                        row -> new OutboxRow(
                                row.getLong(1),
                                row.getString(2),
                                row.getBoolean(3),
                                row.getLong(4),
                                row.getBytes(5),
                                row.getBoolean(6),
                                row.getString(7)),
                        id)
                .stream()
                .findFirst();
    }

    /** Adds a row of a backup. Its transaction gets a number that no transaction of this database has. */
    void restore(Connection connection, OutboxRow row) throws SQLException {
        tables.update(
                connection,
                "INSERT INTO %s.outbox (graph_key, is_signal, transaction_id, request, refused, problem) VALUES (?, ?, -abs(?), ?, ?, ?)",
                row.graphKey(),
                row.isSignal(),
                row.transaction(),
                row.request(),
                row.isRefused(),
                row.problem());
    }
}
