package io.akkord.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.AtomicWrite;
import akka.persistence.JournalProtocol;
import akka.persistence.Persistence;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.EventSeq;
import akka.persistence.journal.ReadEventAdapter;
import akka.persistence.journal.Tagged;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.ReadJournal;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import akka.serialization.SerializationExtension;
import akka.stream.javadsl.Sink;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.internal.ApiAccess;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.JournalBackend;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.store.Tombstone;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.jdk.javaapi.CollectionConverters;

class LevelDbJournalTest {

    private static final long PATIENCE_SECONDS = 60;

    @TempDir
    Path directory;

    /** Holds the thread that replays, in the middle of what it reads. */
    public static final class Holding implements ReadEventAdapter {

        static final CompletableFuture<Void> READING = new CompletableFuture<>();
        static final CountDownLatch MAY_GO_ON = new CountDownLatch(1);

        @Override
        public EventSeq fromJournal(Object event, String manifest) {
            READING.complete(null);
            try {
                MAY_GO_ON.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException("interrupted in a replay", e);
            }
            return EventSeq.single(event);
        }
    }

    /** Keeps what it is told, and reports how much that is once it has recovered. */
    private static final class Notes extends EventSourcedBehavior<String, String, Integer> {

        private final CompletableFuture<Integer> recovered;
        private final CompletableFuture<Void> written;

        Notes(CompletableFuture<Integer> recovered, CompletableFuture<Void> written) {
            super(PersistenceId.ofUniqueId("notes"));
            this.recovered = recovered;
            this.written = written;
        }

        @Override
        public Integer emptyState() {
            return 0;
        }

        @Override
        public CommandHandler<String, String, Integer> commandHandler() {
            return (count, note) -> Effect().persist(note).thenRun(() -> written.complete(null));
        }

        @Override
        public EventHandler<Integer, String> eventHandler() {
            return (count, note) -> count + 1;
        }

        @Override
        public SignalHandler<Integer> signalHandler() {
            return newSignalHandlerBuilder()
                    .onSignal(RecoveryCompleted.instance(), recovered::complete)
                    .build();
        }
    }

    /** An actor system whose root has the behavior, as soon as it has a journal. */
    private ActorSystem<String> start(Behavior<String> behavior, String adapters) {
        Config config = ConfigFactory.parseString("""
                akka.loglevel = OFF
                akka.stdout-loglevel = OFF
                akka.persistence.journal.plugin = akka.persistence.journal.leveldb
                akka.persistence.journal.leveldb {
                  dir = "%s"
                  %s
                }
                """.formatted(directory.resolve("journal"), adapters));
        Behavior<String> root = Behaviors.setup(context -> {
            LevelDbJournal.start(context.getSystem(), () -> {});
            return behavior;
        });
        return ActorSystem.create(root, "notes", config.withFallback(ConfigFactory.load()));
    }

    /** Stores a record as pruning does, for a graph without a history. */
    private static void keepName(GraphIndex index, StoredName name) {
        JournalEntry event = JournalEntry.of(1, new JournalRecord(new byte[] {1}), 0);
        List<Tombstone> graph =
                List.of(new Tombstone(ApiAccess.INSTANCE.graphIdOfKey(name.key()), event, Optional.of(name), false));
        assertThat(Results.await(index.giveUp(graph))).hasSize(1);
        Results.await(index.forget(graph));
    }

    private static void end(ActorSystem<?> system) throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aRecordIsStoredAsTheSameBytesThatAkkaWouldStore() throws Exception {
        ActorSystem<String> system = start(Behaviors.empty(), "");
        try {
            PersistentRepr event = PersistentRepr.apply(
                            new JournalRecord(new byte[] {1, 2}), 300, "graph|one", "", false, null, "writer")
                    .withTimestamp(17);

            assertThat(StoredMessages.bytes(event, 17).orElseThrow())
                    .isEqualTo(
                            SerializationExtension.get(system).serialize(event).get());
            assertThat(StoredMessages.bytes(event.withManifest("other"), 17)).isEmpty();
        } finally {
            end(system);
        }
    }

