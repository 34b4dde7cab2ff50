package io.akkord.core.supervisor;

import static io.akkord.core.message.Completions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Declaration;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StepDispatchTest {

    private static final int WINDOW = 80;
    private static final int STEP_WINDOW = 10;
    private static final TaskOptions EFFECT = TaskOptions.DEFAULT.asEffect();

    private final SchedulerBench bench = SchedulerBench.withWindow(WINDOW);

    /** Submits independent tasks, of which the steps come last. */
    private void submit(int tasks, int steps, TaskOptions options) {
        GraphSegment plain = SchedulerBench.segment(0, new int[tasks + steps][0], new int[0], TaskOptions.DEFAULT);
        int[] rows = IntStream.range(0, tasks + steps)
                .map(task -> task < tasks ? 0 : 1)
                .toArray();
        OperationSpec step = OperationSpec.declared(new Declaration(false, "call"), "", "0", new byte[0]);
        bench.submit(
                new GraphSegment(
                        0,
                        plain.inputOffsets(),
                        plain.inputs(),
                        rows,
                        0,
                        List.of(plain.operationTable().get(0), step),
                        rows,
                        0,
                        List.of(TaskOptions.DEFAULT, options),
                        plain.literalOffsets(),
                        plain.literals(),
                        plain.keyedTasks(),
                        plain.keys(),
                        plain.outputs(),
                        plain.outputNames()),
                GraphOptions.DEFAULT,
                false);
    }

    private void joinTogether(String... workers) {
        bench.scheduler.pauseDispatch("the workers are joining");
        List.of(workers).forEach(bench::join);
        bench.scheduler.pauseDispatch("");
        bench.decide();
    }

    @Test
    void stepsAreSpreadEvenlyBeyondTheSlots() {
        submit(0, 12, EFFECT);
        joinTogether("a", "b");

        assertThat(bench.dispatched("a")).hasSize(6);
        assertThat(bench.dispatched("b")).hasSize(6);
    }

    @Test
    void stepsAndOtherTasksEachFillTheirOwnWindow() {
        submit(100, 100, EFFECT);
        bench.join("a");
        assertThat(bench.dispatched("a")).filteredOn(task -> task >= 100).hasSize(STEP_WINDOW);
        assertThat(bench.dispatched("a")).filteredOn(task -> task < 100).hasSizeGreaterThan(WINDOW - STEP_WINDOW - 1);

        bench.complete("a", INLINE, 100);
        assertThat(bench.dispatched("a")).containsExactly(100 + STEP_WINDOW);
    }

    @Test
    void aWorkerThatJoinsGetsTheStepsThatWait() {
        submit(0, STEP_WINDOW + 3, EFFECT);
        bench.join("a");
        bench.join("b");

        assertThat(bench.dispatched("b")).hasSize(3);
    }

    @Test
    void theStepsOfALostWorkerAreSpreadOverTheOthers() {
        submit(0, 12, EFFECT);
        joinTogether("a", "b", "c");
        bench.leave("a");

        assertThat(bench.dispatched("b")).hasSize(2);
        assertThat(bench.dispatched("c")).hasSize(2);
    }

    @Test
    void aHundredStepsAskForOneSlot() {
        submit(2, 250, EFFECT);
        bench.join("a");

        assertThat(WorkSurvey.of(bench.view(), SchedulerSettings.USUAL, task -> false, operation -> 0)
                        .demand()
                        .runnable())
                .isEqualTo(2 + 3);
    }

    @Test
    void theStatusNamesAStepThatNoWorkerMayRun() {
        submit(0, 1, EFFECT.withRole("billing"));
        bench.join("a");

        assertThat(bench.dispatched("a")).isEmpty();
        assertThat(bench.scheduler.status(new GraphId("g")).message().orElseThrow())
                .contains("role billing");
    }
}
