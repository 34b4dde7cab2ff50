package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.internal.matrix.VectorMath;
import java.util.stream.IntStream;

/**
 * The variables that {@link Smo} currently works on, in compact arrays. A step raises one coefficient and lowers another by as much.
 * The pair is chosen with second-order information (Fan, Chen and Lin, 2005).
 */
final class ActiveSet {

    /** This stands in for the curvature between equal rows. */
    private static final double LEAST_CURVATURE = 1e-100;

    private final DualProblem problem;
    private final KernelCache cache;
    private final int[] variables;
    private final double[] coefficients;
    private final double[] residuals;
    private final double[] diagonal;

    /** A residual plus this is the gain of raising its coefficient. It is minus infinity at the upper bound. */
    private final double[] raising;

    /** A residual plus this is the cost of lowering its coefficient. It is infinite at the lower bound. */
    private final double[] lowering;

    private int best;
    private double highestGain;
    private double lowestCost;

    /** Both arrays are over all variables. The coefficients are changed in place, and the residuals are copied. */
    ActiveSet(DualProblem problem, KernelCache cache, double[] coefficients, double[] allResiduals) {
        this.problem = problem;
        this.cache = cache;
        this.coefficients = coefficients;
        variables = cache.variables();
        residuals = VectorMath.pick(allResiduals, variables);
        diagonal = IntStream.of(variables).mapToDouble(problem::diagonal).toArray();
        raising = new double[variables.length];
        lowering = new double[variables.length];
        for (int position = 0; position < variables.length; position++) {
            set(position, coefficients[variables[position]]);
        }
        findExtremes();
    }

    int[] variables() {
        return variables;
    }

    /** Returns by how much the worst pair violates the conditions of the optimum. */
    double violation() {
        return highestGain - lowestCost;
    }

    /** Says whether a variable is at a bound, and no partner could move it from there at present. */
    boolean isSettled(int position) {
        return residuals[position] + raising[position] < lowestCost
                && residuals[position] + lowering[position] > highestGain;
    }

    void copyResidualsTo(double[] all) {
        for (int position = 0; position < variables.length; position++) {
            all[variables[position]] = residuals[position];
        }
    }

    /** Returns the set of the variables at some positions, which replaces this one. */
    ActiveSet shrunk(int[] positions, double[] allResiduals) {
        copyResidualsTo(allResiduals);
        return new ActiveSet(problem, cache.shrunk(positions), coefficients, allResiduals);
    }

    /** Returns the bias that the free variables ask for, or without any the middle of what the others allow. */
    double bias() {
        return IntStream.range(0, variables.length)
                .filter(position -> raising[position] == lowering[position])
                .mapToDouble(position -> residuals[position] + raising[position])
                .average()
                .orElse((highestGain + lowestCost) / 2);
    }

    /** Optimises one pair. A coefficient stops at 0, where the slope of epsilon changes its sign. */
    void step() {
        int up = best;
        double[] upRow = cache.row(up);
        int down = partner(diagonal[up], upRow);
        double raised = coefficients[variables[up]];
        double lowered = coefficients[variables[down]];
        double ceiling = raised < 0 ? 0 : problem.upper()[variables[up]];
        double floor = lowered > 0 ? 0 : problem.lower()[variables[down]];
        double curvature = Math.max(LEAST_CURVATURE, diagonal[up] + diagonal[down] - 2 * upRow[down]);
        double ideal = (highestGain - (residuals[down] + lowering[down])) / curvature;
        double length = Math.min(ideal, Math.min(ceiling - raised, lowered - floor));
        set(up, length == ceiling - raised ? ceiling : raised + length);
        set(down, length == lowered - floor ? floor : lowered - length);
        subtract(residuals, length, upRow, cache.row(down));
        findExtremes();
    }

    private void set(int position, double coefficient) {
        int variable = variables[position];
        double epsilon = problem.epsilon();
        coefficients[variable] = coefficient;
        raising[position] = coefficient >= problem.upper()[variable]
                ? Double.NEGATIVE_INFINITY
                : coefficient < 0 ? epsilon : -epsilon;
        lowering[position] = coefficient <= problem.lower()[variable]
                ? Double.POSITIVE_INFINITY
                : coefficient > 0 ? -epsilon : epsilon;
    }

    /** Finds the greatest squared gap by curvature. The loop divides only in its one branch, which is seldom taken. */
    private int partner(double own, double[] row) {
        int partner = best;
        double gain = highestGain;
        double most = 0;
        for (int position = 0; position < row.length; position++) {
            double gap = gain - (residuals[position] + lowering[position]);
            double curvature = Math.abs(own + diagonal[position] - 2 * row[position]) + LEAST_CURVATURE;
            if (gap * Math.abs(gap) > most * curvature) {
                most = gap * gap / curvature;
                partner = position;
            }
        }
        return partner;
    }

    private static void subtract(double[] target, double factor, double[] first, double[] second) {
        for (int i = 0; i < target.length; i++) {
            target[i] -= factor * (first[i] - second[i]);
        }
    }

    private void findExtremes() {
        double highest = Double.NEGATIVE_INFINITY;
        double lowest = Double.POSITIVE_INFINITY;
        for (int position = 0; position < residuals.length; position++) {
            double gain = residuals[position] + raising[position];
            double cost = residuals[position] + lowering[position];
            if (gain > highest) {
                highest = gain;
                best = position;
            }
            if (cost < lowest) {
                lowest = cost;
            }
        }
        highestGain = highest;
        lowestCost = lowest;
    }
}
