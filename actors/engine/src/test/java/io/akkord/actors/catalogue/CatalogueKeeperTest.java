package io.akkord.actors.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.persistence.testkit.PersistenceTestKitPlugin;
import akka.persistence.testkit.ProcessingSuccess;
import akka.persistence.testkit.ReadEvents;
import akka.persistence.testkit.javadsl.PersistenceTestKit;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.EmptyIndex;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.TestNode;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.protocol.RemoteMessages;
import io.akkord.actors.protocol.Understanding;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.core.access.Quota;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.core.catalogue.CatalogueState;
import io.akkord.core.coordination.Ask;
import io.akkord.core.coordination.Request;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.quota.Usage;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.JournalBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The catalogue over a journal that fails when the test wants it to. */
class CatalogueKeeperTest {

    private static final String ID = "catalogue";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private record Stranger() implements CatalogueCommand.Local {}

    @TempDir
    Path directory;

    private static ActorTestKit kit;
    private static PersistenceTestKit journal;

    private final EmptyIndex index = new EmptyIndex();
    private TestProbe<CatalogueReply> client;
    private ActorRef<CatalogueCommand> catalogue;

    @BeforeAll
    static void start() {
        kit = ActorTestKit.create(
                "catalogue",
                ConfigFactory.parseString("akka.actor.provider = local")
                        .withFallback(PersistenceTestKitPlugin.config())
                        .withFallback(ConfigFactory.load()));
        journal = PersistenceTestKit.create(kit.system());
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void startCatalogue() {
        journal.clearAll();
        client = kit.createTestProbe();
        catalogue = kit.spawn(CatalogueKeeper.create(
                TestNode.storage(directory), settings(), new ClusterLoad(), AbandonedGraphs.thatGoOn(), index));
    }

    private NodeSettings.Coordinator settings() {
        return TestSettings.in(directory).get().coordinator();
    }

    private Path marks() {
        return HighWaterMark.directoryBeside(TestNode.storage(directory).journal());
    }

    private void restart() {
        kit.stop(catalogue, PATIENCE);
        catalogue = kit.spawn(CatalogueKeeper.create(
                TestNode.storage(directory), settings(), new ClusterLoad(), AbandonedGraphs.thatGoOn(), index));
    }

    private CatalogueReply enter(String graph) {
        catalogue.tell(new CatalogueCommand.EnterGraph(graph, ActorRecipient.of(client.ref())));
        return client.receiveMessage(PATIENCE);
    }

    private void indexEndedAndOpen() {
        index.put("a", new IndexedState("COMPLETED", 1));
        index.put("b", IndexedState.OPEN);
    }

    private CatalogueReply list() {
        catalogue.tell(new CatalogueCommand.ListGraphs(ActorRecipient.of(client.ref())));
        return client.receiveMessage(PATIENCE);
    }

    @Test
    void graphsAreOpenUntilTheyLeaveAndAfterARestartToo() {
        assertThat(enter("a")).isEqualTo(new CatalogueReply.Entered("a"));
        assertThat(enter("b")).isEqualTo(new CatalogueReply.Entered("b"));
        assertThat(enter("a")).isEqualTo(new CatalogueReply.Entered("a"));
        catalogue.tell(new CatalogueCommand.LeaveGraph("a", "COMPLETED", 1, ActorRecipient.of(client.ref())));
        catalogue.tell(new CatalogueCommand.LeaveGraph("a", "COMPLETED", 1, ActorRecipient.of(client.ref())));
        assertThat(list()).isEqualTo(new CatalogueReply.Listing(List.of("b"), List.of("a")));
        indexEndedAndOpen();
        restart();
        assertThat(list()).isEqualTo(new CatalogueReply.Listing(List.of("b"), List.of("a")));
    }

    @Test
    void theHistoryDoesNotGrowWithTheGraphs() {
        enter("stays");
        list();
        int before = journal.persistedInStorage(ID).size();
        for (int i = 0; i < 1500; i++) {
            catalogue.tell(new CatalogueCommand.EnterGraph(
                    "g" + i, ActorRecipient.of(kit.system().ignoreRef())));
            catalogue.tell(new CatalogueCommand.LeaveGraph("g" + i, "COMPLETED", 1, ActorRecipient.of(client.ref())));
        }
        assertThat(((CatalogueReply.Listing) list()).open()).containsExactly("stays");
        assertThat(journal.persistedInStorage(ID)).hasSize(before);
    }

    @Test
    void theCatalogueComesBackAfterAFailedWrite() {
        list();
        kit.stop(catalogue, PATIENCE);
        journal.clearAll();
        journal.failNextPersisted(ID);
        indexEndedAndOpen();
        catalogue = inADatabase();

        assertThat(firstAnswer()).isEqualTo(new CatalogueReply.Listing(List.of("b"), List.of("a")));
        assertThat(journal.persistedInStorage(ID)).isNotEmpty();
    }

    @Test
    void anUnreadableJournalIsSaidAndReadAgain() {
        enter("a");
        kit.stop(catalogue, PATIENCE);
        journal.failNextRead(ID, new IllegalStateException("the disk is on fire"));
        catalogue = kit.spawn(CatalogueKeeper.create(
                TestNode.storage(directory), settings(), new ClusterLoad(), AbandonedGraphs.thatGoOn(), index));
        CatalogueReply reply = client.awaitAssert(PATIENCE, Duration.ofMillis(10), () -> {
            catalogue.tell(new CatalogueCommand.ListGraphs(ActorRecipient.of(client.ref())));
            return client.expectMessageClass(CatalogueReply.Unusable.class, Duration.ofMillis(50));
        });
        assertThat(((CatalogueReply.Unusable) reply).message()).contains("catalogue");
        client.awaitAssert(PATIENCE, Duration.ofMillis(100), () -> {
            catalogue.tell(new CatalogueCommand.ListGraphs(ActorRecipient.of(client.ref())));
            return client.fishForMessage(
                    Duration.ofMillis(500),
                    each -> each instanceof CatalogueReply.Listing
                            ? FishingOutcomes.complete()
                            : FishingOutcomes.continueAndIgnore());
        });
    }

    @Test
    void aDamagedCatalogueTakesNothingAndSaysWhere() throws IOException {
        list();
        kit.stop(catalogue, PATIENCE);
        int events = journal.persistedInStorage(ID).size();
        HighWaterMark.delete(marks(), ID);
        catalogue = kit.spawn(CatalogueKeeper.create(
                TestNode.storage(directory), settings(), new ClusterLoad(), AbandonedGraphs.thatGoOn(), index));
        assertThat(List.of(enter("c"), list()))
                .allSatisfy(reply -> assertThat(((CatalogueReply.Unusable) reply).message())
                        .contains("damaged at event " + (events + 1))
                        .contains("repair"));
        catalogue.tell(new CatalogueCommand.LeaveGraph("a", "COMPLETED", 1, ActorRecipient.of(client.ref())));
        assertThat(list()).isInstanceOf(CatalogueReply.Unusable.class);
        assertThat(journal.persistedInStorage(ID)).hasSize(events);
        assertThat(HighWaterMark.ids(marks())).isEmpty();
    }

    private static List<Object> records(List<CatalogueEvent> events, Chain chain) {
        return events.stream()
                .<Object>map(event -> chain.append(CatalogueEventSchema.INSTANCE.encode(event)))
                .toList();
    }

    /** A catalogue that was said again, with its first event and without those between: deleting them has just begun. */
    private static List<Object> withGap() {
        Chain chain = new Chain(ID, null);
        chain.endReplay(0);
        CatalogueState state = new CatalogueState();
        List<CatalogueEvent> events = List.of(
                new CatalogueEvent.GraphOpened("a", 1),
                new CatalogueEvent.GraphOpened("b", 2),
                new CatalogueEvent.GraphClosed("a", "COMPLETED", 3));
        events.forEach(state::apply);
        List<Object> first = records(events, chain).subList(0, 1);
        return Stream.concat(first.stream(), records(List.copyOf(state.restated(10)), chain).stream())
                .toList();
    }

    private ActorRef<CatalogueCommand> inADatabase() {
        NodeSettings.Storage here = TestNode.storage(directory);
        return kit.spawn(CatalogueKeeper.create(
                new NodeSettings.Storage(
                        JournalBackend.POSTGRESQL,
                        here.journal(),
                        here.snapshots(),
                        here.checkpoints(),
                        here.spill(),
                        here.executing(),
                        here.limits(),
                        here.bytesPerSecond()),
                settings(),
                new ClusterLoad(),
                AbandonedGraphs.thatGoOn(),
                index));
    }

    private CatalogueReply firstAnswer() {
        return client.awaitAssert(PATIENCE, Duration.ofMillis(100), () -> {
            catalogue.tell(new CatalogueCommand.ListGraphs(ActorRecipient.of(client.ref())));
            return client.receiveMessage(Duration.ofMillis(500));
        });
    }

    @Test
    void eventsThatAreDeletedWhileADatabaseIsReadAreNoDamage() {
        list();
        kit.stop(catalogue, PATIENCE);
        journal.clearAll();
        List<Object> stored = withGap();
        journal.persistForRecovery(ID, stored);
        journal.withPolicy((id, operation) -> {
            if (operation instanceof ReadEvents) {
                journal.resetPolicy();
                journal.clearByPersistenceId(ID);
                journal.persistForRecovery(ID, stored.subList(1, stored.size()));
            }
            return ProcessingSuccess.getInstance();
        });
        indexEndedAndOpen();
        catalogue = inADatabase();

        assertThat(firstAnswer()).isEqualTo(new CatalogueReply.Listing(List.of("b"), List.of("a")));
    }

    @Test
    void aGapThatTheNextReplayFindsTooIsDamage() {
        list();
        kit.stop(catalogue, PATIENCE);
        journal.clearAll();
        journal.persistForRecovery(ID, withGap());
        catalogue = inADatabase();

        assertThat(firstAnswer())
                .isInstanceOfSatisfying(
                        CatalogueReply.Unusable.class,
                        reply -> assertThat(reply.message()).contains("damaged at event 2"));
    }

    @Test
    void theCoordinationBeginsWhenItIsAskedAndKeepsItsHistoryShort() {
        TestProbe<ClientReply> asker = kit.createTestProbe();
        enter("a");
        assertThat(journal.persistedInStorage("coordination")).isEmpty();

        long lease = 0;
        for (int version = 0; version < 30; version++) {
            List<Request.Entry> reads = LongStream.range(50L * version, 50L * version + 50)
                    .mapToObj(number ->
                            new Request.Entry(number, Request.Phase.WAITING, Optional.of(Ask.of(Ask.Kind.READ, "v"))))
                    .toList();
            catalogue.tell(new CatalogueCommand.ToArbiter(
                    new Request("o", lease, version, 0, reads), ActorRecipient.of(asker.ref())));
            lease = asker.expectMessageClass(ClientReply.Coordinated.class, PATIENCE)
                    .reply()
                    .lease();
        }

        client.awaitAssert(
                PATIENCE,
                Duration.ofMillis(100),
                () -> assertThat(journal.persistedInStorage("coordination")).hasSizeBetween(50, 2000));
        kit.stop(catalogue, PATIENCE);
    }

    @Test
    void everyMessageIsUnderstood() {
        List<CatalogueCommand> messages = new ArrayList<>(List.of(
                new CatalogueCommand.EnterGraph("a", ActorRecipient.of(client.ref())),
                new CatalogueCommand.GraphAwake("a"),
                new CatalogueCommand.ToArbiter(
                        new Request("o", 0, 0, 0, List.of()),
                        ActorRecipient.of(kit.system().ignoreRef())),
                new CatalogueCommand.GraphAsleep("a"),
                new CatalogueCommand.WakeLater("a", 1),
                new CatalogueCommand.GraphGone("a"),
                new CatalogueCommand.GraphStays("a"),
                new CatalogueCommand.ClaimSlots(RemoteMessages.claim(), ActorRecipient.of(client.ref())),
                new CatalogueCommand.QueueGraph(RemoteMessages.claim(), 1),
                new CatalogueCommand.ReleaseSlots("a"),
                new CatalogueCommand.LeaveGraph("a", "COMPLETED", 1, ActorRecipient.of(client.ref())),
                new CatalogueCommand.AdmitGraph("a", "ada", Quota.NONE, ActorRecipient.of(client.ref())),
                new CatalogueCommand.ReportUsage(new Usage("a", "ada", 0, true)),
                new CatalogueCommand.ListGraphs(ActorRecipient.of(client.ref()))));
        assertThat(RemoteMessages.records(CatalogueCommand.class)).hasSize(messages.size());
        Understanding.assertUnderstood(kit, catalogue, List.of(CatalogueCommand.class), messages, new Stranger());
        kit.stop(catalogue, PATIENCE);
    }
}
