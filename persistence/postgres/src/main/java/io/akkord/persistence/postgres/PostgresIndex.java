package io.akkord.persistence.postgres;

import akka.actor.typed.ActorSystem;
import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Redaction;
import io.akkord.persistence.postgres.JournalPool.Work;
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
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** The index of graphs in a database, by the connections of the journal. Each change is one statement. */
public final class PostgresIndex implements GraphIndex {

    private static final String FREE_NAME = "DELETE FROM %s.graph_name WHERE graph = ? AND ended_millis <= ?";

    private static final String IS_UNUSED = """
            SELECT (SELECT 1 FROM %1$s.event_journal WHERE persistence_id = ? ORDER BY sequence_number LIMIT 1) IS NULL
                AND (SELECT 1 FROM %1$s.graph_name WHERE graph = ?) IS NULL""";
    private static final String USED =
            "UPDATE %s.graph_state SET ended_millis = ? WHERE graph = ? AND ended_millis BETWEEN 1 AND ?";

    private static final String EVENTS = """
            SELECT sequence_number, event_ser_id, event_payload, writer, write_timestamp,
              (SELECT max(sequence_number) FROM %1$s.event_journal WHERE persistence_id = ?)
            FROM %1$s.event_journal WHERE persistence_id = ? AND sequence_number >= ? AND NOT deleted
              AND octet_length(event_payload) <= ?
            ORDER BY sequence_number LIMIT ?""";

    /** The result says whether the history ends where its supervisor believes. */
    private static final String ERASE = """
            WITH head AS (SELECT coalesce(max(sequence_number), 0) = ? AS is_current
                          FROM %1$s.event_journal WHERE persistence_id = ?),
            state AS (DELETE FROM %1$s.graph_state USING head WHERE is_current AND graph = ? AND state = 'DELETED'),
            entry AS (DELETE FROM %1$s.graph_index USING head WHERE is_current AND graph = ?)
            SELECT is_current FROM head""";

    /** The second condition spares a record that was replaced meanwhile. */
    private static final String EXPIRE = """
            DELETE FROM %1$s.graph_name WHERE ended_millis < ? AND graph IN
              (SELECT graph FROM %1$s.graph_name WHERE ended_millis < ? ORDER BY ended_millis LIMIT ?)""";

    private static final String RESTING = """
            SELECT kept.graph, kept.entry
            FROM unnest(?::varchar[], ?::varchar[]) AS wanted (graph, history)
            JOIN %1$s.graph_index AS kept ON kept.graph = wanted.graph COLLATE "C"
            WHERE kept.sequence_number =
              (SELECT max(sequence_number) FROM %1$s.event_journal WHERE persistence_id = wanted.history)""";

    private final PostgresDatabase database;
    private final IndexTables tables;
    private volatile HistoryEnds ends;

    /** Of the journal that this actor system writes. */
    public PostgresIndex(ActorSystem<?> system) {
        this.database = PostgresDatabase.of(system);
        this.tables = database.tables();
        this.ends = new HistoryEnds(tables);
        database.timeline().subscribe(this::forgetChanges);
    }

    @Override
    public CompletionStage<Boolean> isUnused(GraphId graph) {
        String history = GraphHistories.idOf(graph);
        Work<Boolean> query = connection ->
                database.withTimeline(connection, IS_UNUSED, row -> row.getBoolean(1), history, graph.key());
        return database.settled(history).thenCompose(settled -> run(query));
    }

    @Override
    public CompletionStage<Optional<StoredName>> name(GraphId graph) {
        return run(connection -> tables.name(connection, graph.key()));
    }

    @Override
    public CompletionStage<Void> freeName(GraphId graph, long endedUntilMillis) {
        return change(connection -> tables.update(connection, FREE_NAME, graph.key(), endedUntilMillis) > 0);
    }

    @Override
    public CompletionStage<List<Map.Entry<String, IndexedState>>> states(String behind, int most) {
        return run(connection -> new StateTable(tables).page(connection, behind, most));
    }

    @Override
    public CompletionStage<IndexChanges> changes(boolean fromStart) {
        if (fromStart) {
            forgetChanges();
        }
        return run(ends::changes);
    }

    @Override
    public void forgetChanges() {
        ends = new HistoryEnds(tables);
    }

