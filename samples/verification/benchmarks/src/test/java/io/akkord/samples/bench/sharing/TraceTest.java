package io.akkord.samples.bench.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TraceTest {

    private final Trace trace = Trace.random(10_000, 8, 1);

    @Test
    void theSeedDeterminesTheTrace() {
        assertThat(Trace.random(20, 8, 1)).isEqualTo(Trace.random(20, 8, 1)).isNotEqualTo(Trace.random(20, 8, 2));
    }

    @Test
    void jobsTakeOneSecondOnAverageAndFillFourFifthsOfTheSlots() {
        double work = trace.jobs().stream().mapToLong(Trace.Job::runMillis).sum();

        assertThat(work / 10_000).isCloseTo(1_000, within(0.5));
        assertThat(work / 8 / arrival(9_999)).isCloseTo(0.8, within(0.001));
    }

    @Test
    void mostJobsAreShortAndAFewAreVeryLong() {
        long[] runs =
                trace.jobs().stream().mapToLong(Trace.Job::runMillis).sorted().toArray();

        assertThat(runs[5_000]).isBetween(300L, 400L);
        assertThat(runs[9_900]).isGreaterThan(9_000);
        assertThat(runs[9_999]).isLessThan(25_000);
    }

    @Test
    void theGapsBetweenArrivalsAreExponential() {
        long[] gaps = IntStream.range(1, 10_000)
                .mapToLong(job -> arrival(job) - arrival(job - 1))
                .sorted()
                .toArray();
        double mean = arrival(9_999) / 10_000.0;

        assertThat(gaps[0]).isNotNegative();
        assertThat(gaps[5_000] / mean).isCloseTo(Math.log(2), within(0.05));
        assertThat(gaps[9_000] / mean).isCloseTo(Math.log(10), within(0.1));
    }

    @Test
    void inTheIdealQueueAJobThatFindsAFreeSlotTakesOnlyItsRunTime() {
        assertThat(ideal(1, job(0, 1), job(5, 3))).isEqualTo(2);
    }

    @Test
    void inTheIdealQueueAJobTakesTheSlotThatBecomesFreeFirst() {
        assertThat(ideal(2, job(0, 8), job(0, 2), job(1, 1))).isEqualTo((8 + 2 + 2) / 3.0);
    }

    @Test
    void inTheIdealQueueAShortJobDoesNotPassAnEarlierOne() {
        assertThat(ideal(1, job(0, 3), job(1, 4), job(2, 1))).isEqualTo((3 + 6 + 6) / 3.0);
    }

    private long arrival(int job) {
        return trace.jobs().get(job).arrivalMillis();
    }

    private static double ideal(int slots, Trace.Job... jobs) {
        return new Trace(List.of(jobs)).idealResponseSeconds(slots);
    }

    private static Trace.Job job(long arrivalSeconds, long runSeconds) {
        return new Trace.Job(1_000 * arrivalSeconds, 1_000 * runSeconds);
    }
}
