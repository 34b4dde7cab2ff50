package io.akkord.simulation.sharing;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.RetryPolicy;
import io.akkord.api.TaskOptions;
import io.akkord.core.allocation.Pool;
import io.akkord.core.load.GraphOrdering;
import io.akkord.simulation.scenario.WorkerSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class AllocationTest {
    private static final Duration SECOND = ofSeconds(1);
    private static final Job ONE = Job.single(SECOND);
    private static final GraphOptions URGENT = GraphOptions.DEFAULT.withPriority(1);

    private static Job batch(String owner, int seconds, int taskMillis) {
        return Job.batch(seconds * 1000 / taskMillis, ofMillis(taskMillis)).ownedBy(owner);
    }

    /** Returns the run time, in seconds, of the tasks that some jobs began within a period. */
    private static double work(SharingReport report, Predicate<Job> jobs, Duration from, Duration to) {
        return report.graphs().stream()
                        .filter(graph -> jobs.test(graph.job()))
                        .flatMap(graph -> graph.starts().stream()
                                .filter(start -> start.at().compareTo(from) >= 0
                                        && start.at().compareTo(to) < 0)
                                .map(start ->
                                        graph.job().steps().get(start.task()).time()))
                        .mapToLong(Duration::toNanos)
                        .sum()
                / 1e9;
    }

    private static double slots(SharingReport report, String owner, int from, int to) {
        return work(report, job -> job.owner().equals(owner), ofSeconds(from), ofSeconds(to)) / (to - from);
    }

    private static SharingReport.Graph last(SharingReport report) {
        return report.graphs().get(report.graphs().size() - 1);
    }

    private static Pool ordered(GraphOrdering ordering) {
        return new Pool(1, 0, Optional.of(ordering));
    }

    @ParameterizedTest
    @CsvSource({"4, 2, 1000, 1000", "1, 1, 300, 300", "3, 1, 1000, 200", "2, 2, 1000, 10", "2, 2, 30, 30"})
    void twoOwnersShareEquallyHoweverManyGraphsEachSubmits(int workers, int slots, int manyMillis, int oneMillis) {
        int all = workers * slots;
        SharingReport report = SharingScenario.on(workers, slots)
                .coordinators(2)
                .submit(ZERO, 30, batch("many", all, manyMillis))
                .submit(ofSeconds(6), batch("one", 15 * all, oneMillis))
                .run();

        assertThat(slots(report, "many", 1, 6) / all).isGreaterThan(0.93);
        assertThat(slots(report, "one", 8, 32) / all).isBetween(0.45, 0.55);
        assertThat(slots(report, "many", 8, 32) / all).isBetween(0.45, 0.55);
    }

    @ParameterizedTest
    @CsvSource({"3, 0.70, 0.80", "100, 0.95, 1"})
    void graphsShareByTheirWeights(int weight, double least, double most) {
        Job heavy = batch("ada", 200, 1000).withOptions(GraphOptions.DEFAULT.withWeight(weight));
        SharingReport report = SharingScenario.on(2, 2)
                .submit(ZERO, batch("ada", 200, 1000))
                .submit(SECOND, heavy)
                .run();

        assertThat(work(report, heavy::equals, ofSeconds(5), ofSeconds(45)) / 160)
                .isBetween(least, most);
    }

    @Test
    void poolsShareByTheirWeights() {
        SharingReport report = SharingScenario.on(4, 2)
                .pool("ben", new Pool(3, 0, Optional.empty()))
                .submit(ZERO, batch("ada", 200, 500))
                .submit(ZERO, batch("ben", 200, 500))
                .run();

        assertThat(slots(report, "ben", 3, 23)).isBetween(5.6, 6.4);
    }

    @Test
    void aPoolIsMeasuredByTheResourceOfWhichItUsesTheLargestPart() {
        SharingReport report = SharingScenario.on(List.of(WorkerSpec.of(12).withResource("gpu", 6)))
                .submit(ZERO, batch("ada", 400, 1000))
                .submit(ZERO, batch("ben", 200, 1000).withTasks(task -> task.withResource("gpu", 1)))
                .run();

        assertThat(slots(report, "ben", 5, 35)).isBetween(3.6, 4.4);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void anUrgentGraphIsOvertakenByAtMostOneTaskForEachSlot(int graphs) {
        SharingReport report = SharingScenario.on(4, 2)
                .coordinators(3)
                .submit(ZERO, graphs, Job.batch(300 / graphs, SECOND))
                .submit(ofMillis(4_950), ONE.withOptions(URGENT))
                .run();

        assertThat(work(
                        report,
                        job -> true,
                        last(report).submitted(),
                        last(report).firstStart()))
                .isLessThanOrEqualTo(8);
    }

    @Test
    void thePrioritiesOfOneOwnerTakeNothingFromAnother() {
        SharingReport report = SharingScenario.on(2, 2)
                .submit(ZERO, batch("ada", 60, 500).withOptions(URGENT))
                .submit(ZERO, batch("ben", 60, 500))
                .run();

        assertThat(slots(report, "ben", 3, 23)).isBetween(1.8, 2.2);
    }

    @Test
    void aMinuteOfWaitingOutweighsOnePointOfPriority() {
        SharingReport report = SharingScenario.on(1, 2)
                .submit(ZERO, 2, Job.batch(100, SECOND).withOptions(URGENT))
                .submit(ofSeconds(5), ONE)
                .run();

        assertThat(last(report).waited()).isBetween(ofSeconds(58), ofSeconds(64));
    }

    @ParameterizedTest
    @EnumSource(names = {"SHORTEST_JOB", "SHORTEST_REMAINING"})
    void shortJobsFirstBeatsTheIdealFirstComeQueue(GraphOrdering ordering) {
        List<Arrival> trace = Arrival.heavyTailed(400, 3.6, 5).stream()
                .map(arrival -> new Arrival(arrival.at(), arrival.job().withHints()))
                .toList();
        SharingReport report = SharingScenario.on(2, 2)
                .coordinators(2)
                .pool(ONE.owner(), ordered(ordering))
                .submit(trace)
                .run();

        assertThat(report.meanWait())
                .isLessThan(report.idealMeanWait().multipliedBy(2).dividedBy(3));
    }

    @Test
    void smallGraphsThatHaveBegunFinishBeforeLaterOnesBegin() {
        SharingReport report = SharingScenario.on(2, 2)
                .submit(ZERO, 40, Job.chain(4, ofMillis(500)).withTasks(TaskOptions::asEffect))
                .run();

        assertThat(report.graphs().stream().filter(graph -> graph.ended().toSeconds() < 11))
                .hasSizeGreaterThanOrEqualTo(16);
    }

    @Test
    void aChainThatWasSentInAdvanceLetsAnUrgentGraphIn() {
        SharingReport report = SharingScenario.on(1, 1)
                .submit(ZERO, Job.chain(30, SECOND))
                .submit(ofMillis(2_100), 3, ONE.withOptions(URGENT))
                .run();

        assertThat(last(report).response()).isLessThan(ofSeconds(6));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLargeRequestGetsAReservation(boolean asksForSlots) {
        Job small = Job.of(IntStream.range(0, 400)
                .mapToObj(task ->
                        new Job.Step(ofMillis(600 + task * 37 % 400), TaskOptions.DEFAULT.withResource("gpu", 1)))
                .toList());
        Job large = ONE.withOptions(URGENT)
                .withTasks(task -> asksForSlots ? task.withSlots(6) : task.withResource("gpu", 3));
        WorkerSpec worker = WorkerSpec.of(6).withResource("gpu", 4);
        SharingReport report = SharingScenario.on(List.of(worker, worker))
                .submit(ZERO, 2, small)
                .submit(ofSeconds(10), large)
                .run();

        assertThat(last(report).waited()).isLessThan(ofMillis(1_100));
    }

    @Test
    void reservedSlotsStayFreeBesideABatchOfLongTasks() {
        SharingReport report = SharingScenario.on(2, 2)
                .pool("stream", new Pool(1, 1, Optional.empty()))
                .submit(ZERO, Job.batch(100, ofMillis(1)))
                .submit(ofSeconds(2), batch("batch", 300, 50_000))
                .submit(ofSeconds(10), ONE.ownedBy("stream"))
                .run();

        assertThat(work(report, job -> job.owner().equals("batch"), ZERO, ofSeconds(40)))
                .isEqualTo(150);
        assertThat(last(report).waited()).isLessThan(ofMillis(50));
    }

    @Test
    void prioritiesHoldWithinAQuota() {
        SharingReport report = SharingScenario.on(2, 2)
                .quota(ONE.owner(), 2)
                .submit(ZERO, 40, ONE)
                .submit(ofSeconds(5), ONE.withOptions(URGENT))
                .run();

        assertThat(slots(report, ONE.owner(), 0, 18)).isBetween(1.9, 2.0);
        assertThat(last(report).waited()).isLessThan(ofMillis(1_100));
    }

    @Test
    void queuedGraphsArePassivatedOnceAndKeepTheirOrderWithoutIdleSlots() {
        List<Arrival> queue = IntStream.range(0, 300)
                .mapToObj(graph -> new Arrival(ofMillis(10L * graph), ONE))
                .toList();
        SharingReport report = SharingScenario.on(2, 2).submit(queue).run();

        assertThat(report.passivations()).isBetween(200L, 236L);
        assertThat(IntStream.range(0, 300))
                .allMatch(graph ->
                        Math.abs(report.graphs().get(graph).firstStart().toSeconds() - graph / 4) <= 2);
        assertThat(last(report).ended()).isLessThan(ofSeconds(77));
    }

    @Test
    void passivatedGraphsFinishAfterTheAllocatorHasLostTheirPlaces() {
        SharingReport report = SharingScenario.on(2, 2)
                .coordinators(2)
                .submit(ZERO, 200, ONE)
                .restartCoordinator(ofSeconds(5), 0, SECOND)
                .run();

        assertThat(report.passivations()).isGreaterThan(100);
        assertThat(report.graphs())
                .allMatch(graph -> graph.outcome() == GraphStatus.State.COMPLETED
                        && graph.ended().toSeconds() < 60);
    }

    @Test
    void graphsGoOnWithoutTheAllocatorAndTheirSharesReturnWithIt() {
        SharingReport report = SharingScenario.on(4, 2)
                .coordinators(3)
                .submit(ZERO, 10, batch("many", 50, 500))
                .submit(SECOND, batch("one", 300, 500))
                .restartCoordinator(ofSeconds(10), 0, ofSeconds(15))
                .run();

        assertThat(slots(report, "many", 15, 25) + slots(report, "one", 15, 25)).isGreaterThan(7.5);
        assertThat(slots(report, "one", 30, 50)).isBetween(3.6, 4.4);
    }

    @Test
    void shortTasksKeepTheSlotsBusyUnderGrants() {
        SharingReport report = SharingScenario.on(2, 2)
                .submit(ZERO, batch("ada", 10, 1))
                .submit(ZERO, batch("ben", 10, 1))
                .run();

        assertThat(report.graphs()).allMatch(graph -> graph.ended().toMillis() < 5_400);
    }

    @Test
    void retriesAvoidABrokenWorkerAndStayWithinTheirQuota() {
        Job patient = batch("ada", 10, 200).withTasks(task -> task.withRetry(RetryPolicy.tries(2)));
        SharingReport report = SharingScenario.on(3, 2)
                .quota("ada", 3)
                .breakDown(ZERO, 0)
                .submit(SECOND, 2, patient)
                .run();

        assertThat(report.startsOn(0)).isNotEmpty();
        assertThat(report.graphs()).allMatch(graph -> graph.outcome() == GraphStatus.State.COMPLETED);
    }

    @Test
    void inALargeClusterGraphsStayOnTheirWorkersAndStillYieldToAnUrgentOne() {
        Job batch = Job.batch(400, SECOND).withHints();
        SharingReport report = SharingScenario.on(64, 2)
                .submit(ZERO, 4, batch.ownedBy("ada"))
                .submit(ZERO, 4, batch)
                .submit(ofMillis(15_500), ONE.withOptions(URGENT))
                .run();

        assertThat(slots(report, "ada", 5, 15)).isBetween(58.0, 70.0);
        assertThat(report.graphs().subList(0, 8))
                .allSatisfy(graph -> assertThat(graph.starts().stream()
                                .filter(start -> start.at().toSeconds() >= 8
                                        && start.at().toSeconds() < 15)
                                .map(SharingReport.Start::worker)
                                .distinct())
                        .hasSizeLessThan(24));
        assertThat(last(report).waited()).isLessThan(SECOND);
    }

    @Test
    void anOwnerWithAQuotaKeepsItBesideABatchThatWantsAllSlots() {
        SharingReport report = SharingScenario.on(2, 2)
                .quota("ada", 2)
                .submit(ZERO, 20, batch("ada", 8, 1000))
                .submit(SECOND, batch("ben", 140, 1000))
                .run();

        assertThat(slots(report, "ada", 5, 60)).isGreaterThan(1.92);
    }

    @Test
    void inALargeClusterNoSlotWaitsForASlowJournal() {
        SharingReport report = SharingScenario.on(64, 2)
                .latencies(ofMillis(1), ofMillis(60))
                .submit(ZERO, 4, batch("ada", 1000, 1000))
                .run();

        assertThat(slots(report, "ada", 10, 25)).isGreaterThan(0.98 * 128);
    }
}
