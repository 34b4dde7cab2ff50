package io.akkord.execution.inline.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.api.Limit;
import io.akkord.api.Operation0;
import io.akkord.api.Ordering;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.LinkEnd;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.loop.Interference;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the supervisor of one graph. */
@Timeout(60)
class InlineWorkerTest implements InlineWorker.Host {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ValueCodec CODEC =
            new ValueCodec(AllowList.everything(), InlineWorkerTest.class.getClassLoader());
    private static final int LARGE = 700_000;

    private final EventLoop loop = EventLoop.inVirtualTime(Instant.EPOCH);
    private final InlineNetwork network = new InlineNetwork(LinkCodecs.NONE, true);
    private final LoopProcess coordinator = loop.process("coordinator");
    private final InlineDirectory directory = new InlineDirectory(coordinator, network, () -> {});
    private final List<String> seen = new ArrayList<>();
    private final Link first = new Link(0);
    private boolean onThread;
    private Duration stepTime = Duration.ZERO;

    private final class Link {
        final LoopProcess process = loop.process("worker");
        final InlineWorker worker =
                new InlineWorker(process, network, new InlineWorker.Setup(CODEC.loader(), 1, InlineWorkerTest.this));
        final List<ToSupervisor> said = new ArrayList<>();
        final LinkEnd<ToWorker, ToSupervisor> end;
        boolean isCutOff;

        Link(int number) {
            loop.settle();
            WorkerInfo info = directory.roster().workers().get(number);
            Recipient<GraphCommand> self = coordinator.recipient(frame -> receive(
                    frame instanceof GraphCommand.WorkerFrame bare
                            ? LocalWorkerFrame.of(bare)
                            : (LocalWorkerFrame) frame));
            end = new LinkEnd<>(
                    true,
                    8,
                    LinkCodecs.NONE.toWorker(),
                    LinkCodecs.NONE.toSupervisor(),
                    (frame, payload, acknowledged) -> network.worker(info)
                            .tell(new LocalSupervisorFrame(
                                    "g", 1, info.registration(), self, frame, payload, acknowledged)));
            send(new ToWorker.OpenGraph(number, Ordering.FIFO, 1, true, 0, 0));
        }

        void receive(LocalWorkerFrame frame) {
            if (isCutOff) {
                return;
            }
            said.addAll(end.receive(frame.number(), frame.payload(), frame.acknowledged(), 0));
            end.tick(0);
        }

        void send(ToWorker... messages) {
            List.of(messages).forEach(end::send);
            end.flush(0);
            loop.settle();
        }

        void run(int task, Operation0<?> operation, TaskOptions options, int flags) {
            int[] zero = {0};
            int[] one = {1};
            int[] none = {};
            send(
                    new ToWorker.DefineOperations(
                            0, List.of(new OperationEncoder(CODEC).operation(operation, Task.Kind.CALL))),
                    new ToWorker.DefineOptions(0, List.of(options)),
                    new ToWorker.Dispatch(
                            new int[] {task},
                            one,
                            zero,
                            zero,
                            new byte[] {(byte) flags},
                            one,
                            zero,
                            none,
                            none,
                            zero,
                            new byte[0],
                            none));
        }

        <T> List<T> all(Class<T> type) {
            return said.stream().filter(type::isInstance).map(type::cast).toList();
        }

        void answerFrom(int source) {
            send(new ToWorker.Answer(all(ToSupervisor.Called.class).get(0).call(), 0, source, Optional.empty()));
        }

        Object result(int task) {
            return network.fetch(worker.workerId(), "g", task, CODEC)
                    .orElseThrow()
                    .value();
        }
    }

    @Override
    public Session outerSession(ValueCodec codec, ProgramCode program) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Permit permit(List<Limit> limits, Precedence precedence, Runnable news) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean needsThread(TaskRow row, OperationSpec operation) {
        return onThread;
    }

    @Override
    public Thread preferredThread(String graph) {
        return null;
    }

    @Override
    public void begins(TaskRow row, OperationSpec operation) throws InterruptedException {
        seen.add("begins " + row.task());
        Surroundings.sleep(stepTime);
    }

    @Override
    public void ends(TaskRow row, OperationSpec operation, Throwable failure) {
        seen.add("ends " + row.task() + " at " + loop.wallMillis());
    }

    @AfterEach
    void close() {
        loop.close();
        network.close();
    }

    private void passAnHour() throws InterruptedException {
        loop.await(new CompletableFuture<>(), HOUR);
    }

