package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Affinity;
import io.akkord.core.allocation.SlotGrant;
import io.akkord.core.allocation.SlotShape;
import io.akkord.core.allocation.SlotUsage;
import io.akkord.core.allocation.Want;
import io.akkord.core.load.RunTimes;
import io.akkord.core.message.Completions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GrantedSlotsTest {
    private static final int[] NONE = {};
    private static final long SECOND = 1_000_000_000L;

    private final RunTimes runTimes = new RunTimes();
    private SchedulerBench bench;
    private TaskSizes sizes;
    private Rationing rationing = Rationing.CONTENDED;

    private void submit(TaskOptions options, int tasks) {
        int[][] inputs = new int[tasks][0];
        bench = new SchedulerBench().submit(options, GraphOptions.DEFAULT, false, NONE, inputs);
        sizes = new TaskSizes(bench.view(), SchedulerSettings.USUAL, runTimes);
        grant();
        bench.join("a");
        bench.join("b");
    }

    private SlotUsage grant(String... workers) {
        bench.scheduler
                .slots()
                .begin(
                        rationing,
                        Stream.of(workers)
                                .map(worker -> new SlotGrant(1, SlotShape.keyOf(worker), SlotShape.PLAIN))
                                .toList(),
                        sizes);
        bench.decide();
        return bench.scheduler.slots().usage(bench.now);
    }

    private int inFlight(String worker) {
        int number = bench.view().workers().find(worker);
        return number < 0 ? 0 : bench.view().workers().inFlight(number);
    }

    private void learn(long micros) {
        runTimes.learn(RunTimes.key(bench.view().graph(), 0), micros, RunTimes.RELIABLE_SAMPLES);
        sizes.exchange();
    }

    @Test
    void aGrantPaysForOneTaskOfUnknownLengthOnItsWorker() {
        submit(TaskOptions.DEFAULT, 5);

        assertThat(grant("b").wants()).containsExactly(new Want(SlotShape.PLAIN, 4, Want.WHOLE, 0, 0));
        assertThat(List.of(inFlight("a"), inFlight("b"))).containsExactly(0, 1);
    }

    @Test
    void aGraphExpectsTheRunTimeThatAnEarlierOneHasShown() {
        submit(TaskOptions.DEFAULT, 2);
        grant("a");
        bench.complete("a", Completions.INLINE, 0);
        long shown = bench.view().costs().overallMicros();
        sizes.exchange();

        submit(TaskOptions.DEFAULT, 3);
        assertThat(grant().wants().get(0).micros()).isPositive().isEqualTo(shown);
        assertThat(grant().remainingMicros()).isEqualTo(3 * shown);
    }

    @Test
    void shortTasksShareAGrantAndCountInFullOnceTheyAreOverdue() {
        submit(TaskOptions.DEFAULT, 3);
        learn(10_000);
        assertThat(grant("a").holdings().get(0).slots()).isEqualTo(300);

        bench.now += SECOND;
        assertThat(grant().holdings().get(0).slots()).isGreaterThanOrEqualTo(Want.WHOLE);
    }

    @Test
    void besideReservedSlotsTheRunTimesOfOtherGraphsAreNotTrusted() {
        rationing = Rationing.BESIDE_RESERVE;
        submit(TaskOptions.DEFAULT, 3);
        learn(10_000);
        grant("a");

        assertThat(inFlight("a")).isOne();
    }

    @Test
    void aTaskThatDoesNotRunFreesItsSlotButStillCountsAgainstAQuota() {
        rationing = Rationing.QUOTA;
        submit(TaskOptions.DEFAULT, 1);
        assertThat(grant("a").quotaOnly()).isZero();

        bench.now += 3 * SECOND;
        assertThat(grant().holdings()).isEmpty();
        assertThat(grant().quotaOnly()).isOne();
    }

    @Test
    void aWorkerWhoseGrantWasOfNoUseIsLeftOutForAWhile() {
        submit(TaskOptions.DEFAULT, 1);
        assertThat(grant("stranger").wants().get(0).shape().excluded()).containsExactly(SlotShape.keyOf("stranger"));

        bench.now += SECOND;
        assertThat(grant().wants().get(0).shape()).isEqualTo(SlotShape.PLAIN);
    }

    @Test
    void aPartitionFirstWaitsForItsOwnWorkerAndThenAcceptsAnother() {
        Affinity partition = new Affinity(1, 0, 1);
        List<String> workers = List.of("a", "b");
        String other = workers.get(1 - partition.choose(workers));
        submit(partition.bind(Task.call(String::length, "a")).options(), 1);
        assertThat(grant().wants().get(0).shape().only())
                .isEqualTo(SlotShape.keyOf(workers.get(partition.choose(workers))));

        bench.now += SECOND;
        assertThat(grant().wants().get(0).shape()).isEqualTo(SlotShape.PLAIN);
        grant(other);
        assertThat(inFlight(other)).isOne();
    }
}
