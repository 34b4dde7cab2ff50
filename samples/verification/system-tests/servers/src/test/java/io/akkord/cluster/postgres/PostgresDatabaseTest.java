package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.migration.PostgresMigration;
import io.akkord.persistence.postgres.ChainedWrite;
import io.akkord.persistence.postgres.LostEndException;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresDatabase;
import io.akkord.persistence.postgres.PostgresIndex;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.IndexChanges;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.store.Tombstone;
import io.akkord.persistence.timeline.TimelineTable;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the plugin writes to a database that may have lost its end, or that others have written to. */
class PostgresDatabaseTest {

    private static final int GRAPHS = 40;
    private static final int CONNECTIONS = 8;
    private static final GraphEvent SUBMITTED = new GraphEvent.GraphSubmitted(1, 0, GraphOptions.DEFAULT, false, 1, 7);
    private static final GraphEvent FAILED = new GraphEvent.GraphCompleted(GraphStatus.State.FAILED, "", 5);
    private static final GraphEvent RESUMED = new GraphEvent.GraphResumed("ada", 6);

    private final PostgresAccess journal = SharedServer.journal();
    private ActorSystem<Void> system;
    private PostgresDatabase database;

    /** The writer of one history, as an entity is in one of its lives. */
    private record Life(PostgresDatabase database, String id, String writer, Chain chain) {

        /** The next life, which has replayed all. */
        Life next() {
            return new Life(database, id, writer + "'", following(id, chain.head()));
        }

        CompletableFuture<Void> write(long what) {
            return write(new GraphEvent.GraphSealed(what));
        }

        /** What would give up the history as this life knows it. */
        Tombstone tombstone(Optional<Long> nameEndedMillis) {
            long number = chain.head().number() + 1;
            JournalRecord event = following(id, chain.head())
                    .append(GraphEventSchema.INSTANCE.encode(new GraphEvent.GraphPruned(number, 1, 9)));
            GraphId graph = GraphHistories.graphOf(id);
            return new Tombstone(
                    graph,
                    JournalEntry.of(number, event, 9),
                    nameEndedMillis.map(millis -> new StoredName(graph.key(), millis, new byte[] {1})),
                    false);
        }

        CompletableFuture<Void> write(GraphEvent event) {
            JournalRecord record = chain.append(GraphEventSchema.INSTANCE.encode(event));
            return database.append(new ChainedWrite(id, chain.head().number(), writer, List.of(record)))
                    .toCompletableFuture();
        }
    }

    private static Chain following(String id, ChainPosition end) {
        Chain chain = new Chain(id, null);
        chain.startAt(end);
        chain.endReplay(end.number());
        return chain;
    }

    private Life begin(String id) {
        return new Life(database, id, "first", following(id, ChainPosition.origin(id)));
    }

    @BeforeEach
    void start() {
        Config config = ConfigFactory.parseString("akka.actor.provider = local")
                .withFallback(ConfigLayers.forProfile(
                        ConfigFactory.parseString(SharedServer.settings(journal)), "coordinator"))
                .resolve();
        system = ActorSystem.create(Behaviors.empty(), "database", config);
        database = PostgresDatabase.of(system);
    }

    @AfterEach
    void stop() {
        system.terminate();
    }

    @Test
    void aWriteInAnotherTimelineFailsAsAnOutageAndAppendsNothing() throws SQLException {
        Life intact = begin("graph|intact");
        intact.write(SUBMITTED).join();
        Life replayed = intact.next();
        for (Life life : List.of(intact, intact.next(), begin("graph|new"))) {
            long end = Results.await(database.storedEnd(life.id()));
            endTimeline();
            assertThatThrownBy(life.write(1)::join).matches(PostgresProblems::isOutage);
            assertThat(Results.await(database.storedEnd(life.id()))).isEqualTo(end);
        }
        replayed.write(1).join();
    }

