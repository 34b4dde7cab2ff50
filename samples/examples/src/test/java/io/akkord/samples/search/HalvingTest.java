package io.akkord.samples.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HalvingTest {

    /** Near 70 is good; with little effort that is only seen roughly. */
    record Hill() implements Evaluation {

        @Override
        public double score(int candidate, int effort) {
            int seen = effort < 4 ? candidate / 10 * 10 : candidate;
            return -Math.abs(seen - 70);
        }
    }

    @Test
    void theBestCandidateIsFoundAlthoughMostAreGivenUpEarly() {
        try (Session inline = Akkord.inline()) {
            assertThat(inline.compute(Halving.among(
                            new Hill(), IntStream.range(0, 200).boxed().toList(), 1)))
                    .isEqualTo(70);
            assertThat(inline.compute(Halving.among(new Hill(), List.of(0), 1))).isZero();
        }
    }

    @Test
    void ofEqualOnesTheFirstStay() {
        assertThat(Halving.better(List.of(4, 7, 9, 12, 15), List.of(1.0, 2.0, 1.0, 1.0, 0.5)))
                .containsExactly(4, 7);
    }
}
