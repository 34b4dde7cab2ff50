package io.akkord.actors.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.message.Completions;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OperationTimesTest {
    private final OperationTimes times = new OperationTimes();

    private void add(String operation, int waitMicros, int runMicros) {
        int[] one = new int[1];
        Completions batch = new Completions(
                one,
                one,
                new long[1],
                new int[] {runMicros},
                new int[] {waitMicros},
                new long[1],
                one,
                new byte[1],
                one,
                new byte[0]);
        times.add(batch, task -> times.named(operation));
    }

    @Test
    void aBoundBelongsToItsBucket() {
        add("f", 100, 101);
        add("f", 0, Integer.MAX_VALUE);

        OperationTimes.Times f = times.copy().get("f");
        assertThat(Histogram.boundsSeconds()).startsWith(0.0001, 0.001).endsWith(Double.POSITIVE_INFINITY);
        assertThat(f.queue().counts()).startsWith(2, 0);
        assertThat(f.queue().sumSeconds()).isEqualTo(0.0001);
        assertThat(f.run().counts()).startsWith(0, 1).endsWith(0, 1);
    }

    @Test
    void namesBeyondTheMostAreCountedTogether() {
        IntStream.range(0, 1_000).forEach(number -> add("f" + number, 0, 0));
        add("f0", 0, 0);

        Map<String, OperationTimes.Times> all = times.copy();
        assertThat(all).hasSize(101);
        assertThat(all.get("f0").run().counts()).startsWith(2);
        assertThat(all.get("other").run().counts()).startsWith(900);
    }
}
