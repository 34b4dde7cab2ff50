package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tasks that compute tasks. */
class WaitingTasksTest extends OnOneSlot {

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
    void impureBodiesAreReplayedOnlyWhenNoThreadIsLeft() {
        assertThat(node.akkord().compute(Task.call(WaitingTasksTest::impure, 20).impure()))
                .isEqualTo(20);
        assertThat(RUNS).hasValue(21);
        assertThat(node.akkord()
                        .compute(Task.call(WaitingTasksTest::impure, 300).impure()))
                .isEqualTo(300);
    }

    @Test
    void inlineAHundredBodiesShareTheStackAndDeeperOnesAreReplayed() {
        Session inline = Akkord.inline();
        assertThat(inline.compute(Task.call(WaitingTasksTest::impure, 100).impure()))
                .isEqualTo(100);
        assertThat(RUNS).hasValue(101);
        assertThat(inline.compute(Task.call(WaitingTasksTest::impure, 300).impure()))
                .isEqualTo(300);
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
            assertThatThrownBy(Session::current).hasMessageContaining("is not running a task");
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
