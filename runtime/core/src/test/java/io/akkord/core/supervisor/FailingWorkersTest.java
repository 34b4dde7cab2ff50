package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Affinity;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.message.Completions;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailingWorkersTest {

    private static final int[] NONE = {};
    private static final TaskOptions PATIENT = TaskOptions.DEFAULT.withRetry(RetryPolicy.tries(20));

    private final ClusterLoad cluster = new ClusterLoad();

    private SchedulerBench graph(TaskOptions options, String... workers) {
        SchedulerBench bench = new SchedulerBench();
        bench.scheduler.balancer().connect(cluster, "graph", () -> {});
        List.of(workers).forEach(bench::join);
        return bench.submit(options, GraphOptions.DEFAULT, false, NONE, NONE);
    }

    private static String workerOf(SchedulerBench bench) {
        return bench.view().workers().id(bench.view().tasks().worker(0));
    }

    private static void fail(SchedulerBench bench) {
        ToSupervisor.Failed failed =
                new ToSupervisor.Failed(0, bench.view().tasks().attempt(0), 1, Failure.of("IOException", "private"));
        bench.scheduler.received(bench.view().tasks().worker(0), new ToSupervisor.RetryWanted(failed));
        bench.decide();
    }

    private static String nextTry(SchedulerBench bench) {
        bench.wallMillis += 3_600_000;
        bench.decide();
        return workerOf(bench);
    }

    private static List<String> workersOfTries(SchedulerBench bench, int tries) {
        List<String> workers = new ArrayList<>(List.of(workerOf(bench)));
        while (workers.size() < tries) {
            fail(bench);
            workers.add(nextTry(bench));
        }
        return workers;
    }

    /** Returns the instructions of the decision that excludes the worker. */
    private List<Instruction> excludeA() {
        List<Instruction> last = List.of();
        for (int graphs = 0; graphs < 3; graphs++) {
            SchedulerBench bench = graph(PATIENT, "a", "b");
            fail(bench);
            bench.complete(nextTry(bench), Completions.INLINE, 0);
            last = bench.instructions;
        }
        return last;
    }

    @Test
    void aTaskTriesEveryWorkerAndThenAvoidsOnlyTheLastOne() {
        assertThat(workersOfTries(graph(PATIENT, "a", "b", "c"), 5)).containsExactly("a", "b", "c", "a", "b");
    }

    @Test
    void aTaskStaysIfNoOtherWorkerCanRunIt() {
        assertThat(workersOfTries(graph(PATIENT.withNode("node-b"), "a", "b"), 3))
                .containsOnly("b");
    }

    @Test
    void aPartitionMovesAfterItsSecondFailure() {
        TaskOptions bound = new Affinity(1, 0, 1)
                .bind(Task.call(String::length, "a").withOptions(PATIENT))
                .options();
        List<String> workers = workersOfTries(graph(bound, "a", "b"), 3);
        assertThat(workers.get(1)).isEqualTo(workers.get(0)).isNotEqualTo(workers.get(2));
    }

    @Test
    void theNextSupervisorKnowsWhereATaskHasFailed() {
        SchedulerBench bench = graph(PATIENT, "a");
        fail(bench);
        bench.crash();
        bench.inventory("a", NONE, NONE, NONE);
        bench.join("b");
        assertThat(nextTry(bench)).isEqualTo("b");
    }

    @Test
    void aWorkerRetriesByItselfUntilASecondOneJoins() {
        SchedulerBench bench = graph(PATIENT, "a");
        assertThat(bench.sent("a", ToWorker.ReportRetries.class)).isEmpty();
        bench.join("b");
        assertThat(bench.sent("a", ToWorker.ReportRetries.class)).hasSize(1);
    }

    @Test
    void anExclusionProtectsLaterGraphsAndIsShownUntilItEnds() {
        List<Instruction> logged = excludeA();
        SchedulerBench later = graph(TaskOptions.DEFAULT, "a", "b");
        String message = later.scheduler.status(new GraphId("later")).message().orElseThrow();

        assertThat(workerOf(later)).isEqualTo("b");
        assertThat(later.scheduler.balancer().failing().avoids(0, 0)).isTrue();
        assertThat(message).contains("node-a is excluded", "IOException").doesNotContain("private");
        assertThat(logged).contains(new Instruction.Warn(message));

        later.now += 61_000_000_000L;
        later.decide();
        assertThat(later.scheduler.balancer().failing().avoids(0, 0)).isFalse();
        assertThat(later.scheduler.status(new GraphId("later")).message()).isEmpty();
    }

    @Test
    void anExcludedWorkerStillGetsWhatNoOtherCanRun() {
        excludeA();
        assertThat(workerOf(graph(TaskOptions.DEFAULT, "a"))).isEqualTo("a");
        assertThat(workerOf(graph(TaskOptions.DEFAULT.withNode("node-a"), "a", "b")))
                .isEqualTo("a");
    }
}
