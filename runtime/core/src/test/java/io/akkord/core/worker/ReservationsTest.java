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
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReservationsTest {
    private static final TaskOptions PLAIN = TaskOptions.DEFAULT;
    private static final TaskOptions GPU = PLAIN.withResource("gpu", 1);
    private static final TaskOptions BOTH_GPUS = PLAIN.withResource("gpu", 2);

    private final OneWorker worker = new OneWorker(
            new WorkerSettings(4, 2, Map.of("gpu", 2, "licence", 2), 100_000, 1 << 20, GraphOrdering.FAIR_SHARE));
    private int optionRows;

    @BeforeEach
    void open() {
        worker.open();
        worker.received(new ToWorker.DefineOperations(
                0,
                List.of(
                        OperationSpec.GATHERING,
                        OperationSpec.declared(new Declaration(false, "call"), "", "0", new byte[0]))));
    }

    private void dispatch(TaskOptions options, int... tasks) {
        dispatch(false, options, tasks);
    }

    private void dispatch(boolean isStep, TaskOptions options, int... tasks) {
        worker.received(new ToWorker.DefineOptions(optionRows, List.of(options)));
        for (int task : tasks) {
            worker.dispatch(task, isStep ? 1 : 0, optionRows, (byte) 0, new int[0], new int[0]);
        }
        optionRows++;
    }

    @Test
    void aTaskOrStepOccupiesAllItsSlots() {
        dispatch(true, PLAIN.withSlots(3), 0);
        dispatch(PLAIN, 1, 2, 3);
        assertThat(worker.startedTasks()).containsExactly(0, 1);
        assertThat(worker.core.busySlots()).isEqualTo(4);
        worker.finish(0);
        assertThat(worker.startedTasks()).containsExactly(1, 2, 3);
    }

    @Test
    void laterTasksLeaveTheSlotsThatALargeOneWaitsFor() {
        dispatch(PLAIN, 0, 1, 2);
        dispatch(PLAIN.withSlots(3), 3);
        dispatch(PLAIN, 4, 5);
        worker.finish(0);
        assertThat(worker.startedTasks()).containsExactly(1, 2);
        worker.finish(1);
        assertThat(worker.startedTasks()).containsExactly(2, 3);
    }

    @Test
    void onlyTasksThatNeedAReservedResourceWait() {
        dispatch(GPU, 0, 1, 2, 3);
        dispatch(BOTH_GPUS.withPriority(1), 4);
        worker.finish(0);
        dispatch(PLAIN, 5, 6, 7, 8);
        assertThat(worker.startedTasks()).containsExactly(1, 5, 6, 7);
        worker.finish(1);
        assertThat(worker.startedTasks()).containsExactly(5, 6, 7, 4);
    }

    @Test
    void aLargeTaskDoesNotOvertakeASmallOne() {
        dispatch(BOTH_GPUS, 0);
        dispatch(GPU, 1);
        dispatch(BOTH_GPUS, 2);
        worker.finish(0);
        assertThat(worker.startedTasks()).containsExactly(1);
    }

    @Test
    void aCancelledTaskLosesItsReservation() {
        dispatch(GPU, 0);
        dispatch(BOTH_GPUS, 1);
        dispatch(GPU, 2);
        worker.received(new ToWorker.Cancel(new int[] {1}));
        assertThat(worker.startedTasks()).containsExactly(0, 2);
    }

    @Test
    void aReservationIsSuspendedBehindALongTaskAndThenOutlastsTheNextOne() {
        dispatch(PLAIN, 0);
        dispatch(PLAIN.withSlots(4), 1, 2);
        dispatch(PLAIN, 3);
        worker.passSeconds(5);
        assertThat(worker.startedTasks()).containsExactly(0, 3);

        worker.passSeconds(3600);
        worker.finish(0);
        dispatch(PLAIN, 4);
        worker.passSeconds(3600);
        worker.finish(3);
        assertThat(worker.startedTasks()).containsExactly(1);
    }

    @Test
    void anyMixOfTasksEndsAndNeverExceedsTheWorker() {
        Random random = new Random(65);
        for (int task = 0; task < 5000; task++) {
            TaskOptions options = List.of(PLAIN, GPU, BOTH_GPUS)
                    .get(random.nextInt(3))
                    .withSlots(Math.max(1, random.nextInt(8) - 3))
                    .withPriority(random.nextInt(2));
            dispatch(
                    random.nextBoolean(),
                    random.nextBoolean() ? options : options.withResource("licence", 1 + random.nextInt(2)),
                    task);
            worker.passSeconds(random.nextInt(4));
            while (worker.core.tasks() > (task % 50 == 49 ? 0 : 12)) {
                assertThat(worker.core.busySlots()).isLessThanOrEqualTo(4);
                assertThat(worker.started.stream()
                                .mapToInt(row -> row.options().resources().getOrDefault("gpu", 0))
                                .sum())
                        .isLessThanOrEqualTo(2);
                assertThat(worker.started)
                        .as("running after task %d with seed 65", task)
                        .isNotEmpty();
                worker.finish(worker.startedTasks().get(random.nextInt(worker.started.size())));
            }
        }
    }
}
