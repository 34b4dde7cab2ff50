package io.akkord.simulation.sharing;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphStatus;
import io.akkord.api.RetryPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrokenWorkerTest {

    private final SharingScenario scenario = SharingScenario.on(4, 1).checked().breakDown(ZERO, 1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoTriesAreEnoughBesideOneBrokenWorker(boolean effects) {
        Job job = Job.batch(100, ofMillis(500))
                .withTasks(task -> (effects ? task.asEffect() : task).withRetry(RetryPolicy.tries(2)));

        SharingReport report = scenario.submit(ZERO, job).run();

        assertThat(report.graphs().get(0).outcome()).isEqualTo(GraphStatus.State.COMPLETED);
        assertThat(report.graphs().get(0).response()).isLessThan(ofMillis(19_000));
        assertThat(report.retractions()).isLessThan(100);
    }

    @Test
    void aTaskThatFailsEverywhereHasExactlyItsTries() {
        Job job = Job.single(ofMillis(500)).withTasks(task -> task.withRetry(RetryPolicy.tries(6)));

        SharingReport report = scenario.breakDown(ZERO, 0)
                .breakDown(ZERO, 2)
                .breakDown(ZERO, 3)
                .submit(ZERO, job)
                .run();

        assertThat(report.graphs().get(0).starts())
                .extracting(SharingReport.Start::worker)
                .hasSize(6)
                .contains(0, 1, 2, 3);
    }

    @Test
    void smallGraphsWithoutRetriesSoonStopFailing() {
        for (int graph = 0; graph < 200; graph++) {
            scenario.submit(ofMillis(200L * graph), Job.single(ofMillis(500)));
        }

        assertThat(scenario.run().startsOn(1))
                .isNotEmpty()
                .allMatch(start -> start.at().toSeconds() < 10);
    }
}
