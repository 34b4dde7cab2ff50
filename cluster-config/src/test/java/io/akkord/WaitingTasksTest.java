package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.cluster.node.AkkordNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tasks that compute tasks: inline, and with a journal on a worker that has one slot and two threads for bodies that wait. */
@Timeout(180)
class WaitingTasksTest {

    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final AtomicInteger TRIES = new AtomicInteger();
    private static final Semaphore BLOCKED = new Semaphore(0);
    private static AkkordNode node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = AkkordNode.startLocal(ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        directory.toString(),
                        "akkord.worker.slots",
                        1,
                        "akkord.worker.waiting-limit",
                        2))
                .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void noThreadIsLeft() throws InterruptedException {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith("akkord-waiting")) {
                thread.join(60_000);
                assertThat(thread.isAlive()).as(thread.getName()).isFalse();
            }
        }
        BLOCKED.drainPermits();
        RUNS.set(0);
    }

    private static void everywhere(Consumer<Session> check) {
        for (Session session : List.of(Akkord.inline(), node.akkord())) {
            RUNS.set(0);
            TRIES.set(0);
            check.accept(session);
        }
    }

    private static <T> T inside(Task<T> task) {
        return Session.current().compute(task);
    }

    public static long fibonacci(int n) {
        return n < 2
                ? n
                : inside(Task.call(WaitingTasksTest::fibonacci, n - 1))
                        + inside(Task.call(WaitingTasksTest::fibonacci, n - 2));
    }

    public static int run() {
        return RUNS.incrementAndGet();
    }

    public static int fail(int depth) {
        if (depth == 0) {
            throw new IllegalStateException("at the bottom");
        }
        return inside(Task.call(WaitingTasksTest::fail, depth - 1));
    }

    public static int swallowing(int depth) {
        try {
            return depth == 0 ? 0 : inside(Task.call(WaitingTasksTest::swallowing, depth - 1)) + 1;
        } catch (Throwable anything) {
            return -1000;
        }
    }

    public static int impure(int depth) {
        run();
        return depth == 0
                ? 0
                : inside(Task.call(WaitingTasksTest::impure, depth - 1).impure()) + 1;
    }

    public static int forEver() throws InterruptedException {
        BLOCKED.release();
        new CountDownLatch(1).await();
        return 0;
    }

    @Test
    void aRecursionIsDeeperThanThereAreSlotsAndThreads() {
        everywhere(session -> assertThat(session.compute(Task.call(WaitingTasksTest::fibonacci, 9)))
                .isEqualTo(34));
    }

    @Test
    void whatABodyMakesOfBeingUnwoundCountsForNothing() {
        assertThat(node.akkord().compute(Task.call(WaitingTasksTest::swallowing, 10)))
                .isEqualTo(10);
    }

    @Test
    void impureBodiesBeginOnceOrFailAndNameFlatMap() {
        assertThat(node.akkord().compute(Task.call(WaitingTasksTest::impure, 20).impure()))
                .isEqualTo(20);
        assertThat(RUNS).hasValue(21);
        everywhere(session -> assertThatThrownBy(() ->
                        session.compute(Task.call(WaitingTasksTest::impure, 300).impure()))
                .hasMessageContaining("flatMap"));
    }

    @Test
    void equalCallsAreTwoAndAnotherTryGetsTheAnswersOfTheFirst() {
        Task<List<Integer>> twice = Task.call(() -> {
            Task<Integer> next = Task.call(WaitingTasksTest::run).impure();
            List<Integer> both = List.of(inside(next), inside(next));
            if (TRIES.incrementAndGet() == 1) {
                throw new IllegalStateException("once");
            }
            return both;
        });
        everywhere(session -> assertThat(session.compute(twice.withRetry(RetryPolicy.tries(2))))
                .containsExactly(1, 2));
    }

    @Test
    void aFailureThatNobodyCatchesArrivesAsItWasThrown() {
        everywhere(session -> assertThatThrownBy(() -> session.compute(Task.call(WaitingTasksTest::fail, 30)))
                .isInstanceOf(TaskFailedException.class)
                .cause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("at the bottom"));
    }

    @Test
    void aFailureThatItsCallerCatchesIsNoneOfTheGraph() {
        Task<String> catching = Task.call(() -> {
            try {
                return "got " + inside(Task.literal(7).flatMap(GrowingGraphsTest::none));
            } catch (TaskFailedException failed) {
                return failed.getCause().getMessage();
            }
        });
        everywhere(session -> {
            GraphHandle<String> graph = session.submit(catching);
            assertThat(Results.await(graph.result())).isEqualTo("no tasks for 7");
            assertThat(Results.await(graph.status()).state()).isEqualTo(GraphStatus.State.COMPLETED);
        });
    }

    @Test
    void answersMayBeLargeOrGrowAndEffectsKeepTheirToken() {
        Task<Long> effect = Task.call(() -> {
            EffectToken before = EffectToken.current();
            long length = inside(Task.call(() -> new byte[100_000]).effect()).length;
            assertThat(EffectToken.current()).isEqualTo(before);
            return length + inside(Task.literal(6).flatMap(GrowingGraphsTest::fibonacci));
        });
        everywhere(session -> assertThat(session.compute(effect.effect())).isEqualTo(100_008));
    }

    @Test
    void aKeyThatIsTakenAndOtherThreadsAreRefused() {
        Task<Integer> taken = Task.call(
                        () -> inside(Task.call(WaitingTasksTest::run).withKey("one")))
                .withKey("one");
        Task<Integer> elsewhere = Task.call(() -> {
            Session current = Session.current();
            return CompletableFuture.supplyAsync(
                            () -> current.compute(Task.literal(1)), work -> new Thread(work).start())
                    .join();
        });
        everywhere(session -> {
            assertThatThrownBy(() -> session.compute(taken)).hasMessageContaining("key \"one\" already");
            assertThatThrownBy(() -> session.compute(elsewhere)).hasMessageContaining("as a list");
            assertThatThrownBy(Session::current).hasMessageContaining("runs no task");
        });
    }

    @Test
    void theSessionOfTheProgramIsThatOfTheTaskWithinOne() {
        assertThat(node.akkord().compute(Task.call(() -> node.akkord().compute(Task.call(WaitingTasksTest::run)))))
                .isEqualTo(1);
    }

    @Test
    void cancellingEndsBodiesThatWaitAndInterruptsOneThatHasGoneOn() throws InterruptedException {
        GraphHandle<Integer> graph =
                node.akkord().submit(Task.call(() -> inside(Task.call(() -> inside(Task.literal(1)) + forEver()))));
        BLOCKED.acquire();
        assertThat(Results.await(graph.cancel("enough")).state()).isEqualTo(GraphStatus.State.CANCELLED);
    }

    @Test
    void aDeadlineHoldsAfterAWait() {
        Task<Integer> late =
                Task.call(() -> inside(Task.literal(1)) + forEver()).withDeadline(Duration.ofMillis(500));
        assertThatThrownBy(() -> node.akkord().compute(late)).hasMessageContaining("deadline");
    }

    @Test
    void tasksThatWereCalledForAndReturnedAreExplainedLikeOthers() {
        node.akkord()
                .compute("explained", Task.call(() -> inside(Task.literal(1).flatMap(GrowingGraphsTest::taken))));
        assertThat(Results.await(node.access().explain(new GraphId("explained"), "one"))
                        .task())
                .isEqualTo(2);
    }
}