    @Test
    void aWriterOfAnEarlierTimelineStaysFencedAfterItsProcessHasSeenTheNewOne() throws SQLException {
        Life late = begin("graph|late");
        Results.await(database.storedEnd(late.id()));
        database.timeline().bind(late.id(), database.timeline().changes());
        late.write(SUBMITTED).join();
        endTimeline();
        Results.await(database.storedEnd(late.id()));

        assertThatThrownBy(late.write(1)::join).matches(PostgresProblems::isOutage);
        begin("graph|other").write(SUBMITTED).join();
    }

    private void endTimeline() throws SQLException {
        try (Connection connection = journal.connect("a test")) {
            new TimelineTable(journal.schema()).end(connection);
        }
    }

    @Test
    void nobodyFailsBecauseOfAnother() {
        List<Life> lives =
                IntStream.range(0, GRAPHS).mapToObj(n -> begin("graph|" + n)).toList();
        lives.forEach(life -> life.write(1).join());
        lives.get(7).next().write(2).join();

        List<CompletableFuture<Void>> writes =
                lives.stream().map(life -> life.write(3)).toList();

        CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new))
                .exceptionally(refused -> null)
                .join();
        assertThat(IntStream.range(0, GRAPHS).filter(n -> writes.get(n).isCompletedExceptionally()))
                .containsExactly(7);
    }

    @Test
    void theIndexTellsWhichGraphsAnyWriterHasChanged() {
        PostgresIndex index = new PostgresIndex(system);
        Life one = begin("graph|one");
        one.write(SUBMITTED).join();
        begin("graph|two").write(SUBMITTED).join();
        assertThat(Results.await(index.changes(true)).kept()).containsExactlyInAnyOrder("one", "two");

        one.write(1).join();
        assertThat(Results.await(index.changes(false))).isEqualTo(new IndexChanges(false, List.of("one"), List.of()));

        one.write(FAILED).join();
        Results.await(index.giveUp(List.of(one.tombstone(Optional.empty()))));
        assertThat(Results.await(index.changes(false))).isEqualTo(new IndexChanges(false, List.of(), List.of("one")));
    }

    @Test
    void nothingIsAppendedBehindALostEnd() throws Exception {
        Life life = begin("graph|one");
        life.write(1).join();
        life.write(2).join();
        change("DELETE FROM %s.event_journal WHERE sequence_number > 1");

        assertLost(life, 3);
    }

    @Test
    void nothingIsAppendedToAnotherHistory() throws Exception {
        Life life = begin("graph|one");
        life.write(1).join();
        Life other = life.next();
        life.write(2).join();
        change("DELETE FROM %s.event_journal WHERE sequence_number > 1");
        other.write(5).join();

        assertLost(life, 3);
        other.write(6).join();
    }

    /** As when a pooler leads to a server that was the primary until a moment ago. */
    @Test
    void connectionsToAServerThatTakesNoWritesAreGivenUp() throws Exception {
        Life life = begin("graph|one");
        List<Connection> all = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            all.add(database.pool().connection());
        }
        for (Connection each : all) {
            try (each;
                    Statement statement = each.createStatement()) {
                statement.execute("SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY");
            }
        }

        assertThatThrownBy(() -> life.write(1).join()).hasMessageContaining("read-only transaction");
        begin("graph|one").write(1).join();
    }

    private static void assertLost(Life life, long what) {
        assertThatThrownBy(() -> life.write(what).join())
                .hasCauseInstanceOf(LostEndException.class)
                .hasMessageContaining("event 2 of graph|one was committed");
    }

    private void change(String sql) throws SQLException {
        try (Connection connection = journal.connect("a test");
                Statement statement = connection.createStatement()) {
            statement.execute(sql.formatted(journal.schema()));
        }
    }

    @Test
    void theIndexCountsOnlyWhileTheHistoryEndsWhereItSays() {
        GraphId id = new GraphId("order:7");
        GraphIndex index = new PostgresIndex(system);
        Life life = begin(GraphHistories.idOf(id));
        life.write(1).join();
        Results.await(index.rest(id, 1, new byte[] {1}));
        assertThat(Results.await(index.resting(List.of(id, new GraphId("other")))))
                .containsOnlyKeys(id);

        life.write(2).join();
        assertThat(Results.await(index.resting(List.of(id)))).isEmpty();

        Results.await(index.rest(id, 2, new byte[] {2}));
        assertThat(Results.await(index.resting(List.of(id))).get(id)).containsExactly(2);
        Results.await(index.erased(id, 2, true));
        assertThat(Results.await(index.resting(List.of(id)))).isEmpty();
    }

    @Test
    void namesExpireByTheEndsOfTheirGraphs() {
        GraphIndex index = new PostgresIndex(system);
        prune(index, failed("earlier").tombstone(Optional.of(4L)));
        prune(index, failed("again").tombstone(Optional.of(5L)));

        assertThat(Results.await(index.expireNames(5, 10))).isEqualTo(1);
        assertThat(Results.await(index.names("", 10)))
                .extracting(StoredName::key)
                .containsExactly("again");
    }

    @Test
    void anOldTombstoneExpiresUnlessAnotherGraphHasContinuedItsHistory() throws Exception {
        GraphIndex index = new PostgresIndex(system);
        List<Life> readers = new ArrayList<>();
        for (String graph : List.of("old", "continued")) {
            Tombstone last = failed(graph).tombstone(Optional.empty());
            prune(index, new Tombstone(last.graph(), last.event(), last.name(), true));
            readers.add(new Life(
                    database,
                    last.history(),
                    "next",
                    following(last.history(), last.event().record().place())));
        }
        readers.get(1).write(SUBMITTED).join();
        begin("graph|begun").write(SUBMITTED).join();
        change("UPDATE %s.event_journal SET write_timestamp = 9");

        Results.await(index.expireTombstones(9));
        assertThat(lastEvent(index, "old")).isEqualTo(3);
        Results.await(index.expireTombstones(10));

        assertThat(List.of("old", "continued", "begun"))
                .map(graph -> lastEvent(index, graph))
                .containsExactly(0L, 4L, 1L);
        assertThatThrownBy(() -> readers.get(0).write(SUBMITTED).join()).hasCauseInstanceOf(LostEndException.class);
    }

    private Life failed(String graph) {
        Life life = begin(GraphHistories.idOf(graph));
        life.write(SUBMITTED).join();
        life.write(FAILED).join();
        return life;
    }

    private static void prune(GraphIndex index, Tombstone graph) {
        assertThat(Results.await(index.giveUp(List.of(graph)))).containsExactly(graph.graph());
        Results.await(index.deleteEvents(List.of(graph)));
        Results.await(index.forget(List.of(graph)));
    }

    private static Map<String, IndexedState> states(GraphIndex index) {
        return Results.await(index.states("", 100)).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static long lastEvent(GraphIndex index, String graph) {
        return Results.await(index.events(new GraphId(graph), 1, 1)).lastEvent();
    }

    @Test
    void aStateIsWrittenWithItsEventOrNotAtAll() {
        GraphIndex index = new PostgresIndex(system);
        Life life = failed("one");
        assertThat(states(index)).containsOnly(Map.entry("one", new IndexedState("FAILED", 5)));
        Life cutOff = life.next();
        life.write(RESUMED).join();
        assertThat(states(index)).containsOnly(Map.entry("one", IndexedState.OPEN));
        assertThatThrownBy(() -> cutOff.write(FAILED).join()).hasMessageContaining("duplicate key");
        assertThat(states(index)).containsOnly(Map.entry("one", IndexedState.OPEN));
    }

    @Test
    void aGraphThatWasResumedIsLeftOutOfItsBatch() {
        GraphIndex index = new PostgresIndex(system);
        Life resumed = failed("resumed");
        List<Tombstone> batch =
                List.of(resumed.tombstone(Optional.of(5L)), failed("other").tombstone(Optional.of(5L)));
        resumed.write(RESUMED).join();

        assertThat(Results.await(index.giveUp(batch))).containsExactly(new GraphId("other"));
        Results.await(index.deleteEvents(batch));
        Results.await(index.forget(batch));

        assertThat(states(index)).containsOnly(Map.entry("resumed", IndexedState.OPEN));
        assertThat(Results.await(index.events(new GraphId("resumed"), 1, 10)).events())
                .hasSize(3);
        assertThat(Results.await(index.events(new GraphId("resumed"), 1, 10, 1)).events())
                .isEmpty();
        assertThat(lastEvent(index, "other")).isZero();
        assertThat(Results.await(index.names("", 10)))
                .extracting(StoredName::key)
                .containsExactly("other");
    }

    @Test
    void aCoordinatorThatWasCutOffNeitherResumesNorBeginsAPrunedGraph() {
        GraphIndex index = new PostgresIndex(system);
        Life life = failed("nation");
        Life before = life.next();
        Life after = life.next();
        List<Tombstone> graph = List.of(life.tombstone(Optional.of(5L)));
        Results.await(index.giveUp(graph));
        assertThatThrownBy(() -> before.write(RESUMED).join()).hasMessageContaining("duplicate key");
        Results.await(index.deleteEvents(graph));
        Results.await(index.forget(graph));

        assertThatThrownBy(() -> after.write(RESUMED).join()).hasCauseInstanceOf(LostEndException.class);
        assertThatThrownBy(() -> begin("graph|nation").write(1).join())
                .hasCauseInstanceOf(HistoryChangedException.class);
        assertThat(lastEvent(index, "nation")).isZero();
        begin("coordination").write(1).join();
    }

    @Test
    void aPrunerThatWasCutOffLeavesTheNextGraphOfTheNameAlone() {
        GraphIndex index = new PostgresIndex(system);
        Tombstone first = failed("again").tombstone(Optional.empty());
        prune(index, first);
        Life second = begin("graph|again");
        second.write(1).join();
        second.write(FAILED).join();
        assertThat(Results.await(index.giveUp(List.of(first)))).isEmpty();
        second.write(RESUMED).join();

        Results.await(index.deleteEvents(List.of(first)));
        Results.await(index.forget(List.of(first)));

        assertThat(Results.await(index.events(new GraphId("again"), 1, 10)).events())
                .hasSize(3);
        assertThat(states(index)).containsKey("again");
    }

    @Test
    void aTombstoneStaysIfAGraphBeginsBehindItWhileItIsBeingDeleted() throws Exception {
        GraphIndex index = new PostgresIndex(system);
        Tombstone tombstone = failed("again").tombstone(Optional.empty());
        Results.await(index.giveUp(List.of(tombstone)));
        Results.await(index.deleteEvents(List.of(tombstone)));
        Life next = new Life(
                database,
                "graph|again",
                "next",
                following("graph|again", tombstone.event().record().place()));

        try (Connection blocker = journal.connect("a test");
                Statement statement = blocker.createStatement()) {
            // The writer stops at the state, when it has appended its event and not committed it.
            blocker.setAutoCommit(false);
            statement.execute("SELECT FROM " + journal.schema() + ".graph_state FOR UPDATE");
            CompletableFuture<Void> written = next.write(SUBMITTED);
            awaitBlocked(statement, 1);
            CompletionStage<Void> forgotten = index.forget(List.of(tombstone));
            awaitBlocked(statement, 2);
            blocker.commit();
            written.join();
            Results.await(forgotten);
        }

        assertThat(Results.await(index.events(new GraphId("again"), 1, 10)).events())
                .hasSize(2);
        assertThat(states(index)).containsOnly(Map.entry("again", IndexedState.OPEN));
    }

    private static void awaitBlocked(Statement statement, int sessions) throws SQLException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        int blocked = 0;
        while (blocked < sessions) {
            assertThat(System.nanoTime() - deadline).isNegative();
            try (ResultSet row = statement.executeQuery("SELECT count(*) FROM pg_locks WHERE NOT granted")) {
                row.next();
                blocked = row.getInt(1);
            }
        }
    }

    @Test
    void theMigrationDerivesTheIndexFromTheHistories() throws Exception {
        GraphIndex index = new PostgresIndex(system);
        failed("ended");
        Life later = failed("later");
        failed("half-deleted").write(new GraphEvent.GraphPruned(3, 1, 9)).join();
        failed("deleted").write(new GraphEvent.GraphPruned(3, 1, 9)).join();
        change(
                "UPDATE %s.event_journal SET deleted = TRUE WHERE persistence_id = 'graph|deleted' AND sequence_number < 3");
        change("DELETE FROM %s.event_journal WHERE persistence_id = 'graph|deleted' AND sequence_number = 1");
        assertThatThrownBy(() -> failed("deleted")).hasCauseInstanceOf(HistoryChangedException.class);
        later.write(RESUMED).join();
        change("DELETE FROM %1$s.graph_state; UPDATE %1$s.journal_schema SET version = 3");
        change("INSERT INTO %s.graph_state VALUES ('ended', 'OPEN', 0), ('deleted', 'OPEN', 0), ('gone', 'OPEN', 0)");

        PostgresMigration.run(journal);
        assertThat(states(index))
                .containsOnly(
                        Map.entry("ended", new IndexedState("FAILED", 5)),
                        Map.entry("later", IndexedState.OPEN),
                        Map.entry("half-deleted", IndexedState.DELETED));
    }

    private static void assertChanges(GraphIndex index, List<String> kept, List<String> gone) {
        IndexChanges changes = Results.await(index.changes(false));
        assertThat(changes.isComplete()).isFalse();
        assertThat(changes.kept()).containsExactlyInAnyOrderElementsOf(kept);
        assertThat(changes.gone()).containsExactlyInAnyOrderElementsOf(gone);
    }

    @Test
    void eachCoordinatorLearnsOnceOfEventsDeletionsAndNamesThatAreUsedAgain() {
        List<GraphIndex> both = List.of(new PostgresIndex(system), new PostgresIndex(system));
        failed("unchanged");
        Life written = failed("written");
        Life deleted = failed("deleted");
        Life again = failed("again");
        both.forEach(
                index -> assertThat(Results.await(index.changes(true)).kept()).hasSize(4));

        written.write(1).join();
        prune(both.get(0), deleted.tombstone(Optional.empty()));
        prune(both.get(0), again.tombstone(Optional.empty()));
        failed("again");
        failed("new");

        for (GraphIndex index : both) {
            assertChanges(index, List.of("written", "again", "new"), List.of("deleted"));
            assertChanges(index, List.of(), List.of());
        }
    }

    @Test
    void anEventIsFoundThatIsCommittedAfterLaterOnes() throws Exception {
        GraphIndex index = new PostgresIndex(system);
        failed("slow");
        Life fast = failed("fast");
        Results.await(index.changes(true));
        try (Connection slow = journal.connect("a test");
                Statement statement = slow.createStatement()) {
            slow.setAutoCommit(false);
            statement.execute(
                    "INSERT INTO " + journal.schema() + ".event_journal (persistence_id, sequence_number, writer,"
                            + " event_ser_id, event_ser_manifest, event_payload) VALUES ('graph|slow', 3, '', 0, '', '')");
            for (int event = 0; event < 3; event++) {
                fast.write(event).join();
                assertChanges(index, List.of("fast"), List.of());
            }
            slow.commit();
        }
        assertChanges(index, List.of("slow"), List.of());
    }

    @Test
    void theHistoriesOfUnchangedGraphsAreNotReadUntilTheyAreForgotten() throws Exception {
        GraphIndex index = new PostgresIndex(system);
        failed("resting");
        Life busy = failed("busy");
        Results.await(index.changes(true));
        // Only somebody who looks at the history again can notice this.
        change("UPDATE %s.event_journal SET ordering = -ordering WHERE persistence_id = 'graph|resting'");
        busy.write(1).join();
        assertChanges(index, List.of("busy"), List.of());

        index.forgetChanges();
        assertThat(Results.await(index.changes(false)).kept()).containsExactlyInAnyOrder("resting", "busy");
    }
}
