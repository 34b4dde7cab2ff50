package io.akkord.actors.worker;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.actors.node.Ops;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.protocol.RemoteMessages;
import io.akkord.actors.protocol.Understanding;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.Operation0;
import io.akkord.api.Ordering;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.core.link.Payload;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One worker; its supervisor is played by the test. */
class WorkerActorTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(10);

    private record Stranger() implements WorkerCommand.Local {}

    @TempDir
    Path directory;

    private static ActorTestKit kit;

    private WorkerHost host;
    private TestProbe<GraphCommand> supervisor;
    private final ArrayDeque<Object> said = new ArrayDeque<>();

    /** The tests acknowledge nothing, so the worker resends its frames whenever a task is slow. */
    private final Set<Payload> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    @BeforeAll
    static void startKit() {
        kit = ActorTestKit.create(
                "worker",
                ConfigFactory.parseString("akka.actor.provider = local").withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stopKit() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void start() {
        host = WorkerHost.start(TestSettings.in(directory).get(), getClass().getClassLoader());
        supervisor = kit.createTestProbe();
    }

    @AfterEach
    void stop() {
        host.close();
    }

    private ActorRef<WorkerCommand> worker(Duration abandoned) {
        return kit.spawn(WorkerActor.create(host, host.nextIncarnation(), abandoned));
    }

    /** Frames of one link, in order. */
    private final class Link {
        private final ActorRef<WorkerCommand> worker;
        private final String graph;
        private final long epoch;
        private final long registration;
        private long number;

        Link(ActorRef<WorkerCommand> worker, String graph, long epoch, long registration) {
            this.worker = worker;
            this.graph = graph;
            this.epoch = epoch;
            this.registration = registration;
        }

        Link send(ToWorker message) {
            return send(++number, message);
        }

        Link send(long frame, ToWorker message) {
            worker.tell(new LocalSupervisorFrame(
                    graph,
                    epoch,
                    registration,
                    ActorRecipient.of(supervisor.ref()),
                    frame,
                    new Payload.Whole(message),
                    0));
            return this;
        }

        Link open() {
            return send(new ToWorker.OpenGraph(0, Ordering.FIFO, 1, false, 0, 0));
        }
    }

    /** The next message of the type, wherever in a frame it stands. */
    private <T extends ToSupervisor> T report(Class<T> type) {
        while (true) {
            while (!said.isEmpty()) {
                Object message = said.remove();
                if (type.isInstance(message)) {
                    return type.cast(message);
                }
            }
            if (supervisor.receiveMessage(PATIENCE) instanceof LocalWorkerFrame frame && seen.add(frame.payload())) {
                said.addAll(messages(frame.payload()));
            }
        }
    }

    private static List<?> messages(Payload payload) {
        if (payload instanceof Payload.Several several) {
            return several.messages();
        }
        return payload instanceof Payload.Whole whole ? List.of(whole.message()) : List.of();
    }

    /** One task without inputs. */
    private static ToWorker dispatch(int task) {
        return new ToWorker.Dispatch(
                new int[] {task},
                new int[] {1},
                new int[] {0},
                new int[] {0},
                new byte[] {0},
                new int[] {1},
                new int[] {0},
                new int[0],
                new int[0],
                new int[] {0},
                new byte[0],
                new int[0]);
    }

    private static ToWorker define(Operation0<?> operation) {
        ValueCodec codec = new ValueCodec(AllowList.everything(), WorkerActorTest.class.getClassLoader());
        return new ToWorker.DefineOperations(
                0, List.of(new OperationEncoder(codec).operation(operation, Task.Kind.CALL)));
    }

    private static final ToWorker OPTIONS = new ToWorker.DefineOptions(0, List.of(TaskOptions.DEFAULT));

    static String held() throws InterruptedException {
        return Ops.hold("worker actor");
    }

    @Test
    void everyMessageIsUnderstood() {
        ActorRef<WorkerCommand> worker = worker(LONG);
        new Link(worker, "g", 1, 1)
                .open()
                .send(define(WorkerActorTest::held))
                .send(OPTIONS)
                .send(dispatch(7));
        Ops.gate("worker actor").awaitArrival();
        BodyRun run = host.supply().assignment().runs().iterator().next();
        byte[] closing = new CborMessageCodec<>(ToWorker.class).encode(new ToWorker.CloseGraph());
        TestProbe<WorkerCommand> peer = kit.createTestProbe();
        List<WorkerCommand> messages = List.of(
                new WorkerCommand.SupervisorFrame(
                        "other", 1, 1, ActorRecipient.of(supervisor.ref()), 1, false, closing, 0),
                new WorkerCommand.PeerFrame("w-2", 1, 99, ActorRecipient.of(peer.ref()), 1, false, new byte[0], 0),
                new LocalSupervisorFrame(
                        "g", 1, 1, ActorRecipient.of(supervisor.ref()), 5, new Payload.Whole(OPTIONS), 0),
                new LocalPeerFrame("w-2", 1, 99, ActorRecipient.of(peer.ref()), 1, new Payload.Whole("x"), 0),
                new WorkerMessage.Fetched(() -> {}),
                new WorkerMessage.RetryLater(run.row(), 600_000),
                new WorkerMessage.RetryDue(run.row()),
                new WorkerMessage.RegistrationEnded(0),
                new WorkerMessage.Flush(),
                new WorkerMessage.Depart(new CompletableFuture<>()),
                new WorkerMessage.Tick(),
                new WorkerMessage.BodyBegun(run),
                new WorkerMessage.StopBody(run, run.row()),
                new WorkerMessage.BodyEnded(run),
                new WorkerMessage.BodyStuck(run));
        List<Class<?>> protocol = new ArrayList<>(RemoteMessages.records(WorkerCommand.class));
        protocol.addAll(RemoteMessages.records(WorkerMessage.class));
        protocol.add(LocalSupervisorFrame.class);
        protocol.add(LocalPeerFrame.class);
        protocol.removeAll(List.of(WorkerMessage.Stop.class, WorkerMessage.Broken.class));
        Understanding.assertUnderstood(kit, worker, protocol, messages, new Stranger());
        worker.tell(new WorkerMessage.Stop());
        supervisor.expectTerminated(worker, PATIENCE);
        Ops.gate("worker actor").open();
    }

    @Test
    void whatGoesWrongInALineEndsTheActor() {
        ActorRef<WorkerCommand> worker = worker(LONG);
        worker.tell(new WorkerMessage.Broken(new IllegalStateException("a frame that makes no sense")));
        supervisor.expectTerminated(worker, PATIENCE);
    }

    @Test
    void aSupervisorOfALowerEpochIsNotObeyedAndHearsOfTheLaterOne() {
        ActorRef<WorkerCommand> worker = worker(LONG);
        new Link(worker, "g", 2, 1).open();
        report(ToSupervisor.Inventory.class);
        TestProbe<GraphCommand> zombie = kit.createTestProbe();
        worker.tell(new LocalSupervisorFrame(
                "g", 1, 9, ActorRecipient.of(zombie.ref()), 1, new Payload.Whole(new ToWorker.CloseGraph()), 0));
        new Link(worker, "g", 2, 2).open();
        report(ToSupervisor.Inventory.class);
        assertRefused(zombie, 2);
        assertThat(host.epochs()).containsEntry("g", 2L);
    }

    /** As when a journal has lost its end, and with it the beginning of the first one. */
    @Test
    void ofTwoSupervisorsWithOneEpochTheFirstIsObeyed() {
        ActorRef<WorkerCommand> worker = worker(LONG);
        new Link(worker, "g", 2, 9).open();
        report(ToSupervisor.Inventory.class);
        TestProbe<GraphCommand> second = kit.createTestProbe();
        worker.tell(new LocalSupervisorFrame(
                "g", 2, 9, ActorRecipient.of(second.ref()), 1, new Payload.Whole(new ToWorker.CloseGraph()), 0));
        assertRefused(second, 2);
        assertThat(host.epochs()).containsEntry("g", 2L);
    }

    private static void assertRefused(TestProbe<GraphCommand> supervisor, long obeyed) {
        GraphCommand.WorkerFrame frame = supervisor.expectMessageClass(GraphCommand.WorkerFrame.class, PATIENCE);
        assertThat(frame.number()).isEqualTo(GraphCommand.WorkerFrame.OBEYS_ANOTHER);
        assertThat(frame.epoch()).isEqualTo(obeyed);
    }

    @Test
    void stragglersOfAGraphThatHasEndedOpenNothing() {
        ActorRef<WorkerCommand> worker = worker(LONG);
        Link ended = new Link(worker, "ended", 1, 1).open();
        report(ToSupervisor.Inventory.class);
        ended.send(new ToWorker.CloseGraph());
        supervisor.awaitAssert(PATIENCE, () -> {
            assertThat(host.epochs()).doesNotContainKey("ended");
            return null;
        });
        worker.tell(new WorkerMessage.Tick());
        ended.send(new ToWorker.CloseGraph());
        worker.tell(new LocalSupervisorFrame(
                "ended", 1, 1, ActorRecipient.of(supervisor.ref()), 0, new Payload.Piece(new byte[0], false), 3));
        new Link(worker, "other", 1, 1).open();
        report(ToSupervisor.Inventory.class);
        assertThat(host.epochs()).containsOnlyKeys("other");
    }

    @Test
    void aGraphThatNoSupervisorClaimsIsForgottenAndOneThatIsClaimedStays() {
        ActorRef<WorkerCommand> worker = worker(Duration.ofMillis(400));
        for (String graph : List.of("claimed", "left")) {
            new Link(worker, graph, 1, 1)
                    .open()
                    .send(define(Ops::constant))
                    .send(OPTIONS)
                    .send(dispatch(3));
            report(ToSupervisor.Completed.class);
        }
        worker.tell(new WorkerMessage.RegistrationEnded(1));
        new Link(worker, "claimed", 1, 2).open();
        assertThat(report(ToSupervisor.Completed.class).completions().tasks()).containsExactly(3);
        assertThat(report(ToSupervisor.Inventory.class).held()).containsExactly(3);
        supervisor.awaitAssert(PATIENCE, () -> {
            assertThat(host.bodies("left")).isEmpty();
            return null;
        });
        assertThat(host.results().contains("left", 3)).isFalse();
        new Link(worker, "claimed", 1, 3).open();
        assertThat(report(ToSupervisor.Inventory.class).held()).containsExactly(3);
        new Link(worker, "left", 2, 3).open();
        assertThat(report(ToSupervisor.Inventory.class).held()).isEmpty();
    }

    @Test
    void theNextActorOfTheHostSaysAgainWhatTheLastOneDid() {
        ActorRef<WorkerCommand> first = worker(LONG);
        new Link(first, "g", 1, 1)
                .open()
                .send(define(Ops::constant))
                .send(OPTIONS)
                .send(dispatch(3));
        report(ToSupervisor.Completed.class);
        first.tell(new WorkerMessage.Stop());
        supervisor.expectTerminated(first, PATIENCE);
        new Link(worker(LONG), "g", 2, 2).open();
        assertThat(report(ToSupervisor.Completed.class).completions().tasks()).containsExactly(3);
        assertThat(report(ToSupervisor.Inventory.class).held()).containsExactly(3);
    }

    @Test
    void incarnationsGrowWhateverTheClockDoes() {
        long first = host.nextIncarnation();
        long second = host.nextIncarnation();
        long third = host.nextIncarnation();
        assertThat(second).isGreaterThan(first);
        assertThat(third).isGreaterThan(second);
    }

    private static final CountDownLatch MEETING = new CountDownLatch(2);

    static String meet() {
        MEETING.countDown();
        Patience.await(MEETING);
        return "met";
    }

    /** Tasks of one graph arrive while the lock is held, so that no slot comes in between. */
    private void arrive(String graph, ToWorker... messages) {
        for (ToWorker message : messages) {
            host.core().received(graph, message);
        }
    }

    @Test
    void slotsThatAreWantedWhileTheLockIsHeldAllCome() {
        worker(LONG);
        host.locked(() -> {
            arrive(
                    "meeting",
                    new ToWorker.OpenGraph(0, Ordering.FIFO, 1, true, 0, 0),
                    define(WorkerActorTest::meet),
                    OPTIONS);
            for (int task = 0; task < 200; task++) {
                arrive("meeting", dispatch(task));
            }
            host.supply().assignment().callIfWorth(System.nanoTime());
        });
        Patience.await(MEETING);
    }
}