    static String large() {
        return "abcdefg".repeat(LARGE / 7);
    }

    static boolean calling() {
        return Session.current().compute(Task.call(InlineWorkerTest::large)).equals(large());
    }

    @Test
    void anEffectRunsInTheCallingThreadWithItsTokenAndTheLoopsTime() {
        first.run(
                0,
                () -> Thread.currentThread().getName()
                        + EffectToken.current()
                        + Session.current().now(),
                Task.call(InlineWorkerTest::large).effect().options(),
                0);
        assertThat(first.result(0)).isEqualTo(Thread.currentThread().getName() + "g-0" + Instant.EPOCH);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImpureBodyWaitsForALargeResultOfAnotherWorker(boolean hasThread) {
        onThread = hasThread;
        Link second = new Link(1);
        String holder = second.worker.workerId();
        first.run(1, InlineWorkerTest::calling, TaskOptions.DEFAULT, ToWorker.FLAG_IMPURE);
        second.run(0, InlineWorkerTest::large, TaskOptions.DEFAULT, 0);
        first.send(new ToWorker.DefineWorkers(List.of(new WorkerAddress(1, holder, 1, holder, holder, 1))));
        first.answerFrom(1);
        assertThat(first.result(1)).isEqualTo(true);
        assertThat(seen)
                .containsOnlyOnce("ends 1 at 0")
                .filteredOn("begins 1"::equals)
                .hasSize(hasThread ? 1 : 2);
    }

    @Test
    void aFetchThatEndsAfterTheGraphHasBegunAnewLeavesNoResult() {
        first.run(0, InlineWorkerTest::large, TaskOptions.DEFAULT, ToWorker.FLAG_DURABLE);
        Link second = new Link(1);
        int[] task = {0};
        second.send(
                new ToWorker.KeepResults(task, new int[] {ToWorker.FROM_CHECKPOINT}),
                new ToWorker.OpenGraph(3, Ordering.FIFO, 1, true, 0, 0),
                new ToWorker.KeepResults(task, new int[] {2}));
        assertThat(second.all(ToSupervisor.Kept.class)).isEmpty();
        assertThat(second.worker.results().contains("g", 0)).isFalse();
    }

    @Test
    void onlyTheWriteIsRepeatedWhileTheStoreIsAwayAndTheResultSurvivesItsWorker() throws InterruptedException {
        loop.interfereWith(new Interference() {
            @Override
            public void before(LoopProcess process, String resource, String action, boolean isWrite)
                    throws IOException {
                if (loop.wallMillis() < 10_000) {
                    throw new IOException("away");
                }
            }
        });
        assertThatThrownBy(this::coordinatorReads).isInstanceOf(StoreAwayException.class);
        first.run(0, InlineWorkerTest::large, TaskOptions.DEFAULT, ToWorker.FLAG_DURABLE);
        passAnHour();
        assertThat(seen).containsExactly("begins 0", "ends 0 at 0");
        Link second = new Link(1);
        first.process.kill();
        second.run(1, InlineWorkerTest::calling, TaskOptions.DEFAULT, 0);
        second.answerFrom(ToWorker.FROM_CHECKPOINT);
        assertThat(second.result(1)).isEqualTo(true);
        assertThat(first.result(0)).isEqualTo(large());
    }

    private void coordinatorReads() {
        coordinator.execute(() -> network.store().read(new GraphId("g"), 0));
        loop.settle();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadlineFollowsTheWallClock(boolean hasThread) throws InterruptedException {
        onThread = hasThread;
        stepTime = HOUR;
        first.run(
                0,
                InlineWorkerTest::large,
                Task.call(InlineWorkerTest::large)
                        .withDeadline(Duration.ofMinutes(1))
                        .options(),
                0);
        passAnHour();
        assertThat(seen).containsExactly("begins 0", "ends 0 at 60000");
        assertThat(first.all(ToSupervisor.Failed.class))
                .singleElement()
                .asString()
                .contains("passed and the task was interrupted");
    }

    static int stubborn() throws InterruptedException {
        try {
            Surroundings.sleep(HOUR);
        } catch (InterruptedException ignored) {
            Surroundings.sleep(Duration.ofMinutes(1));
        }
        return 1;
    }

    @Test
    void aBodyThatIgnoresItsInterruptIsGivenUp() throws InterruptedException {
        first.run(
                0,
                InlineWorkerTest::stubborn,
                Task.call(InlineWorkerTest::large)
                        .withDeadline(Duration.ofMinutes(1))
                        .options(),
                0);
        passAnHour();
        assertThat(first.all(ToSupervisor.Failed.class))
                .singleElement()
                .asString()
                .contains("ignored the interrupt");
        assertThat(first.all(ToSupervisor.Completed.class)).isEmpty();
    }

    static int slowToStop() throws InterruptedException {
        try {
            Surroundings.sleep(HOUR);
        } catch (InterruptedException ignored) {
            Surroundings.sleep(Duration.ofMillis(10));
        }
        return 1;
    }

    @Test
    void aBodyThatEndsAfterTheGraphHasBegunAnewDoesNotOverwriteTheNewResult() throws InterruptedException {
        onThread = true;
        first.run(0, InlineWorkerTest::slowToStop, TaskOptions.DEFAULT, 0);
        first.send(new ToWorker.OpenGraph(3, Ordering.FIFO, 1, true, 0, 0));
        first.run(1, () -> 0, TaskOptions.DEFAULT, 0);
        byte[] value = CODEC.encode(2);
        first.send(
                new ToWorker.KeepResults(new int[] {0}, new int[] {ToWorker.FROM_JOURNAL}),
                new ToWorker.SupplyInputs(new int[] {0}, new int[] {value.length}, value));
        passAnHour();
        assertThat(first.result(0)).isEqualTo(2);
    }

    static String largeAndSlowToStop() throws InterruptedException {
        return slowToStop() + large();
    }

    @Test
    void aBodyThatEndsLateDoesNotOverwriteTheResultThatAnotherWorkerHasStoredForTheNewCode()
            throws InterruptedException {
        onThread = true;
        first.run(0, InlineWorkerTest::largeAndSlowToStop, TaskOptions.DEFAULT, ToWorker.FLAG_DURABLE);
        first.send(new ToWorker.OpenGraph(3, Ordering.FIFO, 1, true, 0, 0));
        new Link(1).run(0, InlineWorkerTest::large, TaskOptions.DEFAULT, ToWorker.FLAG_DURABLE);
        passAnHour();
        assertThat(network.store().read(new GraphId("g"), 0).map(CODEC::decode)).contains(large());
    }

    @Test
    void aWorkerThatIsCutOffOverwritesADifferentStoredResultOnlyOnceItsSupervisorAnswers() throws InterruptedException {
        GraphId graph = new GraphId("g");
        onThread = true;
        stepTime = Duration.ofSeconds(1);
        first.run(0, InlineWorkerTest::large, TaskOptions.DEFAULT, ToWorker.FLAG_DURABLE);
        first.isCutOff = true;
        network.store().store(graph, 0, CODEC.encode("of another attempt"));

        loop.await(new CompletableFuture<>(), Duration.ofSeconds(5));
        assertThat(network.store().read(graph, 0).map(CODEC::decode)).contains("of another attempt");

        first.isCutOff = false;
        passAnHour();
        assertThat(network.store().read(graph, 0).map(CODEC::decode)).contains(large());
        assertThat(first.all(ToSupervisor.Completed.class)).hasSize(1);
    }

    @Test
    void aKilledWorkerReportsNothingAndLosesItsLease() throws InterruptedException {
        onThread = true;
        stepTime = Duration.ofMinutes(1);
        first.run(0, InlineWorkerTest::large, TaskOptions.DEFAULT, 0);
        first.said.clear();
        first.process.kill();
        passAnHour();
        assertThat(seen).containsExactly("begins 0");
        assertThat(first.said).isEmpty();
        assertThat(directory.roster().workers()).isEmpty();
    }

    @Test
    void workersRegisterWithTheNextCoordinatorUnderLargerNumbers() {
        coordinator.kill();
        InlineDirectory next = new InlineDirectory(loop.process("coordinator"), network, () -> {});
        loop.settle();
        assertThat(next.roster().workers().get(0).registration())
                .isGreaterThan(directory.roster().workers().get(0).registration());
    }

    @Test
    void theWorkersShareAStateFolderThatEndsWithTheNetwork() {
        Link second = new Link(1);
        List.of(first, second)
                .forEach(link -> link.run(0, () -> WorkerEnvironment.current().stateFolder(), TaskOptions.DEFAULT, 0));
        Path parent = Path.of((String) first.result(0)).getParent();
        assertThat(second.result(0)).isEqualTo(first.result(0));
        assertThat(parent).exists();
        close();
        assertThat(parent).doesNotExist();
    }
}
