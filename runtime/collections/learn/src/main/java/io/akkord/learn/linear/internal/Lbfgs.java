package io.akkord.learn.linear.internal;

import io.akkord.learn.internal.matrix.VectorMath;
import io.akkord.learn.linear.internal.solve.Slope;
import io.akkord.learn.prepare.internal.fitted.Moments;

/**
 * The state of a minimisation. Each pass over the rows tries a step, which is then taken or shortened.
 *
 * @param slope at the point; its value is infinite before the first pass
 * @param step the one to try next; it is empty when the minimum has been found
 */
public record Lbfgs(
        LinearTraining training,
        LinearObjective objective,
        double[] point,
        Slope slope,
        double[] step,
        InverseHessian inverse,
        int passes) {

    /** A step must bring this share of the decrease that the gradient promises (Armijo's condition). */
    private static final double LEAST_DECREASE = 1e-4;

    private static final double SHORTEST_RETRY = 0.1;
    private static final double LONGEST_RETRY = 0.9;

    /** A quadratic is probed beyond its minimum, as interpolation damps rounding errors and extrapolation amplifies them. */
    private static final double OVERSHOOT = 16;

    /** Measuring the curvature doubles the cost of a pass. It changes quickly at first, and then hardly at all. */
    private static final int EARLY_PASSES = 12;

    private static final int EARLY_INTERVAL = 3;
    private static final int LATE_INTERVAL = 20;
    private static final double SMALL_LOSS = 3e-3;
    private static final double LEAST_TOLERANCE_SHARE = 1e-3;
    private static final int CREEPING_PASSES = 200;
    private static final double STAGE_FACTOR = 4;

    public static Lbfgs start(LinearTraining training, RowLoss loss, Moments features) {
        LinearObjective objective = LinearObjective.of(loss, training.penalty(), features);
        double[] point = objective.start();
        double[] zero = new double[point.length];
        return new Lbfgs(
                training, objective, point, new Slope(Double.POSITIVE_INFINITY, zero), zero, InverseHessian.UNKNOWN, 0);
    }

    boolean hasConverged() {
        return step.length == 0;
    }

    private boolean measuresCurvature() {
        return objective.loss().isQuadratic()
                ? passes == 0
                : passes % (passes <= EARLY_PASSES ? EARLY_INTERVAL : LATE_INTERVAL) == 0;
    }

    public Probe probe() {
        return new Probe(
                objective.loss(),
                objective.origins(),
                hasConverged() ? step : VectorMath.sum(point, step),
                measuresCurvature());
    }

    /** Returns the next state, given the sums of the probe over all rows. */
    public Lbfgs after(double[] sums) {
        if (hasConverged()) {
            return this;
        }
        Lbfgs next = next(sums).continued();
        if (!next.hasConverged() && next.passes >= training.passes()) {
            throw training.notConverged(objective.steepest(next.slope.gradient()), tolerance(next.slope.value()));
        }
        return next;
    }

    /**
     * With a margin and a tiny penalty, the steps creep along the edge of the region without loss. Such a training goes on with a
     * higher penalty, and returns to its own in stages, each of which starts close to its minimum.
     */
    private Lbfgs continued() {
        double own = training.penalty() / objective.weight();
        if (hasConverged()) {
            return objective.penalty() > own ? withPenalty(Math.max(own, objective.penalty() / STAGE_FACTOR)) : this;
        }
        boolean creeps =
                passes == CREEPING_PASSES && objective.loss().hasMargin() && slope.value() * STAGE_FACTOR < SMALL_LOSS;
        return creeps ? withPenalty(own * SMALL_LOSS / slope.value()) : this;
    }

    private Lbfgs withPenalty(double penalty) {
        double[] zero = new double[point.length];
        return new Lbfgs(
                training,
                objective.withPenalty(penalty),
                point,
                new Slope(Double.POSITIVE_INFINITY, zero),
                zero,
                inverse,
                passes);
    }

    private Lbfgs next(double[] sums) {
        double[] tried = VectorMath.sum(point, step);
        Slope there = objective.slope(tried, sums);
        double[] change = VectorMath.plus(there.gradient(), -1, slope.gradient());
        double before = VectorMath.dot(slope.gradient(), step);
        double after = VectorMath.dot(there.gradient(), step);
        double best = before / (before - after);
        if (objective.loss().isQuadratic() && after > before) {
            // The exact minimum along the step needs no further pass. This makes it the method of conjugate gradients.
            Slope least = new Slope(slope.value() + best * before / 2, VectorMath.plus(slope.gradient(), best, change));
            return at(VectorMath.plus(point, best, step), least, inverse.after(step, change));
        }
        // A convex function that still falls has fallen all the way, even if rounding hides that in its values.
        if (after <= 0 || there.value() <= slope.value() + LEAST_DECREASE * before) {
            InverseHessian known = inverse.after(step, change);
            return at(tried, there, measuresCurvature() ? known.with(Preconditioner.of(objective, sums)) : known);
        }
        double share = best > SHORTEST_RETRY ? Math.min(LONGEST_RETRY, best) : SHORTEST_RETRY;
        return new Lbfgs(training, objective, point, slope, VectorMath.times(share, step), inverse, passes + 1);
    }

    private Lbfgs at(double[] reached, Slope there, InverseHessian known) {
        double[] next = objective.steepest(there.gradient()) <= tolerance(there.value())
                ? new double[0]
                : known.step(there.gradient());
        return new Lbfgs(
                training,
                objective,
                reached,
                there,
                objective.loss().isQuadratic() ? VectorMath.times(OVERSHOOT, next) : next,
                known,
                passes + 1);
    }

    /** Where nearly no row has a loss, only the penalty is left to widen the margin. Its gradient is small long before it has. */
    private double tolerance(double value) {
        double share = objective.loss().hasMargin() ? Math.min(1, Math.sqrt(value / SMALL_LOSS)) : 1;
        return training.tolerance() * Math.max(LEAST_TOLERANCE_SHARE, share);
    }

    public LinearFit fit() {
        return objective.fit(point);
    }
}
