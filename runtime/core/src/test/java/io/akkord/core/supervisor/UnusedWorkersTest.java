package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.TaskOptions;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnusedWorkersTest {

    private static final int[] NONE = {};

    private static SchedulerBench cluster(int workers) {
        SchedulerBench bench = new SchedulerBench();

        for (int i = 0; i < workers; i++) {
            bench.present.put("w" + i, new WorkerInfo("w" + i, 1, 1, "n" + i, Set.of(), 1, Map.of(), 0, "", "", 0));
        }
        bench.scheduler.workers(List.copyOf(bench.present.values()));
        return bench;
    }

    private static SchedulerBench oneTaskOn(String node, int workers) {
        return cluster(workers).submit(TaskOptions.DEFAULT.withNode(node), GraphOptions.DEFAULT, false, NONE, NONE);
    }

    @Test
    void oneTaskWritesTheSameWithOneWorkerAndWithThousands() {
        SchedulerBench small = oneTaskOn("n0", 1);
        SchedulerBench large = oneTaskOn("n1500", 2000);

        assertThat(large.dispatched("w1500")).containsExactly(0);
        assertThat(large.journal).hasSameSizeAs(small.journal);
        assertThat(large.state.toSnapshot()).hasSizeLessThan(small.state.toSnapshot().length + 100);
    }

    @Test
    void aGraphThatDispatchesNothingRecordsNoWorker() {
        assertThat(oneTaskOn("absent", 3).events(GraphEvent.WorkerSeen.class)).isEmpty();
    }

    @Test
    void unusedWorkersJoinDrainAndDieWithoutAnEvent() {
        SchedulerBench bench = oneTaskOn("n1", 3);
        int events = bench.journal.size();

        bench.join("new");
        bench.scheduler.leaving(Set.of("w2"));
        bench.leave("w0");
        bench.leave("w2");

        assertThat(bench.journal).hasSize(events);
    }

    @Test
    void aLaterSupervisorKeepsTheRecordedNumbersAndFillsTheGaps() {
        SchedulerBench bench = cluster(5)
                .submitRows(
                        List.of(
                                TaskOptions.DEFAULT.withNode("n3"),
                                TaskOptions.DEFAULT.withNode("n2").asEffect()),
                        new int[] {0, 1},
                        NONE,
                        new int[] {0});

        bench.present.remove("w0");
        bench.crash();
        bench.inventory("w3", NONE, new int[] {0}, new int[] {1});
        bench.complete("w3", Completions.INLINE, 0);

        assertThat(bench.events(GraphEvent.WorkerSeen.class))
                .containsExactly(new GraphEvent.WorkerSeen(3, "w3", "n3"), new GraphEvent.WorkerSeen(1, "w2", "n2"));
        GraphState restored = GraphState.fromSnapshot(bench.state.toSnapshot());
        assertThat(restored.view().workers().find("w3")).isEqualTo(3);
        assertThat(restored.toSnapshot()).isEqualTo(bench.state.toSnapshot());
    }

    @Test
    void aCopyOfAStragglerCanGoToAnUnusedWorker() {
        SchedulerBench bench = cluster(3)
                .submit(
                        TaskOptions.DEFAULT.withExpectedRun(Duration.ofSeconds(1)),
                        GraphOptions.DEFAULT.withSpeculation(2),
                        false,
                        NONE,
                        NONE,
                        NONE);
        int straggler = bench.dispatched("w0").get(0);

        bench.now += 10_000_000_000L;
        bench.scheduler.received(
                0, new ToSupervisor.Executing(new int[] {straggler}, new int[] {1}, new int[] {10_000_000}, false));
        bench.decide();

        assertThat(bench.dispatched("w2")).containsExactly(straggler);
    }

    @ParameterizedTest
    @EnumSource(names = {"HASH", "RANDOM", "RANGE", "LEAST_LOADED"})
    void aReplayChoosesTheRecordedWorker(ShardingStrategy strategy) {
        SchedulerBench bench = cluster(20)
                .submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT.withSharding(strategy), false, NONE, new int[6][0]);

        List<PlacementReplay.Dispatched> found = new ArrayList<>();
        for (int task = 0; task < 6; task++) {
            PlacementReplay replay = new PlacementReplay(SchedulerSettings.USUAL);
            for (GraphEvent event : bench.journal) {
                replay.apply(event, task, found::add);
            }
        }

        assertThat(found).hasSize(6).allMatch(dispatch -> dispatch.again() == dispatch.worker());
    }
}
