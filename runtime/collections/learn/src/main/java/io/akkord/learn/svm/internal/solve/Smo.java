package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.internal.matrix.ColumnIndex;
import io.akkord.learn.internal.matrix.VectorMath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Sequential minimal optimisation (Platt, 1998) with shrinking (Joachims, 1999). Variables that rest at a bound are set aside. Their
 * residuals are brought up to date now and then, and always before the end, so the optimum is that of all rows.
 */
final class Smo {

    private static final long MOST_STEPS = 10_000_000;
    private static final long MOST_STEPS_PER_ROW = 100;
    private static final int STEPS_PER_ROUND = 200;

    /** Shrinking copies the columns and the cache, which pays only if at most this share of the variables stays. */
    private static final double MOST_KEPT = 0.75;

    /** All variables are looked at again after so many steps for each, and then whenever the steps have doubled. */
    private static final long STEPS_PER_ROW_TO_REVIEW = 4;

    /** They are also looked at once when the violation has fallen to so many tolerances. */
    private static final double NEARLY = 10;

    /** The residuals of so many variables are updated together, so that their columns stay in the processor's cache. */
    private static final int TILE = 2048;

    /** These are shares of half the range of the targets. */
    private static final double LEAST_TOLERANCE = 1e-12;

    private static final double MOST_ROUNDING = 0.05;

    /** The rows with a coefficient other than 0, these coefficients, and the constant of the decision function. */
    record Solution(int[] rows, double[] coefficients, double bias) {}

    /** Variables that were set aside together, and all coefficients at that time. */
    private record SetAside(int[] variables, double[] coefficients) {}

    private final DualProblem problem;
    private final ColumnIndex index;
    private final double middle;
    private final double spread;
    private final double[] coefficients;
    private final double[] residuals;
    private final List<SetAside> setAside = new ArrayList<>();
    private long steps;

    Smo(DualProblem problem) {
        this.problem = problem;
        index = new ColumnIndex(problem.rows(), problem.members());
        DoubleSummaryStatistics targets = DoubleStream.of(problem.targets()).summaryStatistics();
        double centre = (targets.getMax() + targets.getMin()) / 2;
        middle = centre;
        spread = (targets.getMax() - targets.getMin()) / 2;
        residuals = DoubleStream.of(problem.targets())
                .map(target -> target - centre)
                .toArray();
        coefficients = new double[residuals.length];
    }

    Solution solve() {
        int[] all = IntStream.range(0, coefficients.length).toArray();
        if (!IntStream.of(all).allMatch(variable -> Double.isFinite(4 * problem.diagonal(variable)))) {
            throw Solver.overflow();
        }
        double tolerance = Math.max(Solver.TOLERANCE * Math.min(1, spread), LEAST_TOLERANCE * spread);
        double goal = NEARLY * tolerance;
        while (true) {
            ActiveSet active = new ActiveSet(problem, new KernelCache(problem, all, index), coefficients, residuals);
            if (active.violation() <= tolerance) {
                int[] vectors = IntStream.of(all)
                        .filter(variable -> coefficients[variable] != 0)
                        .toArray();
                return new Solution(
                        IntStream.of(vectors)
                                .map(variable -> problem.members()[variable])
                                .toArray(),
                        VectorMath.pick(coefficients, vectors),
                        middle + active.bias());
            }
            long review = Math.max(2 * steps, STEPS_PER_ROW_TO_REVIEW * all.length);
            while (active.violation() > tolerance
                    && (setAside.isEmpty() || (active.violation() > goal && steps < review))) {
                active = shrunk(active);
                round(active, tolerance);
            }
            goal = active.violation() > goal ? goal : tolerance;
            active.copyResidualsTo(residuals);
            setAside.forEach(this::update);
            setAside.clear();
            requirePrecision();
        }
    }

    private void round(ActiveSet active, double tolerance) {
        Interrupts.check();
        if (steps >= Math.max(MOST_STEPS, MOST_STEPS_PER_ROW * coefficients.length)) {
            throw Solver.notConverged();
        }
        for (int i = 0; i < STEPS_PER_ROUND && active.violation() > tolerance; i++) {
            active.step();
            steps++;
        }
    }

    private ActiveSet shrunk(ActiveSet active) {
        int[] variables = active.variables();
        int[] kept = IntStream.range(0, variables.length)
                .filter(position -> !active.isSettled(position))
                .toArray();
        if (kept.length > MOST_KEPT * variables.length) {
            return active;
        }
        int[] settled = IntStream.range(0, variables.length)
                .filter(active::isSettled)
                .map(position -> variables[position])
                .toArray();
        setAside.add(new SetAside(settled, coefficients.clone()));
        return active.shrunk(kept, residuals);
    }

    private void update(SetAside group) {
        double[] changes = VectorMath.plus(coefficients, -1, group.coefficients);
        for (int from = 0; from < group.variables.length; from += TILE) {
            int[] tile = Arrays.copyOfRange(group.variables, from, Math.min(group.variables.length, from + TILE));
            ColumnIndex columns = index.subset(tile);
            double[] row = new double[tile.length];
            double[] sums = new double[tile.length];
            for (int variable = 0; variable < changes.length; variable++) {
                if (changes[variable] != 0) {
                    problem.kernelRow(columns, variable, row);
                    VectorMath.addTo(sums, changes[variable], row);
                }
            }
            for (int i = 0; i < tile.length; i++) {
                residuals[tile[i]] -= sums[i];
            }
        }
    }

    /** A decision is a sum of terms that cancel. If they are too large, what remains of them is rounding. */
    private void requirePrecision() {
        double terms = IntStream.range(0, coefficients.length)
                .mapToDouble(variable -> Math.abs(coefficients[variable]) * problem.diagonal(variable))
                .sum();
        if (!Double.isFinite(terms) || Math.ulp(terms) > MOST_ROUNDING * spread) {
            throw new LearnException(
                    "the kernel or the cost of the SVM is so large that rounding decides its predictions;"
                            + " fit it after Prepare.scale(), or give a lower cost");
        }
    }
}
