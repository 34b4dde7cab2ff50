package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.lease.JournalLease;
import io.akkord.persistence.migration.PostgresMigration;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.postgres.StateTable;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalOpenElsewhereException;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.Series;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.timeline.TimelineTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Changes of the journal in a database, in one transaction, while no coordinator uses it: the right to found a cluster over
 * it is held from before it is read. Snapshots of ids that change go, and those that a newer one of the same id supersedes.
 */
public final class PostgresEdit implements HistoryEdit {

    private static final String NAME = "akkord journal";
    private static final int ROWS_A_BATCH = 64;
    private static final String DELETE_EVENTS = "DELETE FROM %s.event_journal WHERE persistence_id = ?";
    private static final String EMPTY_EVENTS =
            "UPDATE %s.event_journal SET deleted = TRUE, event_payload = '' WHERE persistence_id = ?";
    private static final String DELETE_SNAPSHOTS = "DELETE FROM %s.snapshot WHERE persistence_id = ?";

    private static final String KEEP_GIVEN_UP =
            "CREATE TABLE IF NOT EXISTS %1$s.given_up_events AS TABLE %1$s.event_journal WITH NO DATA";
    private static final List<String> GIVE_UP = List.of(
            "INSERT INTO %1$s.given_up_events SELECT * FROM %1$s.event_journal"
                    + " WHERE persistence_id = ? AND sequence_number > ?",
            "DELETE FROM %1$s.event_journal WHERE persistence_id = ? AND sequence_number > ?",
            "DELETE FROM %1$s.snapshot WHERE persistence_id = ? AND sequence_number > ?");

    private final PostgresAccess access;
    private final JournalLease right;
    private final GraphJournal histories;
    private final Set<String> dropped = new TreeSet<>();
    private final Map<String, Series<JournalEntry>> put = new LinkedHashMap<>();
    private final List<StoredResults> results = new ArrayList<>();
    private final Map<String, Optional<StoredName>> names = new LinkedHashMap<>();
    /** The last event that stays, by id. */
    private final Map<String, Long> cuts = new LinkedHashMap<>();

    private boolean derivesAllStates;

    private PostgresEdit(PostgresAccess access, JournalLease right) {
        this.access = access;
        this.right = right;
        this.histories = GraphJournal.open(access);
    }

    /**
     * Takes the right to change the journal, and reads it.
     *
     * @throws JournalOpenElsewhereException if coordinators use it
     * @throws JournalUnavailableException if it cannot be used
     */
    public static PostgresEdit open(PostgresAccess access) {
        PostgresMigration.run(access);
        new PostgresSchema(access).checkForWriting(NAME);
        JournalLease right = JournalLease.acquire(
                access,
                NAME,
                "Coordinators prune automatically according to akkord.journal.keep-graphs and keep-for; for any other change, stop them first");
        try {

            return new PostgresEdit(access, right);
        } catch (RuntimeException e) {
            right.close();
            throw e;
        }
    }

    @Override
    public GraphJournal histories() {
        return histories;
    }

    @Override
    public PostgresEdit drop(String persistenceId) {
        dropped.add(persistenceId);
        return this;
    }

    @Override
    public PostgresEdit put(String persistenceId, Series<JournalEntry> events, ChainPosition end) {
        put.put(persistenceId, events);
        return this;
    }

    /** Ends a history behind an event; what was behind it is copied to a table of its own. All states are derived anew. */
    void giveUp(String persistenceId, long last) {
        cuts.put(persistenceId, last);
        derivesAllStates = true;
    }

    @Override
    public PostgresEdit name(GraphId graph, Optional<StoredName> record) {
        names.put(graph.key(), record);
        return this;
    }

    @Override
    public PostgresEdit delete(StoredResults ofGraph) {
        results.add(ofGraph);
        return this;
    }

    @Override
    public void apply() {
        write();
        results.forEach(StoredResults::delete);
    }

