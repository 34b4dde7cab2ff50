package io.akkord.actors.worker;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.Operation2;
import io.akkord.api.Ordering;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.link.LinkEnd;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The slots of a worker go from task to task by themselves, while its supervisor, played by the test, wants other things. */
class SlotRaceTest {

    private static final int ROUNDS = 60;
    private static final int TASKS = 40;
    private static final int NONE = -1;
    private static final String GRAPH = "g";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final ValueCodec CODEC = new ValueCodec(AllowList.everything(), SlotRaceTest.class.getClassLoader());

    private static final AtomicIntegerArray RUNS = new AtomicIntegerArray(ROUNDS * TASKS);

    @TempDir
    Path directory;

    private final ActorTestKit kit = ActorTestKit.create(
            "slots", ConfigFactory.parseString("akka.actor.provider = local").withFallback(ConfigFactory.load()));
    private final TestProbe<GraphCommand> inbox = kit.createTestProbe();
    private final LinkEnd<ToWorker, ToSupervisor> link = new LinkEnd<>(
            true,
            Integer.MAX_VALUE,
            new CborMessageCodec<>(ToWorker.class),
            new CborMessageCodec<>(ToSupervisor.class),
            (number, payload, acknowledged) -> this.worker.tell(new LocalSupervisorFrame(
                    GRAPH, 1, 1, ActorRecipient.of(inbox.ref()), number, payload, acknowledged)));

    private final int[] completed = new int[ROUNDS * TASKS];
    private final int[] givenBack = new int[ROUNDS * TASKS];
    /** Tasks of which the worker has yet to say something. */
    private final Set<Integer> open = new HashSet<>();

    private WorkerHost host;
    private ActorRef<WorkerCommand> worker;

    @BeforeEach
    void start() {
        host = WorkerHost.start(TestSettings.in(directory).get(), getClass().getClassLoader());
        worker = kit.spawn(WorkerActor.create(host, host.nextIncarnation()));
    }

    @AfterEach
    void stop() {
        host.close();
        kit.shutdownTestKit();
    }

    private void say(ToWorker... messages) {
        Arrays.stream(messages).forEach(link::send);
        link.flush(System.nanoTime());
    }

    private void open(Operation2<Integer, Integer, ?> operation) {
        say(
                new ToWorker.OpenGraph(0, Ordering.FIFO, 1, true, 0, 0),
                new ToWorker.DefineOperations(
                        0, List.of(new OperationEncoder(CODEC).operation(operation, Task.Kind.CALL))),
                new ToWorker.DefineOptions(0, List.of(TaskOptions.DEFAULT)));
    }

    /** A task gets its number, and the result of another one or {@link #NONE}. */
    private static ToWorker dispatch(int task, byte flags, int input) {
        LiteralBlock.Entry number = new LiteralBlock.Entry(0, 0, CODEC.encode(task));
        LiteralBlock.Entry none = new LiteralBlock.Entry(0, 1, CODEC.encode(NONE));
        byte[] literals = LiteralBlock.encode(input == NONE ? List.of(number, none) : List.of(number));
        int[] inputs = input == NONE ? new int[0] : new int[] {input};
        int[] zero = {0};
        return new ToWorker.Dispatch(
                new int[] {task},
                new int[] {1},
                zero,
                zero,
                new byte[] {flags},
                zero,
                new int[] {inputs.length},
                inputs,
                new int[inputs.length],
                new int[] {literals.length},
                literals,
                new int[0]);
    }

    static int run(int task, int input) {
        if (input != NONE && RUNS.get(input) != 1) {
            throw new IllegalStateException("task " + task + " runs before its input " + input);
        }
        RUNS.incrementAndGet(task);
        return task;
    }

    private void hear() {
        if (inbox.receiveMessage(PATIENCE) instanceof LocalWorkerFrame frame) {
            link.receive(frame.number(), frame.payload(), frame.acknowledged(), System.nanoTime())
                    .forEach(this::heard);
            link.flush(System.nanoTime());
        }
    }

    private void heard(ToSupervisor message) {
        assertThat(message).isNotInstanceOf(ToSupervisor.Failed.class);
        if (message instanceof ToSupervisor.Completed said) {
            count(said.completions().tasks(), completed);
        } else if (message instanceof ToSupervisor.Retracted said) {
            count(said.tasks(), givenBack);
        }
    }

    private void count(int[] tasks, int[] counts) {
        for (int task : tasks) {
            counts[task]++;
            open.remove(task);
        }
    }

    @Test
    void eachTaskIsCompletedOnceOrGivenBackUnrunOrWasCancelled() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        open(SlotRaceTest::run);
        for (int round = 0; round < ROUNDS; round++) {
            supervise(round * TASKS, random);
            while (!open.isEmpty()) {
                reportMeanwhile(random);
                hear();
            }
        }
        inbox.awaitAssert(PATIENCE, () -> {
            host.locked(() -> assertThat(host.core().running() + host.core().tasks())
                    .as("what is left, seed %d", seed)
                    .isZero());
            return null;
        });
        for (int task = 0; task < ROUNDS * TASKS; task++) {
            assertThat(RUNS.get(task)).as("runs of %d, seed %d", task, seed).isLessThanOrEqualTo(1 - givenBack[task]);
            assertThat(completed[task])
                    .as("completions of %d, seed %d", task, seed)
                    .isLessThanOrEqualTo(RUNS.get(task));
        }
    }

    /** Half of the times the worker is left in peace; else some tasks are wanted back, and at last all. */
    private void supervise(int first, Random random) {
        boolean isWantedBack = random.nextBoolean();
        for (int task = first; task < first + TASKS; task++) {
            int input = task - 1 - random.nextInt(4);
            byte flags = random.nextInt(8) == 0 ? ToWorker.FLAG_AWAITED : 0;
            open.add(task);
            link.send(dispatch(task, flags, input < first ? NONE : input));
            if (isWantedBack && random.nextInt(8) == 0) {
                interfere(first + random.nextInt(task + 1 - first), random);
            }
            if (random.nextInt(4) == 0) {
                say();
                reportMeanwhile(random);
            }
        }
        say(isWantedBack ? new ToWorker.HandBack() : new ToWorker.RemainingWork(0));
    }

    /** As a slot does that has nothing else to do, or a line from another node: it closes bundles, too. */
    private void reportMeanwhile(Random random) {
        for (int times = random.nextInt(20); times > 0; times--) {
            host.port().send(PendingSend.REPORT);
        }
    }

    private void interfere(int task, Random random) {
        if (random.nextBoolean()) {
            open.remove(task);
            link.send(new ToWorker.Cancel(new int[] {task}));
        } else {
            link.send(new ToWorker.Retract(1 + random.nextInt(3)));
        }
    }

    private static final CountDownLatch BEGUN = new CountDownLatch(2);
    private static final CountDownLatch CLOSED = new CountDownLatch(1);

    static int hold(int task, int input) {
        BEGUN.countDown();
        Patience.await(CLOSED);
        return task;
    }

    @Test
    void slotsOfAClosedWorkerEndWhatTheyRunAndBeginNothing() {
        open(SlotRaceTest::hold);
        for (int task = 0; task < TASKS; task++) {
            say(dispatch(task, (byte) 0, NONE));
        }
        Patience.await(BEGUN);
        host.close();
        CLOSED.countDown();
        inbox.awaitAssert(PATIENCE, () -> {
            host.locked(() -> assertThat(host.supply().assignment().runs()).isEmpty());
            return null;
        });
        host.locked(() ->
                assertThat(host.core().tasks()).isEqualTo(TASKS - host.slots().slots()));
    }
}
