package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Declaration;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.slots.WorkerSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StepThreadsTest {

    private static final int TASK = 0;
    private static final int STEP = 1;

    private static final int PLAIN = 0;
    private static final int EFFECT = 1;
    private static final int GPU = 2;
    private static final int LIMITED = 3;

    private final OneWorker worker =
            new OneWorker(new WorkerSettings(1, 3, Map.of("gpu", 1), 1000, 1 << 20, GraphOrdering.FAIR_SHARE));

    @BeforeEach
    void open() {
        TaskOptions effect = TaskOptions.DEFAULT.asEffect();
        worker.open(TaskOptions.DEFAULT, effect, effect.withResource("gpu", 1), effect.withLimit("api", 10));
        worker.received(new ToWorker.DefineOperations(
                0,
                List.of(
                        OperationSpec.GATHERING,
                        OperationSpec.declared(new Declaration(false, "call"), "", "0", new byte[0]))));
    }

    private void dispatch(int operation, int options, int... tasks) {
        for (int task : tasks) {
            worker.dispatch(task, operation, options, (byte) 0, new int[0], new int[0]);
        }
    }

    @Test
    void stepsRunUpToTheirOwnLimitWhileTheSlotsAreBusy() {
        dispatch(TASK, PLAIN, 0, 1);
        dispatch(STEP, EFFECT, 2, 3, 4, 5);
        assertThat(worker.startedTasks()).containsExactly(0, 2, 3, 4);

        worker.finish(3);
        assertThat(worker.startedTasks()).containsExactly(0, 2, 4, 5);
    }

    @Test
    void aStepThatWaitsForAThreadNeitherTakesAFreeSlotNorHoldsUpOtherTasks() {
        dispatch(STEP, EFFECT, 0, 1, 2, 3);
        dispatch(TASK, PLAIN, 4);

        assertThat(worker.startedTasks()).containsExactly(0, 1, 2, 4);
        assertThat(worker.core.busySlots()).isOne();
        assertThat(worker.core.running()).isEqualTo(4);
    }

    @Test
    void stepsAndOtherTasksTakeTurnsAtAResource() {
        dispatch(TASK, GPU, 0, 1, 2);
        dispatch(STEP, GPU, 3, 4);

        for (int task : new int[] {0, 3, 1, 4, 2}) {
            assertThat(worker.startedTasks()).containsExactly(task);
            worker.finish(task);
        }
    }

    @Test
    void aTaskThatIsCancelledBeforeItsTurnGivesTheResourceBack() {
        dispatch(STEP, GPU, 0, 1);
        dispatch(TASK, GPU, 2);
        dispatch(TASK, PLAIN, 3);
        worker.finish(0);
        worker.received(new ToWorker.Cancel(new int[] {2}));
        worker.finish(3);

        assertThat(worker.startedTasks()).containsExactly(1);
    }

    @Test
    void asManyStepsAskForPermitsAsThereAreThreads() {
        dispatch(STEP, LIMITED, 0, 1, 2, 3);
        assertThat(worker.started).isEmpty();
        assertThat(worker.permits).hasSize(3);

        worker.permits.keySet().forEach(permit -> permit.granted = true);
        worker.flush();
        assertThat(worker.startedTasks()).containsExactly(0, 1, 2);
    }

    @Test
    void aStepOnItsLastChanceRunsAlone() {
        dispatch(STEP, EFFECT, 0);
        worker.dispatch(1, STEP, EFFECT, ToWorker.FLAG_ALONE, new int[0], new int[0]);
        dispatch(STEP, EFFECT, 2);

        for (int task = 0; task <= 2; task++) {
            assertThat(worker.startedTasks()).containsExactly(task);
            worker.finish(task);
        }
    }

    @Test
    void noStepBeginsWhileTheLeaseIsUncertain() {
        worker.counted = false;
        dispatch(STEP, EFFECT, 0);
        assertThat(worker.started).isEmpty();

        worker.counted = true;
        worker.flush();
        assertThat(worker.startedTasks()).containsExactly(0);
    }

    @Test
    void aWorkerWhoseMemoryIsFullRunsOneStepAtATime() {
        worker.paused = true;
        dispatch(STEP, EFFECT, 0, 1);

        assertThat(worker.startedTasks()).containsExactly(0);
    }
}
