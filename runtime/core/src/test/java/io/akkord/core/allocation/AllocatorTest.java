package io.akkord.core.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.load.Load;
import io.akkord.core.load.LoadReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllocatorTest {
    private static final long ID = 7;
    private static final long SECOND = 1_000_000_000L;
    private static final SlotShape SLOT = shape(TaskOptions.DEFAULT);

    private final ClusterLoad loads = new ClusterLoad();
    private final List<String> woken = new ArrayList<>();
    private final Allocator allocator = new Allocator(ID, Pools.NONE, woken::add);
    private long now;
    private int submissions;
    private boolean quick;
    private long micros = 1_000_000;

    /** Stands for a supervisor, whose tasks run until the test ends them. */
    private final class Job {
        final String name;
        final Entitlement entitlement;
        final SlotShape shape;
        final List<Holding> running = new ArrayList<>();
        Allocation answer = new Allocation(0, 0, false, List.of(), "", false, false);
        int ready;
        long lastGrant;

        Job(String name, String owner, SlotShape shape, int ready) {
            this.name = name;
            this.shape = shape;
            this.ready = ready;
            this.entitlement =
                    new Entitlement(owner, owner.equals("limited") ? 2 : 0, owner, 0, false, 1, submissions++);
        }

        SlotClaim claim() {
            List<Want> wants = ready > 0 ? List.of(new Want(shape, ready, Want.WHOLE, micros, 0)) : List.of();
            return new SlotClaim(
                    name,
                    entitlement,
                    new SlotUsage(List.copyOf(running), 0, wants, false, quick, 0, ready * micros),
                    true,
                    answer.allocator(),
                    lastGrant);
        }

        Job report() {
            allocator.claim(claim(), next -> answer = next, now);
            allocator.allocate(now);
            return this;
        }

        Job useGrants() {
            for (SlotGrant grant : answer.grants()) {
                if (grant.number() > lastGrant) {
                    lastGrant = grant.number();
                    ready--;
                    running.add(Holding.of(grant.worker(), shape.footprint(), Want.WHOLE));
                }
            }
            return this;
        }
    }

    private static SlotShape shape(TaskOptions options) {
        return new SlotShape(Footprint.of(false, options), options.role(), SlotShape.ANY, Set.of());
    }

    private void workers(int count, int slots) {
        List<WorkerInfo> all = IntStream.range(0, count)
                .mapToObj(number ->
                        new WorkerInfo("w" + number, 1, 1, "node", Set.of(), slots, Map.of("gpu", 2), 0, "", "", 0))
                .toList();
        loads.follow(new Roster(count, all, Set.of(), List.of(), List.of()), roster -> {});
        allocator.workers(loads.available(), now);
        allocator.allocate(now);
    }

    private Job start(String name, String owner, SlotShape shape, int tasks) {
        return new Job(name, owner, shape, tasks).report().useGrants().report();
    }

    private void pass(int seconds, Job... alive) {
        for (int second = 0; second < seconds; second++) {
            now += SECOND;
            Arrays.stream(alive).forEach(Job::report);
            allocator.eachSecond(now);
            allocator.allocate(now);
        }
    }

    @Test
    void grantsAreNeededOnlyWhileTwoGraphsWait() {
        workers(1, 1);
        Job first = start("first", "ada", SLOT, 5);
        assertThat(first.answer.contended()).isFalse();

        start("second", "ada", SLOT, 1);
        assertThat(first.answer.contended()).isTrue();

        allocator.release("second", now);
        pass(3, first);
        assertThat(first.answer.contended()).isFalse();
    }

    @Test
    void theReasonForAWaitNamesOnlyGraphsOfTheSameOwner() {
        workers(1, 1);
        start("secret", "ben", SLOT, 1);
        start("early", "ada", SLOT, 1);

        assertThat(start("late", "ada", SLOT, 1).answer.reason())
                .isEqualTo(
                        "waits for a slot in pool ada, behind graph early; the most slots are used by a graph of ben in pool ben");
    }

    @Test
    void theGrantOfASilentSupervisorGoesToTheNextGraph() {
        workers(1, 1);
        new Job("dead", "ada", SLOT, 1).report();
        Job next = start("next", "ada", SLOT, 1);
        assertThat(next.answer.grants()).isEmpty();

        pass(3, next);
        assertThat(next.answer.grants()).hasSize(1);
    }

    @Test
    void aSlotThatItsWorkerReportsAsBlockedIsNotGranted() {
        workers(1, 3);
        loads.reported("w0", 1, new LoadReport(Load.NONE, 2, GraphOrdering.FAIR_SHARE));
        allocator.workers(loads.available(), now);

        assertThat(start("batch", "ada", SLOT, 5).running).hasSize(1);
    }

    @Test
    void aReservationPausesForATaskThatTheRunningOneMayBeWaitingFor() {
        workers(1, 2);
        Job consumer = start("consumer", "ada", SLOT, 1);
        Job large = start("large", "ada", shape(TaskOptions.DEFAULT.withSlots(2)), 1);
        Job another =
                start("another", "ada", shape(TaskOptions.DEFAULT.withSlots(2).withResource("gpu", 1)), 1);
        Job producer = start("producer", "ada", SLOT, 1);

        pass(9, consumer, large, another, producer);
        assertThat(producer.answer.grants()).isEmpty();
        pass(1, consumer, large, another, producer);
        assertThat(producer.answer.grants()).hasSize(1);
    }

    @Test
    void parkedGraphsCountAsDemandAndOnlyTheFirstAreWokenForANewWorker() {
        IntStream.range(0, 50_000)
                .forEach(number -> allocator.park(new Job("g" + number, "ada", SLOT, 1).claim(), now));
        pass(60);
        assertThat(woken).isEmpty();
        assertThat(allocator.eachSecond(now))
                .containsExactly(new PoolUse("ada", Pool.DEFAULT, 0, 50_000, 50_000, 50_000_000_000L));

        workers(1, 1);
        assertThat(woken).hasSize(16).startsWith("g0", "g1");
    }

    @Test
    void aParkedGraphThatNoWorkerMayRunIsWoken() {
        workers(1, 1);
        allocator.park(new Job("bound", "ada", shape(TaskOptions.DEFAULT.withRole("gone")), 1).claim(), now);
        pass(1);

        assertThat(woken).containsExactly("bound");
    }

    @Test
    void graphsThatWaitOnlyForTheirQuotaLeaveTheClusterUncontended() {
        workers(1, 8);
        start("first", "limited", SLOT, 5);

        assertThat(start("second", "limited", SLOT, 5).answer.contended()).isFalse();
    }

    @Test
    void aNewAllocatorHearsFromRunningGraphsBeforeItGrantsUnderAQuota() {
        workers(1, 8);
        allocator.recover(now);
        Job waiting = start("waiting", "limited", SLOT, 5);
        Job running = new Job("running", "limited", SLOT, 0);
        running.running.add(Holding.of(SlotShape.keyOf("w0"), Footprint.SLOT, Want.WHOLE));
        pass(3, waiting, running);

        assertThat(waiting.useGrants().running).hasSize(1);
    }

    @Test
    void aBacklogOfStepsLeavesTheQuotaToAnEarlierGraph() {
        workers(1, 8);
        start("blocker", "limited", SLOT, 2);
        Job earlier = start("earlier", "limited", SLOT, 1);
        Job steps = start("steps", "limited", SlotShape.STEP, 100);
        allocator.release("blocker", now);
        allocator.allocate(now);

        assertThat(List.of(earlier, steps)).allMatch(job -> job.answer.grants().size() == 1);
    }

    @Test
    void aFewGraphsOfQuickTasksNeedGrantsOnlyIfTheirPoolsDiffer() {
        workers(1, 1);
        quick = true;
        start("first", "ada", SLOT, 5);

        assertThat(start("second", "ada", SLOT, 5).answer.contended()).isFalse();
        assertThat(start("third", "ben", SLOT, 5).answer.contended()).isTrue();
    }

    @Test
    void workThatWasParkedWithoutAnEstimateGetsThatOfLiveGraphs() {
        micros = 0;
        allocator.park(new Job("early", "ada", SLOT, 10).claim(), now);
        micros = 500;
        start("live", "ada", SLOT, 1);

        assertThat(allocator.eachSecond(now).get(0).passivatedMicros()).isEqualTo(5_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void lateAndRepeatedReportsExceedNeitherWorkersNorQuotasAndAllTasksRun(long seed) {
        workers(3, 3);
        Random dice = new Random(seed);
        List<SlotShape> shapes = List.of(
                SLOT, shape(TaskOptions.DEFAULT.withSlots(2)), shape(TaskOptions.DEFAULT.withResource("gpu", 1)));
        List<Job> jobs = IntStream.range(0, 9)
                .mapToObj(number -> new Job("g" + number, number < 4 ? "limited" : "ada", shapes.get(number % 3), 10))
                .toList();
        for (int step = 0; step < 8_000; step++) {
            now += SECOND / 100;
            Job job = jobs.get(dice.nextInt(jobs.size()));
            switch (dice.nextInt(3)) {
                case 0 -> job.report();
                case 1 -> job.useGrants();
                default -> job.running.removeIf(any -> dice.nextBoolean());
            }
            Map<Long, Occupancy> used = new HashMap<>();
            jobs.forEach(each -> each.running.forEach(task ->
                    used.computeIfAbsent(task.worker(), any -> new Occupancy()).add(task, 1)));
            assertThat(used.values()).allMatch(worker -> worker.slots() <= 3_000 && worker.of("gpu") <= 2_000);
            assertThat(jobs.stream()
                            .limit(4)
                            .flatMap(each -> each.running.stream())
                            .mapToInt(Holding::slots)
                            .sum())
                    .isLessThanOrEqualTo(2_000);
        }
        assertThat(jobs).allMatch(job -> job.ready == 0);
    }

    @Test
    void aParkedGraphAsksForTheSlotsOfItsTasksAndNoMoreHoweverLongTheyAre() {
        allocator.park(new Job("wide", "ada", shape(TaskOptions.DEFAULT.withSlots(4)), 1).claim(), now);
        micros = 3_600_000_000L;
        allocator.park(new Job("long", "ada", SLOT, 1).claim(), now);

        assertThat(allocator.eachSecond(now)).containsExactly(new PoolUse("ada", Pool.DEFAULT, 0, 2, 5, 34_000_000));
    }
}
