package io.akkord.learn.internal.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.SparseRowsBuilder;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MatrixTest {

    @Test
    void theExponentialAndTheLogarithmAgreeWithStrictMath() {
        for (double x = 1e-9; x < 700; x *= 1.01) {
            assertThat(FastMath.exp(-x) / StrictMath.exp(-x)).isCloseTo(1, within(1e-15));
            assertThat(FastMath.log(1 + x) / StrictMath.log(1 + x)).isCloseTo(1, within(1e-15));
        }
        assertThat(FastMath.exp(0)).isOne();
        assertThat(FastMath.exp(Double.NEGATIVE_INFINITY)).isZero();
    }

    @Test
    void aRareColumnWithALargeOffsetCostsDistancesNoPrecision() {
        SparseRowsBuilder builder = new SparseRowsBuilder(10, 11, 12);
        for (int row = 0; row < 10; row++) {
            builder.add(row, 1);
            builder.add(10, row < 2 ? 1.7e12 + 3 * row : 0);
            builder.endRow();
        }
        Rows rows = builder.build(List.of());
        double[] squares = new double[10];

        new ColumnIndex(rows).squaredDistances(rows, 0, squares);

        assertThat(squares).startsWith(0, 11, 1.7e12 * 1.7e12);
    }

    @Test
    void eigenvaluesAreFoundIfTheyRepeatDifferGreatlyOrAreZero() {
        double[] diagonal = Arrays.copyOf(new double[] {1e15, 5, 5, 5, 4.999, 1e-3}, 300);

        List<Lanczos.Eigenpair> pairs = new Lanczos(
                        vector -> IntStream.range(0, 300)
                                .mapToDouble(i -> diagonal[i] * vector[i])
                                .toArray(),
                        300,
                        8)
                .largest();

        for (int i = 0; i < 8; i++) {
            assertThat(pairs.get(i).value()).isCloseTo(diagonal[i], within(1e-9 * diagonal[i] + 1e-12));
            for (int other = 0; other <= i; other++) {
                assertThat(VectorMath.dot(
                                pairs.get(i).vector(), pairs.get(other).vector()))
                        .isCloseTo(i == other ? 1 : 0, within(1e-12));
            }
        }
    }

    @Test
    void theNumberOfThreadsChangesNoBit() {
        Examples all = Examples.unlabelled(Made.rows(100_000, 4, 1));
        List<double[]> products = new ArrayList<>();
        for (int idle : new int[] {0, 3}) {
            new WorkerEnvironment(Provisions.ofThisProcess(), () -> idle)
                    .bind()
                    .run(() -> products.add(
                            new Covariance(List.of(all), Moments.of(all)).times(new double[] {3, 6, 9, 12})));
        }

        assertThat(products.get(0)).isEqualTo(products.get(1)).containsExactly(new double[] {1, 2, 3, 4}, within(0.05));
    }
}
