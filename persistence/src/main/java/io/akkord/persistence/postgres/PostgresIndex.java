package io.akkord.persistence.postgres;

import akka.actor.typed.ActorSystem;
import akka.persistence.jdbc.db.SlickExtension;
import akka.persistence.jdbc.db.SlickExtensionImpl;
import com.typesafe.config.Config;
import io.akkord.api.GraphId;
import io.akkord.api.internal.Redaction;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.HistoryPage;
import io.akkord.persistence.store.IndexChanges;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.store.Tombstone;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import slick.dbio.DBIOAction;
import slick.jdbc.JdbcBackend;
import slick.jdbc.SimpleJdbcAction;

/** The index of graphs in a database, by the connections of the journal. Each change is one statement. */
public final class PostgresIndex implements GraphIndex {

    private static final String PLUGIN = "akka.persistence.journal.postgresql";

    /** Begins a change: {@code head.is_current} says whether the history ends where its supervisor believes. */
    private static final String HEAD =
            """
            WITH head AS (SELECT coalesce(max(sequence_number), 0) = ? AS is_current
                          FROM %1$s.event_journal WHERE persistence_id = ?),
            """;

    private static final String FREE_NAME = "DELETE FROM %s.graph_name WHERE graph = ? AND ended_millis <= ?";

    private static final String USED =
            "UPDATE %s.graph_state SET ended_millis = ? WHERE graph = ? AND ended_millis BETWEEN 1 AND ?";

    private static final String EVENTS =
            """
            SELECT sequence_number, event_ser_id, event_payload, writer, write_timestamp,
              (SELECT max(sequence_number) FROM %1$s.event_journal WHERE persistence_id = ?)
            FROM %1$s.event_journal WHERE persistence_id = ? AND sequence_number >= ? AND NOT deleted
              AND octet_length(event_payload) <= ?
            ORDER BY sequence_number LIMIT ?""";

    private static final String REST =
            """
            INSERT INTO %1$s.graph_index AS old SELECT ?, ?, ? FROM head WHERE is_current
            ON CONFLICT (graph) DO UPDATE SET sequence_number = excluded.sequence_number, entry = excluded.entry
            WHERE (old.sequence_number, old.entry) <> (excluded.sequence_number, excluded.entry)""";

    private static final String ERASE =
            """
            DELETE FROM %1$s.graph_state USING head WHERE is_current AND graph = ? AND state = 'DELETED'),
            entry AS (DELETE FROM %1$s.graph_index USING head WHERE is_current AND graph = ?""";

    /** The second condition spares a record that was replaced meanwhile. */
    private static final String EXPIRE =
            """
            DELETE FROM %1$s.graph_name WHERE ended_millis < ? AND graph IN
              (SELECT graph FROM %1$s.graph_name WHERE ended_millis < ? ORDER BY ended_millis LIMIT ?)""";

    private static final String RESTING =
            """
            SELECT kept.graph, kept.entry
            FROM unnest(?::varchar[], ?::varchar[]) AS wanted (graph, history)
            JOIN %1$s.graph_index AS kept ON kept.graph = wanted.graph COLLATE "C"
            WHERE kept.sequence_number =
              (SELECT max(sequence_number) FROM %1$s.event_journal WHERE persistence_id = wanted.history)""";

    private interface Work<T> {
        T with(Connection connection) throws SQLException;
    }

    private final JdbcBackend.DatabaseDef database;
    private final IndexTables tables;
    private volatile HistoryEnds ends;
    private volatile boolean hasTables;

    /** Of the journal that this actor system writes. */
    public PostgresIndex(ActorSystem<?> system) {
        Config plugin = system.settings().config().getConfig(PLUGIN);
        this.database = ((SlickExtensionImpl) SlickExtension.get(system))
                .database(plugin)
                .database();
        this.tables = new IndexTables(plugin.getString("tables.event_journal.schemaName"));
        this.ends = new HistoryEnds(tables);
    }

    @Override
    public CompletionStage<Optional<StoredName>> name(GraphId graph) {
        return run(connection -> tables.name(connection, graph.key()), Optional::empty);
    }

    @Override
    public CompletionStage<Void> freeName(GraphId graph, long endedUntilMillis) {
        return runIfIndexed(connection -> tables.update(connection, FREE_NAME, graph.key(), endedUntilMillis) > 0);
    }

    @Override
    public CompletionStage<Boolean> build() {
        return run(
                connection -> {
                    boolean isUsable = tables.areUsable(connection);
                    if (isUsable) {
                        new StateTable(tables).buildBesideWriters(connection);
                    }
                    return isUsable;
                },
                () -> false);
    }

    @Override
    public CompletionStage<List<Map.Entry<String, IndexedState>>> states(String behind, int most) {
        return run(connection -> new StateTable(tables).page(connection, behind, most), this::refuse);
    }

    @Override
    public CompletionStage<IndexChanges> changes(boolean fromStart) {
        if (fromStart) {
            forgetChanges();
        }
        return run(ends::changes, this::refuse);
    }

