package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphStatus;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.event.GraphEvent;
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
}
