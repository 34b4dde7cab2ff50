package io.akkord.table.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.engine.StallDetector.Sample;
import java.time.Duration;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private static final long MILLISECOND = 1_000_000;

    @Test
    void aThreadThatOnlyPollsIsStalledAfterTheLimit() {
        assertThat(alarms(second -> new Sample(second * 6 * MILLISECOND, second % 10 == 0, "")))
                .startsWith(60);
    }

    @Test
    void aThreadThatComputesStarvesReadsOrCannotBeMeasuredIsNeverStalled() {
        assertThat(alarms(second -> new Sample(second * 30 * MILLISECOND, false, "")))
                .isEmpty();
        assertThat(alarms(second -> new Sample(0, true, ""))).isEmpty();
        assertThat(alarms(second -> new Sample(0, false, "read " + second / 50)))
                .isEmpty();
        assertThat(alarms(second -> new Sample(-1, false, ""))).isEmpty();
    }

    private static int[] alarms(IntFunction<Sample> samples) {
        StallDetector detector = new StallDetector(Duration.ofSeconds(1));
        return IntStream.range(0, 600)
                .filter(second -> detector.isStalled(samples.apply(second), Duration.ofMinutes(1)))
                .toArray();
    }
}
