package io.akkord.actors.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.index.JournalIndex;
import io.akkord.actors.membership.LatestWorkers;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.Ops;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestEnvironments;
import io.akkord.actors.node.TestNode;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.protocol.RemoteMessages;
import io.akkord.actors.protocol.Understanding;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import io.akkord.core.link.Payload;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.space.SpaceLimits;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.IdleSupervisorRetention;
import io.akkord.core.supervisor.host.SupervisorMessage;
import io.akkord.execution.space.SpaceGauge;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.schema.StoredBody;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of one supervisor over a real journal; directory, catalogue and clients are played by the test. */
class SupervisorLifeTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private record Stranger() implements GraphCommand.Local {}

    @TempDir
    static Path directory;

    private static ActorSystem<Void> system;
    private static ActorTestKit kit;

    private TestProbe<DirectoryCommand> workers;
    private TestProbe<CatalogueCommand> catalogue;
    private TestProbe<ClientReply> client;

    @BeforeAll
    static void start() {
        system = TestNode.startSystem(TestNode.storage(directory));
        kit = ActorTestKit.create(system);
    }

    @AfterAll
    static void stop() {
        system.terminate();
        Patience.get(system.getWhenTerminated());
    }

    @BeforeEach
    void probes() {
        workers = kit.createTestProbe();
        catalogue = kit.createTestProbe();
        client = kit.createTestProbe();
    }

    private final AtomicLong free = new AtomicLong(1L << 40);
    private final List<GraphId> discarded = new CopyOnWriteArrayList<>();
    private final UncommittedEvents uncommitted = new UncommittedEvents(discarded::add);

    private Environment environment(Duration clientLease, Duration linger) {
        return environment(clientLease, new IdleSupervisorRetention(linger));
    }

    private Environment environment(Duration clientLease, IdleSupervisorRetention lingering) {
        return environment(TestSettings.in(directory).clientLease(clientLease).get(), lingering);
    }

    private Environment environment(NodeSettings settings, IdleSupervisorRetention lingering) {
        return new Environment(
                settings,
                workers.ref(),
                new LatestWorkers(),
                withoutSlots(catalogue.ref()),
                "127.0.0.1",
                1,
                lingering,
                new UnreadableJournals(),
                new SupersededEpochs(),
                uncommitted,
                AbandonedGraphs.thatGoOn(),
                new SpaceGauge(free::get, "the test", new SpaceLimits(256 << 20, 64 << 20)),
                TestEnvironments.chores(kit.system(), settings),
                TestEnvironments.pruner(kit.system(), settings, () -> JournalIndex.of(kit.system())));
    }

    private ActorRef<GraphCommand> supervisor(String id, Duration clientLease, Duration linger) {
        return kit.spawn(
                GraphSupervisor.create(id, environment(clientLease, linger), GraphEventSchema.INSTANCE, false));
    }

    private <T extends ClientReply> T answer(Class<T> type) {
        return client.expectMessageClass(type, PATIENCE);
    }

    private void awaitEnd(ActorRef<GraphCommand> supervisor) {
        client.expectTerminated(supervisor, PATIENCE);
    }

    private void submit(ActorRef<GraphCommand> supervisor, Submission graph, boolean open) {
        for (int i = 0; i < graph.parts().size(); i++) {
            supervisor.tell(graph.part(i, ActorRecipient.of(client.ref())));
            assertThat(answer(ClientReply.PartTaken.class).next()).isEqualTo(i + 1);
        }
        supervisor.tell(graph.closing(open, ActorRecipient.of(client.ref())));
    }

    /** Claims of slots come with the ticks, and so between any two other messages. */
    private static ActorRef<CatalogueCommand> withoutSlots(ActorRef<CatalogueCommand> probe) {
        return kit.spawn(Behaviors.receiveMessage(command -> {
            if (!(command instanceof CatalogueCommand.ClaimSlots || command instanceof CatalogueCommand.ReleaseSlots)) {
                probe.tell(command);
            }
            return Behaviors.same();
        }));
    }

    private void enter() {
        CatalogueCommand.EnterGraph enter = catalogue.expectMessageClass(CatalogueCommand.EnterGraph.class, PATIENCE);
        enter.replyTo().tell(new CatalogueReply.Entered(enter.graph()));
    }

    private static Submission one() {
        return Submission.of(Map.of("result", Task.call(Ops::square, 3L)));
    }

    private GraphStatus status(ActorRef<GraphCommand> supervisor) {
        supervisor.tell(new GraphCommand.GetStatus(ActorRecipient.of(client.ref())));
        return answer(ClientReply.Status.class).status();
    }

    private static List<Path> filesOf(String graph) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().contains(graph))
                    .toList();
        }
    }

    @Test
    void aGraphThatNobodySubmittedLeavesNothingAndItsSupervisorEnds() throws IOException {
        ActorRef<GraphCommand> supervisor = supervisor("nobodys", LONG, SHORT);
        GraphStatus status = status(supervisor);
        assertThat(status.epoch()).isZero();
        assertThat(status.state()).isEqualTo(GraphStatus.State.SUBMITTING);
        awaitEnd(supervisor);
        assertThat(filesOf("nobodys")).allMatch(file -> file.toString().endsWith(".mark"));
        assertThat(status(supervisor("nobodys", LONG, SHORT)).epoch()).isZero();
    }

    @Test
    void theWorkerDropsAGraphWhoseHistoryNoLongerEndsBeforeItsHeldEvents() {
        GraphId id = new GraphId("overtaken");
        uncommitted.beginHolding(id, false, () -> {});
        uncommitted.put(
                id, new UncommittedEvents.Entry(new ChainPosition(5, 1), List.of(), List.of(new ChainPosition(6, 2))));

        status(supervisor(id.value(), LONG, SHORT));

        assertThat(discarded).containsExactly(id);
        assertThat(uncommitted.commitResults()).isCompleted();
    }

    @Test
    void aGraphWhosePartsStopComingWaitsInTheJournal() {
        Map<String, Task<?>> outputs = new LinkedHashMap<>();
        outputs.put("large", Task.literal(Ops.bytes(300_000)));
        Submission graph = Submission.of(outputs);
        assertThat(graph.parts()).hasSize(3);
        ActorRef<GraphCommand> first = supervisor("in-parts", LONG, SHORT);
        first.tell(graph.part(0, ActorRecipient.of(client.ref())));
        assertThat(answer(ClientReply.PartTaken.class).next()).isEqualTo(1);
        awaitEnd(first);

        ActorRef<GraphCommand> second = supervisor("in-parts", LONG, LONG);
        second.tell(graph.part(2, ActorRecipient.of(client.ref())));
        assertThat(answer(ClientReply.PartTaken.class).next()).as("wanted next").isEqualTo(1);
        second.tell(graph.part(1, ActorRecipient.of(client.ref())));
        second.tell(graph.part(2, ActorRecipient.of(client.ref())));
        answer(ClientReply.PartTaken.class);
        assertThat(answer(ClientReply.PartTaken.class).next()).isEqualTo(3);
        second.tell(graph.closing(false, ActorRecipient.of(client.ref())));
        enter();
        answer(ClientReply.Accepted.class);
    }

    @Test
    void aGraphThatOnlyWaitsHasNoLifeUntilItsSignalComes() {
        ActorRef<GraphCommand> first = supervisor("passive", LONG, Duration.ofSeconds(4));
        first.tell(Submission.of(Map.of("result", Task.awaiting("go", Object.class)))
                .closing(false, ActorRecipient.of(client.ref())));
        enter();
        answer(ClientReply.Accepted.class);
        awaitEnd(first);
        catalogue.fishForMessage(
                PATIENCE,
                told -> told instanceof CatalogueCommand.WakeLater
                        ? FishingOutcomes.complete()
                        : FishingOutcomes.continueAndIgnore());

        ActorRef<GraphCommand> second = supervisor("passive", LONG, LONG);
        second.tell(new GraphCommand.WakeGraph(ActorRecipient.of(catalogue.ref())));
        second.tell(new GraphCommand.GetStatus(ActorRecipient.of(client.ref())));
        second.tell(new GraphCommand.SendSignal(
                1, "go", List.of("java.lang.Object"), 1, 0, new byte[] {1}, ActorRecipient.of(client.ref())));

        GraphStatus passive = answer(ClientReply.Status.class).status();
        assertThat(passive.epoch()).isEqualTo(1);
        assertThat(passive.message().orElseThrow()).contains("waits for the signal");
        assertThat(answer(ClientReply.Accepted.class).status().epoch()).isEqualTo(2);
        catalogue.expectMessageClass(CatalogueCommand.WakeLater.class, PATIENCE);
        catalogue.expectMessageClass(CatalogueCommand.GraphAsleep.class, PATIENCE);
    }

    @Test
    void aSubmissionIsAcceptedOnceTheCatalogueHasIt() {
        ActorRef<GraphCommand> supervisor = supervisor("entered", LONG, LONG);
        submit(supervisor, one(), false);
        CatalogueCommand.EnterGraph lost = catalogue.expectMessageClass(CatalogueCommand.EnterGraph.class, PATIENCE);
        assertThat(lost.graph()).isEqualTo("entered");
        client.expectNoMessage(Duration.ZERO);
        enter();
        assertThat(answer(ClientReply.Accepted.class).status().state()).isEqualTo(GraphStatus.State.RUNNING);
        supervisor.tell(one().closing(false, ActorRecipient.of(client.ref())));
        answer(ClientReply.Accepted.class);
        catalogue.expectNoMessage(Duration.ZERO);
    }

    @Test
    void nothingIsTakenAndNothingWrittenWhereSpaceRunsOut() {
        free.set(100 << 20);
        ActorRef<GraphCommand> supervisor = supervisor("no-room", LONG, LONG);
        supervisor.tell(one().part(0, ActorRecipient.of(client.ref())));
        assertThat(answer(ClientReply.Refused.class).message()).contains("100 MiB free");
        free.set(1L << 40);
        ClientReply taken = null;
        while (!(taken instanceof ClientReply.PartTaken)) {
            supervisor.tell(one().part(0, ActorRecipient.of(client.ref())));
            taken = answer(ClientReply.class);
        }
        supervisor.tell(one().closing(false, ActorRecipient.of(client.ref())));
        enter();
        answer(ClientReply.Accepted.class);

        supervisor.tell(new GraphCommand.WatchGraph(ActorRecipient.of(client.ref())));
        // Not even a cancellation fits.
        free.set(10 << 10);
        ClientReply.Status paused = answer(ClientReply.Status.class);
        while (paused.status()
                .message()
                .filter(text -> text.startsWith("paused"))
                .isEmpty()) {
            paused = answer(ClientReply.Status.class);
        }
        supervisor.tell(new GraphCommand.CancelGraph("it waits for the journal", ActorRecipient.of(client.ref())));
        TestProbe<ClientReply> operator = kit.createTestProbe();
        supervisor.tell(new GraphCommand.GetStatus(ActorRecipient.of(operator.ref())));
        assertThat(operator.expectMessageClass(ClientReply.Status.class, PATIENCE)
                        .status()
                        .state())
                .isEqualTo(GraphStatus.State.RUNNING);
        supervisor.tell(new GraphCommand.DescribeGraph(ActorRecipient.of(operator.ref())));
        assertThat(operator.expectMessageClass(ClientReply.Described.class, PATIENCE)
                        .summary()
                        .word())
                .isEqualTo("PAUSED");
        supervisor.tell(new GraphCommand.GetListing(ActorRecipient.of(operator.ref())));
        assertThat(operator.expectMessageClass(ClientReply.Listed.class, PATIENCE)
                        .graph()
                        .summary()
                        .status()
                        .state())
                .isEqualTo(GraphStatus.State.RUNNING);
        client.expectNoMessage(Duration.ofMillis(300));
        free.set(1L << 40);
        ClientReply reply = answer(ClientReply.class);
        while (!(reply instanceof ClientReply.Accepted)) {
            reply = answer(ClientReply.class);
        }
        assertThat(((ClientReply.Accepted) reply).status().state()).isEqualTo(GraphStatus.State.CANCELLED);
    }

    @Test
    void aSubmissionIsNotAcceptedIfTheCatalogueIsUnusable() {
        ActorRef<GraphCommand> supervisor = supervisor("not-entered", LONG, LONG);
        submit(supervisor, one(), false);
        catalogue
                .expectMessageClass(CatalogueCommand.EnterGraph.class, PATIENCE)
                .replyTo()
                .tell(new CatalogueReply.Unusable("damaged at event 7"));
        assertThat(answer(ClientReply.Damaged.class).message()).contains("event 7");
    }

    @Test
    void aSupervisorOfAnEndedGraphLeavesTheCatalogueAndEnds() {
        ActorRef<GraphCommand> supervisor = supervisor("ended", LONG, SHORT);
        submit(supervisor, one(), false);
        enter();
        answer(ClientReply.Accepted.class);
        supervisor.tell(new GraphCommand.CancelGraph("enough", ActorRecipient.of(client.ref())));
        assertThat(answer(ClientReply.Accepted.class).status().state()).isEqualTo(GraphStatus.State.CANCELLED);
        CatalogueCommand.LeaveGraph leave = catalogue.expectMessageClass(CatalogueCommand.LeaveGraph.class, PATIENCE);
        assertThat(leave.outcome()).isEqualTo("CANCELLED");
        awaitEnd(supervisor);

        ActorRef<GraphCommand> again = supervisor("ended", LONG, SHORT);
        assertThat(status(again).state()).isEqualTo(GraphStatus.State.CANCELLED);
        assertThat(status(again).epoch())
                .as("an ended graph begins no new life")
                .isEqualTo(1);
        awaitEnd(again);
    }

    @Test
    void supervisorsMakeRoomForThoseOfLaterGraphsUnlessSomethingWouldBeLost() {
        IdleSupervisorRetention crowded = new IdleSupervisorRetention(LONG);
        ActorRef<GraphCommand> unfetched =
                kit.spawn(TransientSupervisor.create("~unfetched", environment(LONG, crowded)));
        ActorRef<GraphCommand> durable = kit.spawn(
                GraphSupervisor.create("crowded", environment(LONG, crowded), GraphEventSchema.INSTANCE, false));
        for (ActorRef<GraphCommand> supervisor : List.of(unfetched, durable)) {
            submit(supervisor, one(), false);
            if (supervisor == durable) {
                enter();
            }
            answer(ClientReply.Accepted.class);
            supervisor.tell(new GraphCommand.CancelGraph("enough", ActorRecipient.of(client.ref())));
            answer(ClientReply.Accepted.class);
        }
        client.awaitAssert(PATIENCE, () -> {
            crowded.ended(Integer.MAX_VALUE);
            client.expectTerminated(durable, SHORT);
            return durable;
        });
        assertThat(status(unfetched).state()).isEqualTo(GraphStatus.State.CANCELLED);
    }

    @Test
    void anEndedGraphThatTheCatalogueWakesLeavesItAgain() {
        ActorRef<GraphCommand> supervisor = supervisor("woken", LONG, LONG);
        submit(supervisor, one(), false);
        enter();
        answer(ClientReply.Accepted.class);
        supervisor.tell(new GraphCommand.CancelGraph("enough", ActorRecipient.of(client.ref())));
        catalogue.expectMessageClass(CatalogueCommand.LeaveGraph.class, PATIENCE);
        supervisor.tell(new GraphCommand.WakeGraph(ActorRecipient.of(catalogue.ref())));
        assertThat(catalogue
                        .expectMessageClass(CatalogueCommand.GraphAwake.class, PATIENCE)
                        .graph())
                .isEqualTo("woken");
        catalogue.expectMessageClass(CatalogueCommand.LeaveGraph.class, PATIENCE);
    }

    @Test
    void anOpenGraphWithoutItsClientIsCancelledWhoeverElseAsksAfterIt() {
        ActorRef<GraphCommand> supervisor = supervisor("lease", SHORT, LONG);
        submit(supervisor, one(), true);
        enter();
        answer(ClientReply.Accepted.class);
        TestProbe<CatalogueCommand> waking = kit.createTestProbe();
        GraphStatus ended = client.awaitAssert(PATIENCE, Duration.ofMillis(50), () -> {
            supervisor.tell(new GraphCommand.WakeGraph(ActorRecipient.of(waking.ref())));
            GraphStatus status = status(supervisor);
            assertThat(status.state()).isEqualTo(GraphStatus.State.CANCELLED);
            return status;
        });
        assertThat(ended.message().orElseThrow()).contains("lease");
    }

    @Test
    void aSealedGraphNeedsNoClient() {
        ActorRef<GraphCommand> supervisor = supervisor("no-lease", SHORT, LONG);
        submit(supervisor, one(), false);
        enter();
        answer(ClientReply.Accepted.class);
        ActorRef<GraphCommand> open = supervisor("no-lease-open", SHORT, LONG);
        submit(open, one(), true);
        enter();
        answer(ClientReply.Accepted.class);
        client.awaitAssert(PATIENCE, Duration.ofMillis(50), () -> {
            assertThat(status(open).state()).isEqualTo(GraphStatus.State.CANCELLED);
            return null;
        });
        assertThat(status(supervisor).state()).isEqualTo(GraphStatus.State.RUNNING);
    }

    @Test
    void namesOfManyOutputsComeInPages() {
        Map<String, Task<?>> outputs = new LinkedHashMap<>();
        for (long i = 0; i < 1_500; i++) {
            outputs.put("output-" + "x".repeat(90) + i, Task.call(Ops::square, i));
        }
        ActorRef<GraphCommand> supervisor = supervisor("pages", LONG, LONG);
        submit(supervisor, Submission.of(outputs), false);
        List<String> names = new ArrayList<>();
        int pages = 0;
        for (int total = 1; names.size() < total; pages++) {
            supervisor.tell(new GraphCommand.GetOutputs(names.size(), ActorRecipient.of(client.ref())));
            ClientReply.Outputs page = answer(ClientReply.Outputs.class);
            total = page.total();
            names.addAll(page.names());
            assertThat(page.names()).isNotEmpty();
        }
        assertThat(names).containsExactlyElementsOf(outputs.keySet());
        assertThat(pages).isGreaterThan(3);
        supervisor.tell(new GraphCommand.GetOutputs(Integer.MAX_VALUE, ActorRecipient.of(client.ref())));
        assertThat(answer(ClientReply.Outputs.class).names()).isEmpty();
        supervisor.tell(new GraphCommand.GetOutputs(-1, ActorRecipient.of(client.ref())));
        assertThat(answer(ClientReply.Outputs.class).names()).isNotEmpty();
    }

    @Test
    void aWatcherIsToldOfEveryChangeAndOthersAreNotAskedToWait() {
        ActorRef<GraphCommand> supervisor = supervisor("watched", LONG, LONG);
        submit(supervisor, one(), false);
        enter();
        answer(ClientReply.Accepted.class);
        TestProbe<ClientReply> watcher = kit.createTestProbe();
        supervisor.tell(new GraphCommand.WatchGraph(ActorRecipient.of(watcher.ref())));
        TestProbe<ClientReply> waiting = kit.createTestProbe();
        supervisor.tell(new GraphCommand.GetResult("result", ActorRecipient.of(waiting.ref())));
        waiting.expectNoMessage(Duration.ZERO);
        supervisor.tell(new GraphCommand.CancelGraph("enough", ActorRecipient.of(client.ref())));
        answer(ClientReply.Accepted.class);
        waiting.expectMessageClass(ClientReply.ResultMissing.class, PATIENCE);
        watcher.fishForMessage(
                PATIENCE,
                reply -> reply instanceof ClientReply.Status status
                                && status.status().state() == GraphStatus.State.CANCELLED
                        ? FishingOutcomes.complete()
                        : FishingOutcomes.continueAndIgnore());
    }

    private List<GraphCommand> everyMessage() {
        List<GraphCommand> all = new ArrayList<>(
                RemoteMessages.graphCommands(ActorRecipient.of(client.ref()), ActorRecipient.of(catalogue.ref())));
        all.addAll(List.of(
                new SupervisorMessage.Decide(),
                new SupervisorMessage.CommitDue(),
                new SupervisorMessage.Action(() -> {}),
                new SupervisorMessage.ExternalReply(() -> {}),
                new LocalWorkerFrame("w", 1, 2, 1, new Payload.Whole("x"), 0)));
        return all;
    }

    /** All but the one that ends it. */
    private static List<Class<?>> protocol() {
        List<Class<?>> all = new ArrayList<>(RemoteMessages.records(GraphCommand.class));
        all.addAll(RemoteMessages.records(SupervisorMessage.class));
        all.remove(SupervisorMessage.Expire.class);
        all.add(LocalWorkerFrame.class);
        return all;
    }

    @Test
    void aSupervisorThatDeletesItsGraphAnswersWhenNothingIsLeftAndEnds() {
        ActorRef<GraphCommand> supervisor = supervisor("erased", LONG, LONG);
        submit(supervisor, one(), false);
        enter();
        answer(ClientReply.Accepted.class);
        supervisor.tell(new GraphCommand.PruneGraph(ActorRecipient.of(catalogue.ref())));
        catalogue.expectMessage(PATIENCE, new CatalogueCommand.GraphStays("erased"));
        supervisor.tell(new GraphCommand.CancelGraph("enough", ActorRecipient.of(client.ref())));
        answer(ClientReply.Accepted.class);
        catalogue.expectMessageClass(CatalogueCommand.LeaveGraph.class, PATIENCE);
        supervisor.tell(new GraphCommand.PruneGraph(ActorRecipient.of(catalogue.ref())));
        catalogue.expectMessage(PATIENCE, new CatalogueCommand.GraphGone("erased"));
        awaitEnd(supervisor);
    }

    @Test
    void everyMessageIsUnderstoodByADurableSupervisor() {
        ActorRef<GraphCommand> supervisor = supervisor("understands", LONG, LONG);
        Understanding.assertUnderstood(kit, supervisor, protocol(), everyMessage(), new Stranger());
        supervisor.tell(new SupervisorMessage.Expire());
        awaitEnd(supervisor);
    }

    @Test
    void everyMessageIsUnderstoodByATransientSupervisor() {
        ActorRef<GraphCommand> supervisor =
                kit.spawn(TransientSupervisor.create("~understands", environment(LONG, LONG)));
        Understanding.assertUnderstood(kit, supervisor, protocol(), everyMessage(), new Stranger());
        supervisor.tell(new SupervisorMessage.Expire());
        awaitEnd(supervisor);
    }

    @Test
    void aGraphWithoutAJournalStaysForAWhileAfterItsEndWhoeverAskedBefore() {
        ActorRef<GraphCommand> supervisor =
                kit.spawn(TransientSupervisor.create("~forgotten", environment(Duration.ofMillis(1_500), SHORT)));
        submit(supervisor, one(), true);
        answer(ClientReply.Accepted.class);
        // Nobody asks until the client's lease has run out, which ends the graph.
        client.expectNoMessage(Duration.ofMillis(2_500));
        assertThat(status(supervisor).state()).isEqualTo(GraphStatus.State.CANCELLED);
    }

    /** The journal's schema, except that it cannot encode one type of event. */
    private record FailingSchema(Class<? extends GraphEvent> type) implements EventSchema<GraphEvent> {

        @Override
        public StoredBody encode(GraphEvent event) {
            if (type.isInstance(event)) {
                throw new IllegalStateException("injected \ud83d");
            }
            return GraphEventSchema.INSTANCE.encode(event);
        }

        @Override
        public GraphEvent decode(StoredBody stored) {
            return GraphEventSchema.INSTANCE.decode(stored);
        }

        @Override
        public List<String> types() {
            return GraphEventSchema.INSTANCE.types();
        }

        @Override
        public Map<String, Object> fields(StoredBody stored) {
            return GraphEventSchema.INSTANCE.fields(stored);
        }
    }

    /** Its supervisors take snapshots as often as they may. */
    private Behavior<GraphCommand> failingToEncode(String id, Class<? extends GraphEvent> type) {
        NodeSettings settings = TestSettings.in(directory).snapshotEvery(1).get();
        return GraphSupervisor.create(
                id, environment(settings, new IdleSupervisorRetention(LONG)), new FailingSchema(type), false);
    }

    @Test
    void anEventThatCannotBeEncodedFailsItsGraphWithTheCause() {
        Behavior<GraphCommand> life = failingToEncode("unencodable", GraphEvent.GraphCancelled.class);
        ActorRef<GraphCommand> first = kit.spawn(life);
        submit(first, one(), false);
        enter();
        answer(ClientReply.Accepted.class);

        first.tell(new GraphCommand.CancelGraph("enough", ActorRecipient.of(client.ref())));
        awaitEnd(first);

        ActorRef<GraphCommand> second = kit.spawn(life);
        GraphStatus status = status(second);
        assertThat(status.state()).isEqualTo(GraphStatus.State.FAILED);
        assertThat(status.message().orElseThrow()).contains("GraphCancelled", "injected");
        second.tell(new GraphCommand.GetResult("result", ActorRecipient.of(client.ref())));
        assertThat(answer(ClientReply.ResultMissing.class).message()).contains("injected");
    }

    @Test
    void aSubmissionThatCannotBeEncodedIsRefusedWithTheCauseWhenItIsSentAgain() {
        Behavior<GraphCommand> life = failingToEncode("unencodable-submission", GraphEvent.GraphSubmitted.class);
        ActorRef<GraphCommand> first = kit.spawn(life);
        first.tell(one().closing(false, ActorRecipient.of(client.ref())));
        awaitEnd(first);

        kit.spawn(life).tell(one().closing(false, ActorRecipient.of(client.ref())));

        assertThat(answer(ClientReply.Refused.class).message()).contains("GraphSubmitted", "injected");
    }
}