    @Override
    public void forgetChanges() {
        ends = new HistoryEnds(tables);
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // it never returns
    private <T> T refuse() {
        throw new IndexUnusableException(
                "the schema " + tables.schema() + " has no tables for the index of graphs; its owner can add them with:"
                        + " akkord journal create-schema",
                null);
    }

    @Override
    public CompletionStage<Void> used(GraphId graph, long millis) {
        return runIfIndexed(connection -> tables.update(connection, USED, millis, graph.key(), millis) > 0);
    }

    @Override
    public CompletionStage<HistoryPage> events(GraphId graph, long from, int most, int mostBytes) {
        String history = GraphHistories.idOf(graph);
        return run(
                connection -> {
                    long[] last = new long[1];
                    IndexTables.Row<JournalEntry> reader = row -> {
                        last[0] = row.getLong(6);
                        return PostgresJournalReader.entry(row);
                    };
                    List<JournalEntry> events =
                            tables.query(connection, EVENTS, reader, history, history, from, mostBytes, most);
                    return new HistoryPage(events, last[0]);
                },
                this::refuse);
    }

    @Override
    public CompletionStage<Set<GraphId>> giveUp(List<Tombstone> graphs) {
        return run(connection -> new Tombstones(tables).giveUp(connection, graphs), this::refuse);
    }

    @Override
    public CompletionStage<Void> deleteEvents(List<Tombstone> graphs) {
        return runIfIndexed(connection -> new Tombstones(tables).deleteEvents(connection, graphs) > 0);
    }

    @Override
    public CompletionStage<Void> forget(List<Tombstone> graphs) {
        return runIfIndexed(connection -> new Tombstones(tables).forget(connection, graphs));
    }

    @Override
    public CompletionStage<Integer> expireNames(long beforeMillis, int most) {
        return run(connection -> tables.update(connection, EXPIRE, beforeMillis, beforeMillis, most), () -> 0);
    }

    @Override
    public CompletionStage<List<StoredName>> names(String behind, int most) {
        return run(connection -> tables.names(connection, behind, most), List::of);
    }

    @Override
    public CompletionStage<Void> rest(GraphId graph, long lastEvent, byte[] entry) {
        return runIfIndexed(change(graph, lastEvent, REST, graph.key(), lastEvent, entry));
    }

    @Override
    public CompletionStage<Map<GraphId, byte[]>> resting(List<GraphId> graphs) {
        String[] keys = graphs.stream().map(GraphId::key).toArray(String[]::new);
        String[] histories = graphs.stream().map(GraphHistories::idOf).toArray(String[]::new);
        IndexTables.Row<Map.Entry<GraphId, byte[]>> reader =
                row -> Map.entry(GraphId.ofKey(row.getString(1)), row.getBytes(2));
        return run(
                connection -> tables.query(connection, RESTING, reader, keys, histories).stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                Map::of);
    }

    @Override
    public CompletionStage<Void> erased(GraphId graph, long lastEvent, boolean wholly) {
        return runIfIndexed(change(graph, lastEvent, ERASE, graph.key(), graph.key()));
    }

    private Work<Boolean> change(GraphId graph, long lastEvent, String change, Object... values) {
        String history = GraphHistories.idOf(graph);
        String sql = HEAD + "changed AS (" + change + ") SELECT is_current FROM head";
        Object[] all =
                Stream.concat(Stream.of(lastEvent, history), Stream.of(values)).toArray();
        return connection -> {
            if (!tables.query(connection, sql, row -> row.getBoolean(1), all).get(0)) {
                throw new HistoryChangedException(history, lastEvent);
            }
            return true;
        };
    }

    private CompletionStage<Void> runIfIndexed(Work<Boolean> change) {
        return run(change, () -> false).thenRun(() -> {});
    }

    /** @param withoutTables the answer of a schema that has no index yet */
    @SuppressWarnings({"rawtypes", "unchecked"}) // Scala's type for no effect at all cannot be written in Java.
    private <T> CompletionStage<T> run(Work<T> work, Supplier<T> withoutTables) {
        DBIOAction action = new SimpleJdbcAction<T>(context -> result(context.connection(), work, withoutTables));
        Future<T> result = database.run(action);
        return FutureConverters.asJava(result).toCompletableFuture();
    }

    private <T> T result(Connection connection, Work<T> work, Supplier<T> withoutTables) {
        try {
            if (!hasTables && !tables.exist(connection)) {
                return withoutTables.get();
            }
            hasTables = true;
            return work.with(connection);
        } catch (SQLException e) {
            if (PostgresProblems.isReadOnly(e) && database.source() instanceof JournalPool pool) {
                pool.drop(connection);
            }
            SQLException cause = PostgresProblems.redacted(e, Redaction::message);
            String message =
                    "the index of graphs in schema " + tables.schema() + " cannot be used: " + cause.getMessage();
            // Class 42 has missing tables and missing rights.
            throw String.valueOf(e.getSQLState()).startsWith("42")
                    ? new IndexUnusableException(message, cause)
                    : new JournalUnavailableException(message, cause);
        }
    }
}
