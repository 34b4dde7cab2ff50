package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.AtomicWrite;
import akka.persistence.DeleteMessagesSuccess;
import akka.persistence.JournalProtocol;
import akka.persistence.Persistence;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.PersistenceQuery;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.postgres.ChainedWrite;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresDatabase;
import io.akkord.persistence.postgres.PostgresIndex;
import io.akkord.persistence.postgres.PostgresReadJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.JournalBackend;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.jdk.javaapi.CollectionConverters;

/** What entities and queries can rely on when their journal is in PostgreSQL. */
@Timeout(60)
class PostgresPluginsTest {

    private static final PostgresAccess JOURNAL = SharedServer.journal();
    private static final String SETTINGS = SharedServer.settings(JOURNAL) + CountingDriver.SETTING + """
            akka.actor.provider = local
            akka.persistence.journal.postgresql.circuit-breaker { max-failures = 1, reset-timeout = 1h }
            """;
    private static final ActorSystem SYSTEM =
            ActorSystem.create("plugins", ConfigLayers.forProfile(ConfigFactory.parseString(SETTINGS), "coordinator"));

    private final PostgresDatabase database = PostgresDatabase.of(SYSTEM);
    private final PostgresIndex index = new PostgresIndex(Adapter.toTyped(SYSTEM));

    /** Persists a record, deletes up to a number, and answers a text with the numbers that it has replayed. */
    private static final class Entity extends AbstractPersistentActor {
        private final String graph;

        private final List<Long> replayed = new ArrayList<>();
        private ActorRef asker;

        Entity(String graph) {
            this.graph = graph;
        }

        @Override
        public String persistenceId() {
            return GraphHistories.idOf(graph);
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder()
                    .match(JournalRecord.class, record -> replayed.add(lastSequenceNr()))
                    .build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, question -> sender().tell(replayed, self()))
                    .match(JournalRecord.class, record -> {
                        asker = sender();
                        persist(record, stored -> asker.tell(lastSequenceNr(), self()));
                    })
                    .match(Long.class, last -> {
                        asker = sender();
                        deleteMessages(last);
                    })
                    .match(DeleteMessagesSuccess.class, deleted -> asker.tell(deleted, self()))
                    .build();
        }

