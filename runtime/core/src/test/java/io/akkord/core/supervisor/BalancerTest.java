package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Affinity;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.load.LoadReport;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.GraphState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BalancerTest {
    private static final int[] NONE = {};
    private static final int[] FIRST = {0};
    private static final Load ONE = Load.NONE.plus(Footprint.SLOT, 1);
    private static final long SECOND = 1_000_000_000;

    private final ClusterLoad cluster = new ClusterLoad();
    private final SchedulerBench bench = new SchedulerBench();
    private boolean hasOffer;

    BalancerTest() {
        List<WorkerInfo> workers = Stream.of("a", "b")
                .map(id -> new WorkerInfo(id, 1, 1, id, Set.of(), 1, Map.of(), 0, "", "", 0))
                .toList();
        cluster.follow(new Roster(1, workers, Set.of(), List.of(), List.of()), roster -> {});
        bench.scheduler.balancer().connect(cluster, "graph", () -> hasOffer = true);
        bench.scheduler.workers(workers);
    }

    private void decide() {
        do {
            hasOffer = false;
            bench.decide();
        } while (hasOffer);
    }

    private void receive(String worker, ToSupervisor message) {
        bench.scheduler.received(bench.number(worker), message);
        decide();
    }

    private String workerOf(int task) {
        return bench.view().workers().id(bench.view().tasks().worker(task));
    }

    /** Another graph occupies the worker of a task. Returns the requests that this worker then receives. */
    private List<ToWorker.Yield> stall(int task) {
        cluster.reported(workerOf(task), 1, LoadReport.of(ONE));
        receive(workerOf(task), new ToSupervisor.Backlog(new int[] {task}, attemptOf(task), NONE, Load.NONE, 1));
        return bench.sent(workerOf(task), ToWorker.Yield.class);
    }

    private void moveFirstTask() {
        int request = stall(0).get(0).request();
        receive(workerOf(0), new ToSupervisor.Yielded(request, FIRST, attemptOf(0)));
    }

    private int[] attemptOf(int task) {
        return new int[] {bench.view().tasks().attempt(task)};
    }

    private void submit(TaskOptions options, int[]... inputs) {
        bench.submit(options, GraphOptions.DEFAULT, false, NONE, inputs);
    }

    private Load loadOf(String worker) {
        return cluster.of(new WorkerInfo(worker, 1, 1, "", Set.of(), 1, Map.of(), 0, "", "", 0))
                .total();
    }

    @Test
    void aChainAvoidsTheWorkerThatAnotherGraphOccupies() {
        cluster.reported("a", 1, LoadReport.of(ONE));

        bench.submit(IntStream.range(0, 20)
                .mapToObj(task -> task == 0 ? NONE : new int[] {task - 1})
                .toArray(int[][]::new));

        assertThat(bench.dispatched("a")).isEmpty();
        assertThat(loadOf("b")).isEqualTo(ONE);
    }

    @Test
    void anEffectMovesOnlyAfterItsWorkerHasConfirmedThatItHasNotBegun() {
        submit(TaskOptions.DEFAULT.asEffect(), NONE);
        int request = stall(0).get(0).request();
        assertThat(loadOf("b")).as("the slot that is kept").isEqualTo(ONE);

        bench.now += 60 * SECOND;
        decide();
        assertThat(workerOf(0)).isEqualTo("a");
        assertThat(loadOf("b")).isEqualTo(Load.NONE);

        receive("a", new ToSupervisor.Yielded(request, FIRST, new int[] {1}));
        assertThat(bench.dispatched("b")).containsExactly(0);
        assertThat(bench.view().counts().attemptsLost()).isZero();
    }

    @Test
    void aTaskThatHasBegunMeanwhileStaysAndItsSlotIsReleased() {
        submit(TaskOptions.DEFAULT, NONE);

        receive("a", new ToSupervisor.Yielded(stall(0).get(0).request(), NONE, NONE));

        assertThat(workerOf(0)).isEqualTo("a");
        assertThat(loadOf("b")).isEqualTo(Load.NONE);
    }

    @Test
    void anEffectThatHasMovedCanStillBeRecalledByAPause() {
        submit(TaskOptions.DEFAULT.asEffect(), NONE);
        moveFirstTask();
        assertThat(bench.view().retries().isRecalled(0, 2)).isFalse();

        assertThat(GraphState.fromSnapshot(bench.state.toSnapshot())
                        .view()
                        .retries()
                        .isEmpty())
                .isFalse();

        bench.scheduler.pausing().pause("ada", "", 0);
        receive("b", new ToSupervisor.Refused(FIRST, new int[] {2}));
        bench.crash();

        assertThat(bench.view().retries().isRecalled(0, 2)).isTrue();
    }

    @Test
    void aMoveThatMeetsAPauseCountsAsOneRecall() {
        submit(TaskOptions.DEFAULT.asEffect(), NONE);
        int request = stall(0).get(0).request();
        bench.scheduler.pausing().pause("ada", "", 0);
        receive("a", new ToSupervisor.Yielded(request, FIRST, new int[] {1}));

        bench.scheduler.pausing().unpause("ada", 0);
        decide();

        assertThat(bench.dispatched("b")).containsExactly(0);
        assertThat(bench.view().retries().isRecalled(0, 2))
                .as("while the effect may be running")
                .isFalse();
    }

    @Test
    void aTaskWithALargeInputWaitsAsLongAsTheTransferWouldTake() {
        submit(TaskOptions.DEFAULT.withExpectedRun(Duration.ofSeconds(1)), NONE, FIRST);
        bench.completeSized("a", Completions.HELD, 1L << 30, 0);

        assertThat(stall(1)).isEmpty();
        assertThat(bench.scheduler.mayUseFreeSlot(SECOND / 2)).isFalse();
        assertThat(bench.scheduler.mayUseFreeSlot(2 * SECOND)).isTrue();

        bench.now = 2 * SECOND;
        decide();
        assertThat(bench.sent("a", ToWorker.Yield.class)).hasSize(1);
    }

    @Test
    void theLaterTasksOfAPartitionFollowTheOneThatHasMoved() {
        submit(
                new Affinity(1, 0, 1)
                        .bind(Task.call(String::length, "a"))
                        .options()
                        .asEffect(),
                NONE,
                FIRST);
        String home = workerOf(0);
        moveFirstTask();
        cluster.reported(home, 1, LoadReport.of(Load.NONE));

        bench.complete(workerOf(0), Completions.INLINE, 0);

        assertThat(workerOf(1)).isNotEqualTo(home);
    }

    @Test
    void aStrategyWithFixedPlacesKeepsThem() {
        bench.submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT.withSharding(ShardingStrategy.HASH), false, NONE, NONE);

        assertThat(stall(0)).isEmpty();
    }

    @Test
    void aTaskBetweenTwoPollsLeavesItsSlotToTheNextOne() {
        submit(TaskOptions.DEFAULT.withExpectedRun(Duration.ofSeconds(1)), NONE, NONE, NONE, NONE);

        receive("a", new ToSupervisor.Backlog(NONE, NONE, NONE, ONE, 1));

        assertThat(bench.dispatched("a")).containsExactly(2);
    }

    @Test
    void aCancelledGraphLeavesNoLoad() {
        submit(TaskOptions.DEFAULT, NONE);
        assertThat(loadOf("a")).isEqualTo(ONE);

        bench.scheduler.interventions().cancel("enough", 0);
        decide();

        assertThat(loadOf("a")).isEqualTo(Load.NONE);
    }

    @Test
    void aTaskThatStallsAfterEachMoveWaitsBeforeTheNextOne() {
        submit(TaskOptions.DEFAULT, NONE);
        for (String source : List.of("a", "b")) {
            moveFirstTask();
            cluster.reported(source, 1, LoadReport.of(Load.NONE));
        }

        assertThat(stall(0)).isEmpty();

        bench.now += SECOND;
        decide();
        assertThat(bench.sent("a", ToWorker.Yield.class)).hasSize(1);
    }

    @Test
    void aWorkerOnWhichTasksKeepFailingAttractsNoneForAWhile() {
        submit(TaskOptions.DEFAULT.withExpectedRun(Duration.ofSeconds(1)), NONE, NONE, NONE, NONE);
        IntStream.rangeClosed(1, 3).forEach(task -> bench.fail("b", task));

        assertThat(stall(0)).isEmpty();

        bench.now += 11 * SECOND;
        decide();
        assertThat(bench.sent("a", ToWorker.Yield.class)).hasSize(1);
    }
}