    @Override
    public CompletionStage<Void> used(GraphId graph, long millis) {
        return change(connection -> tables.update(connection, USED, millis, graph.key(), millis) > 0);
    }

    @Override
    public CompletionStage<HistoryPage> events(GraphId graph, long from, int most, int mostBytes) {
        String history = GraphHistories.idOf(graph);
        return run(connection -> {
            long[] last = new long[1];
            IndexTables.Row<JournalEntry> reader = row -> {
                last[0] = row.getLong(6);
                return PostgresJournalReader.entry(row);
            };
            List<JournalEntry> events =
                    tables.query(connection, EVENTS, reader, history, history, from, mostBytes, most);
            return new HistoryPage(events, last[0]);
        });
    }

    @Override
    public CompletionStage<Set<GraphId>> giveUp(List<Tombstone> graphs) {
        return run(connection -> new Tombstones(tables).giveUp(connection, graphs));
    }

    @Override
    public CompletionStage<Void> deleteEvents(List<Tombstone> graphs) {
        return change(connection -> new Tombstones(tables).deleteEvents(connection, graphs) > 0);
    }

    @Override
    public CompletionStage<Void> forget(List<Tombstone> graphs) {
        return change(connection -> new Tombstones(tables).forget(connection, graphs));
    }

    @Override
    public CompletionStage<Integer> expireNames(long beforeMillis, int most) {
        return run(connection -> tables.update(connection, EXPIRE, beforeMillis, beforeMillis, most));
    }

    @Override
    public CompletionStage<Void> expireTombstones(long beforeMillis) {
        return expireTombstones(beforeMillis, 0);
    }

    /** Each page is a request of its own, so that a long search holds no connection. */
    private CompletionStage<Void> expireTombstones(long beforeMillis, long behind) {
        return run(connection -> new Tombstones(tables).expire(connection, beforeMillis, behind))
                .thenCompose(next -> next.isPresent()
                        ? expireTombstones(beforeMillis, next.getAsLong())
                        : CompletableFuture.allOf());
    }

    @Override
    public CompletionStage<List<StoredName>> names(String behind, int most) {
        return run(connection -> tables.names(connection, behind, most));
    }

    @Override
    public CompletionStage<Void> rest(GraphId graph, long lastEvent, byte[] entry) {
        return explained(database.entries().store(GraphHistories.idOf(graph), lastEvent, entry));
    }

    @Override
    public CompletionStage<Map<GraphId, byte[]>> resting(List<GraphId> graphs) {
        String[] keys = graphs.stream().map(GraphId::key).toArray(String[]::new);
        String[] histories = graphs.stream().map(GraphHistories::idOf).toArray(String[]::new);
        IndexTables.Row<Map.Entry<GraphId, byte[]>> reader =
                row -> Map.entry(ApiAccess.INSTANCE.graphIdOfKey(row.getString(1)), row.getBytes(2));
        return run(connection -> tables.query(connection, RESTING, reader, keys, histories).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    @Override
    public CompletionStage<Void> erased(GraphId graph, long lastEvent, boolean wholly) {
        String history = GraphHistories.idOf(graph);
        Object[] values = {lastEvent, history, graph.key(), graph.key()};
        return change(connection -> {
            if (!tables.query(connection, ERASE, row -> row.getBoolean(1), values)
                    .getFirst()) {
                throw new HistoryChangedException(history, lastEvent);
            }
            return true;
        });
    }

    private CompletionStage<Void> change(Work<Boolean> change) {
        return run(change).thenRun(() -> {});
    }

    private <T> CompletionStage<T> run(Work<T> work) {
        return explained(database.pool().submit(work));
    }

    private <T> CompletionStage<T> explained(CompletionStage<T> stage) {
        CompletableFuture<T> result = new CompletableFuture<>();
        stage.whenComplete((value, error) -> {
            if (error == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(error instanceof SQLException sql ? explain(sql) : error);
            }
        });
        return result;
    }

    private RuntimeException explain(SQLException error) {
        SQLException cause = PostgresProblems.redacted(error, Redaction::message);
        String message = "the index of graphs in schema " + tables.schema() + " cannot be used: " + cause.getMessage();
        // Class 42 has missing tables and missing rights.
        return String.valueOf(error.getSQLState()).startsWith("42")
                ? new IndexUnusableException(message, cause)
                : new JournalUnavailableException(message, cause);
    }
}
