package io.akkord.core.worker.slots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Ordering;
import io.akkord.api.TaskOptions;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadyQueueTest {

    private static TaskRow row(WorkerGraph graph, int task, int rank, TaskOptions options) {
        TaskRow row = new TaskRow(graph, task, 1, 0, options, (byte) 0, rank, new int[0], new byte[0]);
        row.state = TaskRow.State.READY;
        return row;
    }

    private static TaskRow row(WorkerGraph graph, int task, int rank) {
        return row(graph, task, rank, TaskOptions.DEFAULT);
    }

    private static TaskRow begin(ReadyQueue queue) {
        TaskRow next = queue.poll(false);
        if (next != null) {
            queue.begin(next);
        }
        return next;
    }

    private static List<Integer> drain(ReadyQueue queue) {
        List<Integer> order = new ArrayList<>();
        for (TaskRow next = begin(queue); next != null; next = begin(queue)) {
            order.add(next.task());
        }
        return order;
    }

    private static ReadyQueue queue(GraphOrdering ordering) {
        return new ReadyQueue(ordering);
    }

    @Test
    void withinAGraphPriorityIsFirstThenRankThenArrival() {
        WorkerGraph graph = new WorkerGraph("g", dirty -> {});
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        queue.add(row(graph, 1, 5));
        queue.add(row(graph, 2, 7));
        queue.add(row(graph, 3, 7));
        queue.add(row(graph, 4, 0, TaskOptions.DEFAULT.withPriority(1)));
        assertThat(drain(queue)).containsExactly(4, 2, 3, 1);
    }

    @Test
    void underTheOrderingByPriorityTheRankHasTheAgeing() {
        WorkerGraph graph = new WorkerGraph("g", dirty -> {});
        graph.ordering = Ordering.PRIORITY;
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        queue.add(row(graph, 1, -500, TaskOptions.DEFAULT.withPriority(9)));
        queue.add(row(graph, 2, -400));
        assertThat(drain(queue)).containsExactly(2, 1);
    }

    @Test
    void graphsGetTimeByTheirWeightHoweverLongTheirTasksAre() {
        WorkerGraph heavy = new WorkerGraph("heavy", dirty -> {});
        WorkerGraph light = new WorkerGraph("light", dirty -> {});
        heavy.ready.weight = 3;
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        for (int task = 0; task < 5000; task++) {
            queue.add(row(heavy, task, 0));
            queue.add(row(light, task, 0));
        }
        long heavyMicros = 0;
        long lightMicros = 0;
        while (heavyMicros + lightMicros < 1_000_000) {
            TaskRow next = Objects.requireNonNull(begin(queue));
            boolean isHeavy = next.graph == heavy;
            long ran = isHeavy ? 1000 : 200;
            heavyMicros += isHeavy ? ran : 0;
            lightMicros += isHeavy ? 0 : ran;
            queue.ran(next, ran);
        }
        assertThat((double) heavyMicros / lightMicros).isCloseTo(3, within(0.1));
    }

    @Test
    void aGraphPaysForEverySlotOfItsTasks() {
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        WorkerGraph wide = new WorkerGraph("wide", dirty -> {});
        for (int task = 0; task < 100; task++) {
            queue.add(row(wide, task, 0, TaskOptions.DEFAULT.withSlots(4)));
        }
        submit(queue, "narrow", 1, 100);

        assertThat(Collections.frequency(run(queue, 100), "wide")).isCloseTo(20, within(1));
    }

    @Test
    void aGraphThatComesLateIsOwedNothing() {
        WorkerGraph early = new WorkerGraph("early", dirty -> {});
        WorkerGraph late = new WorkerGraph("late", dirty -> {});
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        for (int task = 0; task < 200; task++) {
            queue.add(row(early, task, 0));
        }
        for (int n = 0; n < 100; n++) {
            queue.ran(Objects.requireNonNull(begin(queue)), 1000);
        }
        for (int task = 0; task < 100; task++) {
            queue.add(row(late, task, 0));
        }
        int lateOnes = 0;
        for (int n = 0; n < 40; n++) {
            TaskRow next = Objects.requireNonNull(begin(queue));
            lateOnes += next.graph == late ? 1 : 0;
            queue.ran(next, 1000);
        }
        assertThat(lateOnes).isCloseTo(20, within(1));
    }

    @Test
    void aRunningGraphKeepsItsShareBesideManyNewOnes() {
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        submit(queue, "batch", 10_000, 1000);
        run(queue, 12);
        for (int job = 0; job < 80; job++) {
            submit(queue, "job", 1, 1);
        }

        assertThat(Collections.frequency(run(queue, 504), "job")).isCloseTo(4, within(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 11})
    void anEndlessSupplyOfNewGraphsLeavesARunningOneItsShare(int weight) {
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        submit(queue, "batch", 1, 1000);
        run(queue, 12);
        for (int job = 0; job < 9; job++) {
            submit(queue, "job", weight, 1);
        }

        int ofBatch = 0;
        for (int turn = 0; turn < 1000; turn++) {
            if (run(queue, 1).contains("job")) {
                submit(queue, "job", weight, 1);
            } else {
                ofBatch++;
            }
        }
        assertThat(ofBatch).isCloseTo(1000 / (1 + 9 * weight), within(5));
    }

    @Test
    void aNewGraphDoesNotWaitForAHeavyOneOrPayForALongTaskInAnotherSlot() {
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        submit(queue, "long", 1, 1);
        TaskRow slow = Objects.requireNonNull(begin(queue));
        submit(queue, "batch", 10_000, 1000);
        run(queue, 12);
        queue.ran(slow, 3_600_000_000L);
        run(queue, 1);
        submit(queue, "job", 1, 1);

        assertThat(run(queue, 4)).contains("job");
    }

    @Test
    void shortWorkflowsFinishInTheOrderOfTheirArrivalAndLongOnesTakeTurns() {
        assertThat(orderOfTwoWorkflows(4, 500_000)).isEqualTo("aaaabbbb");
        assertThat(orderOfTwoWorkflows(4, 60_000_000)).isEqualTo("abababab");
        assertThat(orderOfTwoWorkflows(100, 1000).indexOf('b')).isEqualTo(16);
    }

    private static String orderOfTwoWorkflows(int steps, long micros) {
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        submit(queue, "a", 1, 1);
        submit(queue, "b", 1, 1);
        StringBuilder order = new StringBuilder();
        for (TaskRow next = begin(queue); next != null; next = begin(queue)) {
            order.append(next.graph.id);
            queue.ran(next, micros);
            if (next.task() + 1 < steps) {
                queue.add(row(next.graph, next.task() + 1, 0));
            }
        }
        return order.toString();
    }

    private static void submit(ReadyQueue queue, String id, int weight, int tasks) {
        WorkerGraph graph = new WorkerGraph(id, dirty -> {});
        graph.ready.weight = weight;
        for (int task = 0; task < tasks; task++) {
            queue.add(row(graph, task, 0));
        }
    }

    /** Runs tasks of half a second in one slot, and returns their graphs. */
    private static List<String> run(ReadyQueue queue, int tasks) {
        List<String> graphs = new ArrayList<>();
        while (graphs.size() < tasks) {
            TaskRow next = Objects.requireNonNull(begin(queue));
            queue.ran(next, 500_000);
            graphs.add(next.graph.id);
        }
        return graphs;
    }

    @Test
    void theGraphWithTheLeastWorkLeftGoesFirst() {
        WorkerGraph large = new WorkerGraph("large", dirty -> {});
        WorkerGraph small = new WorkerGraph("small", dirty -> {});
        large.ready.remainingMicros = 1000;
        small.ready.remainingMicros = 10;
        ReadyQueue queue = queue(GraphOrdering.SHORTEST_REMAINING);
        queue.add(row(large, 1, 0));
        queue.add(row(small, 2, 0));
        queue.add(row(large, 3, 0));
        assertThat(drain(queue)).containsExactly(2, 1, 3);
    }

    @Test
    void thePriorityOfGraphsAges() {
        WorkerGraph dear = new WorkerGraph("dear", dirty -> {});
        WorkerGraph poor = new WorkerGraph("poor", dirty -> {});
        ReadyQueue queue = queue(GraphOrdering.PRIORITY);
        queue.add(row(poor, 0, 0));
        int before = 0;
        for (int task = 1; task < 3000; task++) {
            queue.add(row(dear, task, 0, TaskOptions.DEFAULT.withPriority(1)));
            if (Objects.requireNonNull(begin(queue)).graph == poor) {
                before = task;
            }
        }
        assertThat(before).isCloseTo(1000, within(2));
    }

    @Test
    void theLastOnesThatWouldRunAreGivenBack() {
        WorkerGraph graph = new WorkerGraph("g", dirty -> {});
        ReadyQueue queue = queue(GraphOrdering.FAIR_SHARE);
        for (int task = 0; task < 6; task++) {
            queue.add(row(
                    graph, task, task == 2 ? 9 : 0, task == 5 ? TaskOptions.DEFAULT.asImpure() : TaskOptions.DEFAULT));
        }
        List<TaskRow> taken = graph.ready.takeLast(2, row -> row.task() != 5);
        assertThat(taken.stream().map(TaskRow::task)).containsExactly(4, 3);
        assertThat(drain(queue)).containsExactly(2, 0, 1, 5);
    }
}