        @Override
        public void onPersistRejected(Throwable cause, Object event, long number) {
            asker.tell(cause, self());
        }
    }

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    @Test
    void aGraphThatIsExpectedToBeNewReadsNothing() {
        write("learns-of-the-index", 1).join();
        assertThat(beginOptimistically("brand-new")).isEqualTo(1L);
        assertThat(CountingDriver.statementsWith("brand-new")).hasSize(1);
        assertThat(highest("brand-new").join()).isEqualTo(1);
    }

    @Test
    void aCompactedHistoryRejectsAFirstEventAndTheCircuitBreakerStaysClosed() {
        write("compacted", 5).join();
        ask("compacted", 3L);
        assertThat(beginOptimistically("compacted")).isInstanceOf(HistoryChangedException.class);
        assertThat(ask("compacted", "replayed")).isEqualTo(numbers(4, 5));
    }

    @Test
    void aDeletionKeepsOnlyItsLastRowAndTheHighestNumber() throws Exception {
        write("deleted", 5).join();
        List.of(2L, 5L, 3L).forEach(last -> ask("deleted", last));
        assertThat(ask("deleted", "replayed")).isEqualTo(List.of());
        assertThat(highest("deleted").join()).isEqualTo(5);
        try (Connection connection = JOURNAL.connect("a test");
                ResultSet row = connection
                        .createStatement()
                        .executeQuery("SELECT string_agg(sequence_number || ' ' || deleted, ',') FROM "
                                + JOURNAL.schema() + ".event_journal WHERE persistence_id = 'graph|deleted'")) {
            row.next();
            assertThat(row.getString(1)).isEqualTo("5 true");
        }
    }

    @Test
    void replaysAndQueriesReadALongHistoryInPages() {
        write("long-history", 96).join();
        assertThat(ask("long-history", "replayed")).isEqualTo(numbers(1, 96));
        assertThat(CountingDriver.statementsWith("long-history"))
                .filteredOn(sql -> sql.startsWith("SELECT event_payload"))
                .hasSize(3);

        PostgresReadJournal queries = PersistenceQuery.get(SYSTEM)
                .getReadJournalFor(PostgresReadJournal.class, JournalBackend.POSTGRESQL.readJournal());
        assertThat(Results.await(queries.currentEventsByPersistenceId("graph|long-history", 33, Long.MAX_VALUE)
                        .runWith(Sink.<EventEnvelope>seq(), SYSTEM)))
                .allMatch(event -> event.timestamp() > 0)
                .extracting(EventEnvelope::sequenceNr)
                .isEqualTo(numbers(33, 96));
        assertThat(Results.await(queries.currentPersistenceIds().runWith(Sink.<String>seq(), SYSTEM)))
                .containsOnlyOnce("graph|long-history");
    }

    @Test
    void theHighestNumberWaitsForAWriteInProgress() throws Exception {
        CompletableFuture<Long> highest;
        try (Connection lock = blockWrites()) {
            write("slow", 3);
            highest = highest("slow");
            assertThat(highest("unrelated").join()).isZero();
            assertThat(highest).isNotDone();
        }
        assertThat(highest.join()).isEqualTo(3);
    }

    @Test
    void waitingWritesShareAStatementThatARejectionDoesNotAbort() throws Exception {
        write("gathered-20", 1).join();
        List<CompletableFuture<Void>> writes;
        try (Connection lock = blockWrites()) {
            writes = IntStream.range(0, 40)
                    .mapToObj(n -> write("gathered-" + n, n + 1))
                    .toList();
        }
        writes.forEach(write -> write.exceptionally(rejected -> null).join());

        assertThatThrownBy(writes.get(20)::join).hasCauseInstanceOf(HistoryChangedException.class);
        assertThat(CountingDriver.statementsWith("gathered-")).hasSizeLessThan(10);
        for (int n = 0; n < writes.size(); n++) {
            assertThat(highest("gathered-" + n).join()).isEqualTo(n == 20 ? 1 : n + 1);
        }
    }

    @Test
    void anOutdatedEntryDoesNotKeepOthersFromBeingStored() {
        List<GraphId> graphs = List.of(new GraphId("outdated"), new GraphId("current"));
        graphs.forEach(graph -> write(graph.value(), 2).join());
        CompletionStage<Void> outdated = index.rest(graphs.get(0), 1, new byte[] {1});
        Results.await(index.rest(graphs.get(1), 2, new byte[] {2}));

        assertThatThrownBy(outdated.toCompletableFuture()::join).hasCauseInstanceOf(HistoryChangedException.class);
        assertThat(Results.await(index.resting(graphs))).containsOnlyKeys(graphs.get(1));
    }

    private static Connection blockWrites() throws SQLException {
        Connection connection = JOURNAL.connect("a test");
        connection.setAutoCommit(false);
        connection.createStatement().execute("LOCK TABLE " + JOURNAL.schema() + ".event_journal IN SHARE MODE");
        return connection;
    }

    /** Writes a first event without a recovery, and returns its number or the cause of its rejection. */
    private static Object beginOptimistically(String graph) {
        PersistentRepr event = PersistentRepr.apply(
                records(graph, 1).get(0), 1, GraphHistories.idOf(graph), "", false, ActorRef.noSender(), "writer");
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        ActorRef entity = Adapter.toClassic(Adapter.spawnAnonymous(SYSTEM, Behaviors.receiveMessage(reply -> {
            if (reply instanceof JournalProtocol.WriteMessageSuccess written) {
                outcome.complete(written.persistent().sequenceNr());
            } else if (reply instanceof JournalProtocol.WriteMessageRejected rejected) {
                outcome.complete(rejected.cause());
            }
            return Behaviors.same();
        })));
        List<PersistentEnvelope> writes = List.of(AtomicWrite.apply(event));
        Persistence.get(SYSTEM)
                .journalFor("", ConfigFactory.empty())
                .tell(
                        new JournalProtocol.WriteMessages(
                                CollectionConverters.asScala(writes).toList(), entity, 1),
                        entity);
        return Results.await(outcome.orTimeout(1, TimeUnit.MINUTES));
    }

    private static Object ask(String graph, Object message) {

        ActorRef entity = SYSTEM.actorOf(Props.create(Entity.class, () -> new Entity(graph)));
        return Results.await(Patterns.ask(entity, message, Duration.ofMinutes(1)));
    }

    private CompletableFuture<Void> write(String graph, int events) {
        return database.append(new ChainedWrite(GraphHistories.idOf(graph), 1, "writer", records(graph, events)))
                .toCompletableFuture();
    }

    private CompletableFuture<Long> highest(String graph) {
        return database.highestSequenceNumber(GraphHistories.idOf(graph)).toCompletableFuture();
    }

    private static List<JournalRecord> records(String graph, int count) {
        Chain chain = new Chain(GraphHistories.idOf(graph), null);
        chain.endReplay(0);
        return numbers(1, count).stream()
                .map(n -> chain.append(GraphEventSchema.INSTANCE.encode(new GraphEvent.GraphSealed(n))))
                .toList();
    }

    private static List<Long> numbers(long from, long to) {
        return LongStream.rangeClosed(from, to).boxed().toList();
    }
}