    private void write() {
        try (Connection connection = access.connectPatiently(NAME)) {
            connection.setAutoCommit(false);
            for (Map.Entry<String, Long> each : cuts.entrySet()) {
                cut(connection, each.getKey(), each.getValue());
            }
            for (String id : dropped) {
                run(connection, DELETE_EVENTS, id);
                run(connection, DELETE_SNAPSHOTS, id);
            }
            for (Map.Entry<String, Series<JournalEntry>> each : put.entrySet()) {
                run(connection, DELETE_SNAPSHOTS, each.getKey());
                insert(connection, each.getKey(), each.getValue());
            }
            if (!cuts.isEmpty() || !put.isEmpty()) {
                new TimelineTable(access.schema()).end(connection);
            }
            changeIndex(connection);
            deleteSuperseded(connection);
            right.requireUntilCommit(connection);
            connection.commit();
        } catch (SQLException e) {
            throw PostgresProblems.explain(access, e);
        }
    }

    private void changeIndex(Connection connection) throws SQLException {
        IndexTables index = new IndexTables(access.schema());
        for (Map.Entry<String, Optional<StoredName>> each : names.entrySet()) {
            index.setName(connection, each.getKey(), each.getValue());
        }
        List<String> changed = Stream.of(cuts.keySet(), dropped, put.keySet())
                .flatMap(Set::stream)
                .filter(GraphHistories::isGraph)
                .toList();
        for (String id : changed) {
            index.deleteEntry(connection, GraphHistories.graphOf(id));
        }
        if (derivesAllStates) {
            new StateTable(index).build(connection);
        } else {
            new StateTable(index).derive(connection, changed);
        }
    }

    /**
     * Numbers stay taken if the new history begins behind them: a coordinator that was cut off may still try to write there.
     */
    private void makeRoom(Connection connection, String id, long first) throws SQLException {
        run(connection, first > histories.highestSequenceNumber(id) ? EMPTY_EVENTS : DELETE_EVENTS, id);
    }

    private void cut(Connection connection, String id, long last) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(KEEP_GIVEN_UP.formatted(access.schema()));
        }
        for (String change : GIVE_UP) {
            try (PreparedStatement statement = connection.prepareStatement(change.formatted(access.schema()))) {
                statement.setString(1, id);
                statement.setLong(2, last);
                statement.executeUpdate();
            }
        }
    }

    private void run(Connection connection, String change, String id) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(change.formatted(access.schema()))) {
            statement.setString(1, id);
            statement.executeUpdate();
        }
    }

    private void insert(Connection connection, String id, Series<JournalEntry> events) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("INSERT INTO " + access.schema()
                + ".event_journal (persistence_id, sequence_number, deleted, writer, write_timestamp, adapter_manifest,"
                + " event_ser_id, event_ser_manifest, event_payload) VALUES (?, ?, FALSE, ?, ?, '', ?, 'E', ?)")) {
            int[] rows = new int[1];
            events.forEach(event -> {
                try {
                    if (rows[0] == 0) {
                        makeRoom(connection, id, event.sequenceNumber());
                    }
                    add(statement, id, event);
                    if (++rows[0] % ROWS_A_BATCH == 0) {
                        statement.executeBatch();
                    }
                } catch (SQLException e) {
                    throw PostgresProblems.explain(access, e);
                }
            });
            statement.executeBatch();
        }
    }

    private static void add(PreparedStatement statement, String id, JournalEntry event) throws SQLException {
        statement.setString(1, id);
        statement.setLong(2, event.sequenceNumber());
        statement.setString(3, event.writer());
        statement.setLong(4, event.wallMillis());
        statement.setInt(5, event.serializer());
        statement.setBytes(6, event.payload());
        statement.addBatch();
    }

    private void deleteSuperseded(Connection connection) throws SQLException {
        String snapshot = access.schema() + ".snapshot";
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM " + snapshot + " old USING " + snapshot
                    + " newer WHERE old.persistence_id = newer.persistence_id"
                    + " AND old.sequence_number < newer.sequence_number");
        }
    }

    @Override
    public void close() {
        try (JournalLease held = right) {
            histories.close();
        }
    }
}
