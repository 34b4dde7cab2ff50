package io.akkord.core.name;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.core.supervisor.SchedulerBench;
import io.akkord.core.supervisor.Stragglers;
import org.junit.jupiter.api.Test;

/** Each deleted graph that may have stragglers leaves a marker in the store for a week. */
class StragglersTest {

    private final SchedulerBench bench =
            new SchedulerBench().submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT, true, new int[] {0}, new int[0]);

    @Test
    void aTaskThatIsCancelledBeforeItsDispatchLeavesNone() {
        cancelTheTask();

        assertThat(Stragglers.mayExist(bench.view())).isFalse();
    }

    @Test
    void aTaskThatIsCancelledWhileItRunsMayLeaveOne() {
        bench.join("a");
        cancelTheTask();

        assertThat(Stragglers.mayExist(bench.view())).isTrue();
    }

    private void cancelTheTask() {
        bench.scheduler.futures().cancel(0);
        bench.decide();
        assertThat(bench.view().hasHalted()).isTrue();
    }
}
