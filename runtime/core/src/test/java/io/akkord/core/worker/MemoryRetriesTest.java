package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Declaration;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.slots.WorkerSettings;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryRetriesTest {
    private final OneWorker worker =
            new OneWorker(new WorkerSettings(4, 2, Map.of(), 1000, 1 << 20, GraphOrdering.FAIR_SHARE));

    @BeforeEach
    void open() {
        worker.open(TaskOptions.DEFAULT);
        worker.received(new ToWorker.DefineOperations(
                0,
                List.of(
                        OperationSpec.GATHERING,
                        OperationSpec.declared(new Declaration(false, "call"), "", "0", new byte[0]))));
    }

    private void dispatchStep(int task) {
        worker.dispatch(task, 1, 0, (byte) 0, new int[0], new int[0]);
    }

    private TaskRow row(int task) {
        return worker.started.get(worker.startedTasks().indexOf(task));
    }

    /** Lets a task run out of memory. */
    private boolean runsAgain(int task) {
        TaskRow row = row(task);
        worker.started.remove(row);
        boolean runsAgain = worker.core.ranOutOfMemory(row, 1, false);
        worker.flush();
        assertThat(row.failures()).isZero();
        return runsAgain;
    }

    private void runFor(int seconds) {
        worker.running.clear();
        worker.started.forEach(row -> worker.running.add(new RunningBody(row, seconds * 1_000_000L)));
        worker.passSeconds(seconds);
    }

    @Test
    void aTaskGetsFewerNeighboursUntilItFailsAlone() {
        worker.dispatch(0, 1);
        dispatchStep(2);
        assertThat(runsAgain(0)).isTrue();
        assertThat(worker.core.busySlots()).isEqualTo(3);

        assertThat(runsAgain(0)).isTrue();
        assertThat(worker.startedTasks()).containsExactly(1, 2);
        worker.finish(1);
        assertThat(runsAgain(0)).isTrue();

        worker.dispatch(3);
        dispatchStep(4);
        assertThat(worker.startedTasks()).containsExactly(2);
        worker.finish(2);
        assertThat(worker.startedTasks()).containsExactly(0);
        assertThat(row(0).mayBeDisplaced()).isFalse();
        assertThat(runsAgain(0)).isFalse();
    }

    @Test
    void aTaskThatWasAloneFailsAtOnce() {
        worker.dispatch(0);
        assertThat(runsAgain(0)).isFalse();
    }

    @Test
    void aNeighbourThatHasComeAndGoneCounts() {
        worker.dispatch(0, 1);
        worker.finish(1);
        assertThat(runsAgain(0)).isTrue();
    }

    @Test
    void anImpureTaskIsNotDisplacedButIsRepeatedIfANeighbourMayHaveFilledTheHeap() {
        worker.dispatch(0, ToWorker.FLAG_IMPURE);
        worker.dispatch(1);
        assertThat(row(0).mayBeDisplaced()).isFalse();
        assertThat(worker.core.foundHeapFull(row(0), false)).isTrue();
    }

    @Test
    void anImpureTaskThatFillsTheHeapAloneKeepsItsRetryPolicy() {
        worker.dispatch(0, ToWorker.FLAG_IMPURE);
        assertThat(worker.core.foundHeapFull(row(0), false)).isFalse();
    }

    @Test
    void aLongNeighbourHoldsUpNeitherOtherTasksNorAMove() {
        worker.dispatch(0, 1);
        TaskRow large = row(0);
        runsAgain(0);
        runsAgain(0);
        worker.dispatch(2);
        assertThat(large.mayBeYielded()).isFalse();
        runFor(5);
        assertThat(worker.startedTasks()).containsExactly(1, 2);
        assertThat(large.mayBeYielded()).isTrue();
    }

    @Test
    void aNeighbourThatWaitsForTheTaskGetsAnOutcome() {
        worker.dispatch(0, 1);
        runsAgain(0);
        for (int seconds : new int[] {10, 60, 600}) {
            assertThat(row(0).mayBeDisplaced()).isTrue();
            assertThat(runsAgain(0)).isTrue();
            assertThat(worker.startedTasks()).containsExactly(1);
            runFor(seconds);
            assertThat(worker.startedTasks()).containsExactly(1, 0);
        }
        assertThat(row(0).mayBeDisplaced()).isFalse();
        assertThat(runsAgain(0)).isFalse();
    }

    @Test
    void aTaskThatOutlivesItsFailedRunByFarGivesItsAdditionalSlotsBack() {
        worker.dispatch(0, 1);
        runsAgain(0);
        runsAgain(0);
        worker.finish(1);
        worker.dispatch(2, 3, 4, 5);
        assertThat(worker.startedTasks()).containsExactly(0);
        runFor(30);
        assertThat(worker.startedTasks()).containsExactly(0, 2, 3, 4);
        assertThat(runsAgain(0)).isTrue();
    }
}
