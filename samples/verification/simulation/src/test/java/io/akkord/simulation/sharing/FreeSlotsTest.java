package io.akkord.simulation.sharing;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.simulation.Soak;
import io.akkord.simulation.scenario.WorkerSpec;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work goes where slots are free, whichever graph occupies the others. All times are virtual. */
class FreeSlotsTest {

    private static final WorkerSpec EQUIPPED =
            WorkerSpec.of(2).withLabel("licensed").withResource("gpu", 1);
    private static final Duration JOINED = ofSeconds(1);

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shortTasksDoNotWaitBehindTheLongTaskOfAnotherGraph(int coordinators) {
        SharingReport report = SharingScenario.on(4, 1)
                .coordinators(coordinators)
                .submit(ZERO, Job.single(ofSeconds(15)))
                .submit(ofSeconds(1), Job.batch(12, ofMillis(50)))
                .run();

        assertThat(report.graphs().get(1).response()).isLessThan(ofSeconds(1));
    }

    static List<Named<TaskOptions>> kinds() {
        return List.of(
                Named.of("pure", TaskOptions.DEFAULT),
                Named.of("effect", TaskOptions.DEFAULT.asEffect()),
                Named.of("impure", TaskOptions.DEFAULT.asImpure()),
                Named.of("label", TaskOptions.DEFAULT.withRole("licensed")),
                Named.of("resource", TaskOptions.DEFAULT.withResource("gpu", 1)));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void workersThatJoinGetTheirPartOfAQueuedBatch(TaskOptions kind) {
        assertThatJoinersShare(1, Job.batch(160, ofMillis(500)).withTasks(any -> kind));
    }

    @Test
    void workersThatJoinGetTheirPartOfQueuedGraphs() {
        assertThatJoinersShare(100, Job.single(ofMillis(500)));
    }

    private static void assertThatJoinersShare(int copies, Job job) {
        SharingReport report = SharingScenario.on(List.of(EQUIPPED))
                .submit(ZERO, copies, job)
                .join(JOINED, 3, EQUIPPED)
                .run();

        for (int worker = 1; worker <= 3; worker++) {
            assertThat(report.startsOn(worker))
                    .hasSizeGreaterThanOrEqualTo(copies * job.steps().size() / 6);
            assertThat(report.startsOn(worker).get(0).at()).isLessThan(JOINED.plusSeconds(2));
        }
    }

    @Test
    void aSlowWorkerGetsFewGraphs() {
        SharingReport report = SharingScenario.on(4, 1)
                .slowDown(ZERO, 0, 20)
                .submit(ZERO, 40, Job.single(ofMillis(200)))
                .run();

        assertThat(report.startsOn(0)).hasSizeLessThanOrEqualTo(2);
    }

    /** The seeds give short traces whose ideal waits are closest to those of very long ones. */
    @ParameterizedTest
    @CsvSource({"4, 2, 0.7, 500, 22, 500, 200", "4, 2, 0.9, 500, 22, 3500, 600", "16, 8, 0.9, 1500, 15, 200, 100"})
    void theMeanWaitIsCloseToThatOfOneQueue(
            int workers, int slots, double load, int graphs, long seed, long mostMillis, long mostExtraMillis) {
        SharingReport report = SharingScenario.on(workers, slots)
                .submit(Arrival.heavyTailed(graphs, workers * slots * load, seed))
                .run();

        assertThat(report.meanWait())
                .as("the mean wait, which is %s in one queue", report.idealMeanWait())
                .isLessThanOrEqualTo(ofMillis(mostMillis))
                .isLessThanOrEqualTo(report.idealMeanWait().plusMillis(mostExtraMillis));
    }

    @Test
    void randomScenariosKeepAllInvariants() {
        Soak soak = Soak.sharing();

        assertThat(LongStream.rangeClosed(1, 36)
                        .boxed()
                        .flatMap(seed -> soak
                                .run(seed)
                                .violation()
                                .map(violation -> soak.commandFor(seed) + ": " + violation.what())
                                .stream()))
                .isEmpty();
    }
}
