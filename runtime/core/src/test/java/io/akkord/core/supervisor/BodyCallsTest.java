package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What becomes of the tasks that an attempt has asked for when another attempt is recorded. */
class BodyCallsTest {

    private static final int[] NONE = {};

    private final SchedulerBench bench = new SchedulerBench();

    @Test
    void whatOnlyALostAttemptHasComputedIsCancelledAndTheGraphEnds() {
        bench.submit(NONE);
        byte[] tasks = SegmentCodec.encode(
                SchedulerBench.segment(0, new int[][] {NONE, {0}}, new int[] {1}, TaskOptions.DEFAULT));
        bench.scheduler.received(bench.join("a"), new ToSupervisor.Called(new CallId(0, 1, 2, 0), 1, tasks));
        bench.decide();
        bench.leave("a");
        bench.join("b");

        bench.complete("b", Completions.INLINE, 0);

        assertThat(bench.events(GraphEvent.TaskCancelled.class)).singleElement().satisfies(cancelled -> {
            assertThat(cancelled.task()).isEqualTo(2);
            assertThat(cancelled.skipped()).containsExactly(1);
        });
        assertThat(bench.view().outcome()).isEqualTo(GraphStatus.State.COMPLETED);
    }

    /** Task 0 calls for task 4, which needs 1, 2 and 3; the first of these fails. */
    private ToSupervisor.Called failedCall(boolean open) {
        bench.submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT, open, new int[] {0}, NONE);
        byte[] tasks = SegmentCodec.encode(SchedulerBench.segment(
                0, new int[][] {NONE, NONE, NONE, {0, 1, 2}}, new int[] {3}, TaskOptions.DEFAULT));
        ToSupervisor.Called called = new ToSupervisor.Called(new CallId(0, 1, 2, 0), 1, tasks);
        bench.scheduler.received(bench.join("a"), called);
        bench.decide();
        bench.fail("a", 1);
        return called;
    }

    private IntStream openTasks() {
        return IntStream.range(0, 5).filter(task -> !bench.view().tasks().isFinal(task));
    }

    @Test
    void theRestOfAFailedCallEndsWithItsCaller() {
        failedCall(false);
        bench.complete("a", Completions.INLINE, 0);

        assertThat(bench.view().outcome()).isEqualTo(GraphStatus.State.COMPLETED);
    }

    @Test
    void aFailedCallThatIsWithdrawnEndsAndKeepsItsAnswer() {
        ToSupervisor.Called called = failedCall(false);
        List<ToWorker.Answer> failure = bench.sent("a", ToWorker.Answer.class);
        bench.scheduler.received(bench.number("a"), new ToSupervisor.Withdrawn(called));
        bench.scheduler.received(bench.number("a"), called);
        bench.decide();

        assertThat(openTasks()).containsExactly(0);
        assertThat(bench.sent("a", ToWorker.Answer.class)).hasSize(1).isEqualTo(failure);
    }

    @Test
    void theRestOfAFailedCallIsCancelledWithItsCaller() {
        failedCall(true);
        bench.scheduler.futures().cancel(0);
        bench.decide();

        assertThat(openTasks()).isEmpty();
    }

    @Test
    void aRetryOfTheCallerRevivesAllOfItsFailedCall() {
        failedCall(true);
        bench.fail("a", 0);
        assertThat(openTasks()).isEmpty();

        bench.crash();
        bench.scheduler.futures().retry(TaskNames.ofNumber(0));
        bench.decide();
        assertThat(openTasks()).hasSize(5);
    }

    @Test
    void aWorkerThatComesBackExposesNoValueOfAnAttemptThatAnotherOneHasFollowed() {
        bench.submit(NONE).join("a");
        bench.leave("a");
        bench.scheduler.received(bench.join("b"), new ToSupervisor.Exposed(0, 2, "state", new byte[] {2}));
        bench.register("a", 1);

        bench.scheduler.received(bench.number("a"), new ToSupervisor.Exposed(0, 1, "state", new byte[] {1}));
        bench.completeAttempts("a", Completions.INLINE, new int[] {1}, 0);

        assertThat(bench.scheduler.exposed("state").orElseThrow()).containsExactly(2);
        assertThat(bench.view().tasks().isRecorded(0))
                .as("its value would be missing")
                .isFalse();
    }
}
