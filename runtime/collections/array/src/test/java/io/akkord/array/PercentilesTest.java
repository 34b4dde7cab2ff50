package io.akkord.array;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.execution.inline.InlineSession;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** The oracle is {@code percentileAlong}, which sorts all elements, and which {@code ProgramsTest} compares with NumPy. */
class PercentilesTest {

    private static final int COUNT = Integer.getInteger("percentiles.count", 200_000);
    private static final double[] PERCENTS = {99.999, 0, 1e-4, 25, 50, 50, 99.99, 100};

    private final InlineSession session = new InlineSession();

    @Test
    void percentilesOfManyElementsAreExact() {
        Random random = new Random(1);
        List<IntToDoubleFunction> kinds = List.of(
                _ -> Math.exp(2 * random.nextGaussian()),
                i -> i,
                _ -> random.nextInt(3),
                i -> i % 1000 == 0 ? Double.POSITIVE_INFINITY : -random.nextDouble(),
                i -> i == 777 ? Double.NaN : i);
        for (IntToDoubleFunction kind : kinds) {
            double[] values = new double[COUNT];
            Arrays.setAll(values, kind);
            Chunked x = Create.of(values);
            double[] expected = x.percentileAlong(0, PERCENTS).compute(session).doubles();
            for (int chunks : new int[] {2, 40}) {
                assertThat(x.rechunk(COUNT / chunks + 1)
                                .percentile(PERCENTS)
                                .compute(session)
                                .doubles())
                        .containsExactly(expected);
            }
        }
    }

    @Test
    void anApproximatePercentileIsNearInRank() {
        double median =
                Create.arange(COUNT).approximatePercentile(50).compute(session).element(0);

        assertThat(Math.abs(median - COUNT / 2.0)).isLessThan(2 + COUNT / 65_536.0);
    }
}