    @Test
    void graphsThatBeginTogetherShareOneSyncAndEachReadsItsOwnWrite() throws Exception {
        ActorSystem<String> system = start(Behaviors.empty(), "");
        try {
            LevelDbJournal.start(system, () -> {});
            LevelDbIndex.Work<Long> beginThree = (journal, keys) -> {
                for (String id : List.of("graph|a", "graph|b", "graph|c")) {
                    PersistentRepr event =
                            PersistentRepr.apply("note", journal.lastEvent(id) + 1, id, "", false, null, "writer");
                    journal.doAsyncWriteMessages(List.of(AtomicWrite.apply(event)));
                }
                return journal.lastEvent("graph|b");
            };
            long before = HistoryNumbers.SYNCS.sum();
            CompletableFuture<Long> last = new CompletableFuture<>();

            Persistence.get(system)
                    .journalFor("", ConfigFactory.empty())
                    .tell(new LevelDbIndex.Job<>(beginThree, last), null);

            assertThat(last.get(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(1);
            assertThat(HistoryNumbers.SYNCS.sum() - before).isEqualTo(1);
        } finally {
            end(system);
        }
    }

    @Test
    void queriesReadAcrossPagesWhatWasWrittenAndNotDeletedOrRejected() throws Exception {
        String asInTheProfile = "class = \"" + LevelDbJournal.class.getName() + "\"";
        ActorSystem<String> system = start(Behaviors.empty(), asInTheProfile);
        try {
            LevelDbIndex index = (LevelDbIndex) LevelDbJournal.start(system, () -> {});
            Results.await(index.run((journal, keys) -> {
                for (int number = 1; number <= 200; number++) {
                    Object note = number == 9 ? new Object() : new Tagged("note", Set.of("tag"));
                    journal.doAsyncWriteMessages(List.of(
                            AtomicWrite.apply(PersistentRepr.apply(note, number, "notes", "", false, null, "writer"))));
                }
                return journal.doAsyncDeleteMessagesTo("notes", 7);
            }));
            LevelDbReadJournal queries = PersistenceQuery.get(system)
                    .getReadJournalFor(LevelDbReadJournal.class, JournalBackend.LEVELDB.readJournal());

            List<EventEnvelope> events = Results.await(
                    queries.currentEventsByPersistenceId("notes", 0, 190).runWith(Sink.seq(), system));

            assertThat(events).hasSize(182).allMatch(each -> each.event().equals("note") && each.timestamp() > 0);
            assertThat(events)
                    .extracting(EventEnvelope::sequenceNr)
                    .startsWith(8L, 10L)
                    .endsWith(190L);
            assertThat(Results.await(queries.currentPersistenceIds().runWith(Sink.seq(), system)))
                    .containsExactly("notes");
            // It would answer a query by tag with nothing.
            assertThatThrownBy(() -> PersistenceQuery.get(system)
                            .getReadJournalFor(ReadJournal.class, "akka.persistence.query.journal.leveldb"))
                    .hasStackTraceContaining("is not a LeveldbJournal");
        } finally {
            end(system);
        }
    }

    private static JournalProtocol.WriteMessages firstWrite(String history, byte content, ActorRef entity) {
        PersistentEnvelope write = AtomicWrite.apply(
                PersistentRepr.apply(new JournalRecord(new byte[] {content}), 1, history, "", false, null, "writer"));
        return new JournalProtocol.WriteMessages(
                CollectionConverters.asScala(List.of(write)).toList(), entity, 1);
    }

    @Test
    void aHistoryThatWasTakenForNewCannotOverwriteOneThatIsBeingSynced() throws Exception {
        CompletableFuture<Integer> started = new CompletableFuture<>();
        ActorSystem<String> system = start(new Notes(started, new CompletableFuture<>()), "");
        CompletableFuture<Void> synced = new CompletableFuture<>();
        try {
            started.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            CountDownLatch syncing = new CountDownLatch(1);
            LevelDbJournal.start(system, () -> {
                syncing.countDown();
                synced.join();
            });
            BlockingQueue<Object> replies = new LinkedBlockingQueue<>();
            Behavior<Object> collecting = Behaviors.receiveMessage(reply -> {
                if (!reply.equals(JournalProtocol.WriteMessagesSuccessful$.MODULE$)) {
                    replies.add(reply);
                }
                return Behaviors.same();
            });
            ActorRef entity = Adapter.toClassic(system.systemActorOf(collecting, "entity", Props.empty()));
            ActorRef journal = Persistence.get(system).journalFor("", ConfigFactory.empty());

            journal.tell(firstWrite("new", (byte) 1, entity), entity);
            assertThat(syncing.await(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();

            journal.tell(firstWrite("new", (byte) 2, entity), entity);
            synced.complete(null);

            assertThat(replies.poll(PATIENCE_SECONDS, TimeUnit.SECONDS))
                    .isInstanceOf(JournalProtocol.WriteMessageSuccess.class);
            assertThat(replies.poll(PATIENCE_SECONDS, TimeUnit.SECONDS))
                    .isInstanceOf(JournalProtocol.WriteMessageRejected.class);
        } finally {
            synced.complete(null);
            end(system);
        }
    }

    @Test
    void theLastEventFollowsATombstoneAndTheReuseOfItsNumber() throws Exception {
        ActorSystem<String> system = start(Behaviors.empty(), "");
        try {
            GraphIndex index = LevelDbJournal.start(system, () -> {});
            ActorRef journal = Persistence.get(system).journalFor("", ConfigFactory.empty());
            ActorRef nobody = Adapter.toClassic(system.ignoreRef());
            for (GraphId graph : List.of(new GraphId("first"), new GraphId("second"), new GraphId("first"))) {
                JournalEntry event = JournalEntry.of(2, new JournalRecord(new byte[] {1}), 0);
                List<Tombstone> pruned = List.of(new Tombstone(graph, event, Optional.empty(), false));

                journal.tell(firstWrite(GraphHistories.idOf(graph), (byte) 1, nobody), nobody);
                assertThat(Results.await(index.events(graph, 1, 1)).lastEvent()).isEqualTo(1);
                Results.await(index.giveUp(pruned));
                assertThat(Results.await(index.events(graph, 1, 1)).lastEvent()).isEqualTo(2);
                Results.await(index.deleteEvents(pruned));
                Results.await(index.forget(pruned));
                assertThat(Results.await(index.events(graph, 1, 1)).lastEvent()).isZero();
            }
        } finally {
            end(system);
        }
    }

    @Test
    void namesExpireByTheEndsOfTheirGraphs() throws Exception {
        ActorSystem<String> system = start(Behaviors.empty(), "");
        try {
            GraphIndex index = LevelDbJournal.start(system, () -> {});
            keepName(index, new StoredName("earlier", 4, new byte[0]));
            keepName(index, new StoredName("again", 4, new byte[0]));
            keepName(index, new StoredName("again", 5, new byte[0]));
            Results.await(index.expireNames(5, 10));

            assertThat(Results.await(index.names("", 10)))
                    .extracting(StoredName::key)
                    .containsExactly("again");
            assertThat(Results.await(index.names("again", 10))).isEmpty();
        } finally {
            end(system);
        }
    }

    @Test
    void theDatabaseStaysOpenForWhoeverStillReadsItWhenTheActorSystemEnds() throws Exception {
        CompletableFuture<Void> written = new CompletableFuture<>();
        ActorSystem<String> first = start(new Notes(new CompletableFuture<>(), written), "");
        first.tell("one");
        written.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        end(first);

        CompletableFuture<Integer> held = new CompletableFuture<>();
        ActorSystem<String> second =
                start(new Notes(held, new CompletableFuture<>()), """
                event-adapters.holding = "%s"
                event-adapter-bindings."java.lang.String" = holding
                """.formatted(Holding.class.getName()));
        Holding.READING.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        second.terminate();
        CompletableFuture<?> ended = second.getWhenTerminated().toCompletableFuture();
        assertThatThrownBy(() -> ended.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        Holding.MAY_GO_ON.countDown();
        ended.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertThat(held).isNotDone();

        CompletableFuture<Integer> recovered = new CompletableFuture<>();
        ActorSystem<String> third = start(new Notes(recovered, new CompletableFuture<>()), "");
        assertThat(recovered.get(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(1);
        end(third);
    }
}
