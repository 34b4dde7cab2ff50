package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConcurrentStepsTest extends OnOneSlot {

    private static final int THREADS = 200;

    private static volatile CountDownLatch meeting = new CountDownLatch(0);

    @Step("meet")
    static int meet(int number) throws InterruptedException {
        return meetInSlot(number);
    }

    @Workflow("meet-all")
    static int meetAll(int count) {
        return Session.current()
                .compute(IntStream.range(0, count)
                        .mapToObj(number -> Task.call(ConcurrentStepsTest::meet, number))
                        .toList())
                .size();
    }

    static int meetInSlot(int number) throws InterruptedException {
        BLOCKED.release();
        meeting.countDown();
        meeting.await();
        return number;
    }

    @Test
    void aWorkerWithOneSlotRunsAllItsStepsAndAnotherTaskAtOnce() throws InterruptedException {
        meeting = new CountDownLatch(THREADS + 1);
        GraphHandle<Integer> steps = node.akkord().submit("together", Task.call(ConcurrentStepsTest::meetAll, THREADS));
        BLOCKED.acquire(THREADS);

        assertThat(node.akkord().compute(Task.call(ConcurrentStepsTest::meetInSlot, 0)))
                .isZero();
        assertThat(steps.await()).isEqualTo(THREADS);
    }

    @Test
    void theStepsOfSeveralWorkflowsRunAtOnce() {
        meeting = new CountDownLatch(10);
        List<GraphHandle<Integer>> workflows = IntStream.range(0, 10)
                .mapToObj(number -> node.akkord().submit("apart-" + number, Task.call(ConcurrentStepsTest::meetAll, 1)))
                .toList();

        assertThat(workflows)
                .allSatisfy(workflow -> assertThat(workflow.await()).isOne());
    }

    @Test
    void aLimitAdmitsMoreStepsThanThereAreSlots() {
        meeting = new CountDownLatch(100);
        List<Task<Integer>> steps = IntStream.range(0, 150)
                .mapToObj(number -> Task.call(ConcurrentStepsTest::meet, number).withLimit("api", 100))
                .toList();

        assertThat(node.akkord().compute(steps)).hasSize(150);
    }

    @Step("hang")
    static void hang() throws InterruptedException {
        BLOCKED.release();
        try {
            new CountDownLatch(1).await();
        } finally {
            BLOCKED.release();
        }
    }

    @Test
    void aStepIsInterruptedAtItsDeadline() {
        Task<?> late = Task.run(ConcurrentStepsTest::hang).withDeadline(Duration.ofMillis(100));

        assertThatThrownBy(() -> node.akkord().compute(late)).hasRootCauseInstanceOf(TimeoutException.class);
    }

    @Test
    void aStepIsInterruptedWhenItsGraphIsCancelled() throws InterruptedException {
        GraphHandle<?> graph = node.akkord().submit("cancelled", Task.run(ConcurrentStepsTest::hang));
        BLOCKED.acquire();
        graph.cancel("it is no longer needed");

        BLOCKED.acquire();
    }

    @Step("ask")
    static int askAndFailOnce() {
        int answer = Session.current().compute(Task.call(Math::incrementExact, 41));
        if (RUNS.incrementAndGet() == 1) {
            throw new IllegalStateException("the first try fails");
        }
        return answer;
    }

    @Test
    void aStepMayWaitForTasksAndBeRetried() {
        everywhere(akkord -> assertThat(akkord.compute(
                        Task.call(ConcurrentStepsTest::askAndFailOnce).withRetry(RetryPolicy.tries(2))))
                .isEqualTo(42));
    }

    @Step("pause")
    static int pause(int number) throws InterruptedException {
        TestSession.sleep(Duration.ofMinutes(1));
        return number;
    }

    @Workflow("pause-all")
    static long minutesFor(int count) {
        Session akkord = Session.current();
        Instant began = akkord.now();
        akkord.compute(IntStream.range(0, count)
                .mapToObj(number -> Task.call(ConcurrentStepsTest::pause, number))
                .toList());
        return Duration.between(began, akkord.now()).toMinutes();
    }

    @Test
    void aTestSessionRunsAsManyStepsAtOnceAsAWorker() {
        try (TestSession akkord = TestSession.start()) {
            assertThat(akkord.compute(Task.call(ConcurrentStepsTest::minutesFor, THREADS)))
                    .isOne();
            assertThat(akkord.compute(Task.call(ConcurrentStepsTest::minutesFor, THREADS + 1)))
                    .isEqualTo(2);
        }
    }
}
