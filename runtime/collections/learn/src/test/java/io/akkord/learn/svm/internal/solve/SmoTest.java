package io.akkord.learn.svm.internal.solve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.Trials;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SmoTest {

    private static final KernelFunction RBF = new KernelFunction(true, 1, 1, 0);
    private static final Rows ROWS = Made.rows(300, 2, 1);
    private static final int[] ALL = IntStream.range(0, ROWS.count()).toArray();

    private static Rows shifted(double offset) {
        return Rows.of(
                ROWS.count(),
                2,
                DoubleStream.of(ROWS.numbers()).map(value -> value + offset).toArray());
    }

    private static DualProblem noisyClasses(KernelFunction kernel, Rows rows, double cost) {
        IntPredicate isPositive = row -> ROWS.at(row, 0) > 0 != (row % 10 == 0);
        return DualProblem.ofClasses(
                kernel,
                Examples.unlabelled(rows),
                IntStream.of(ALL).filter(isPositive).toArray(),
                IntStream.of(ALL).filter(isPositive.negate()).toArray(),
                cost);
    }

    /** Checks the conditions of Karush, Kuhn and Tucker with a kernel that is computed anew. */
    private static void assertOptimal(DualProblem problem, double tolerance) {
        Smo.Solution solution = new Smo(problem).solve();
        assertThat(DoubleStream.of(solution.coefficients()).sum()).isCloseTo(0, within(1e-6));
        for (int variable : ALL) {
            int row = problem.members()[variable];
            double residual = problem.targets()[variable] - solution.bias();
            double own = 0;
            for (int i = 0; i < solution.rows().length; i++) {
                residual -= solution.coefficients()[i]
                        * Math.exp(-problem.rows().squaredDistance(row, problem.rows(), solution.rows()[i]));
                own += solution.rows()[i] == row ? solution.coefficients()[i] : 0;
            }
            assertThat(own)
                    .isGreaterThanOrEqualTo(problem.lower()[variable])
                    .isLessThanOrEqualTo(problem.upper()[variable]);
            if (own < problem.upper()[variable]) {
                assertThat(residual).isLessThan((own < 0 ? -1 : 1) * problem.epsilon() + tolerance);
            }
            if (own > problem.lower()[variable]) {
                assertThat(residual).isGreaterThan((own > 0 ? 1 : -1) * problem.epsilon() - tolerance);
            }
        }
    }

    @Test
    void allRowsAreOptimalWithAHighCostAndALargeOffset() {
        assertOptimal(noisyClasses(RBF, shifted(1.7e9), 1e4), 1e-3);
    }

    @Test
    void equalRowsMayHaveDifferentClasses() {
        assertOptimal(
                noisyClasses(
                        RBF, ROWS.pick(IntStream.of(ALL).map(row -> row % 7).toArray()), 10),
                1e-3);
    }

    @Test
    void aNumberMayHaveASmallUnitAndALargeOffset() {
        double[] labels = IntStream.of(ALL)
                .mapToDouble(row -> 1e3 + 1e-6 * (Trials.wave(ROWS.row(row)) + row % 3 * 0.1))
                .toArray();

        assertOptimal(DualProblem.ofNumbers(RBF, Examples.ofNumbers(ROWS, labels), ALL, 1e-4, 5e-8), 3e-9);
    }

    @Test
    void aKernelThatOverflowsOrDrownsInRoundingIsAnError() {
        KernelFunction cubic = new KernelFunction(false, 3, 1, 0);

        assertThatThrownBy(() -> new Smo(noisyClasses(cubic, shifted(1e60), 1)).solve())
                .hasMessageContaining("overflows");
        assertThatThrownBy(() -> new Smo(noisyClasses(cubic, shifted(1e9), 1)).solve())
                .hasMessageContaining("rounding decides");
    }

    @Test
    void aTrainingThatDoesNotConvergeIsAnError() {
        Examples line = Examples.unlabelled(Rows.of(3, 1, new double[] {-1, 0, 1}));
        DualProblem problem =
                DualProblem.ofClasses(new KernelFunction(false, 1, 1, 0), line, new int[] {0, 2}, new int[] {1}, 1e12);

        assertThatThrownBy(() -> new Smo(problem).solve()).hasMessageContaining("has not converged");
    }
}
