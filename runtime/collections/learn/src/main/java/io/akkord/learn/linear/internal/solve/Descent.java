package io.akkord.learn.linear.internal.solve;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Interrupts;

/**
 * The way down to the minimum of a loss, as a state that each pass over the data takes one step further: a move is tried, and then made
 * or shortened.
 *
 * @param slope at the point; infinite before the first pass
 * @param move the one to try next
 * @param done passes so far
 */
public record Descent(Goal goal, double[] point, Slope slope, double[] move, Curvature curvature, int done) {

    /** Of the fall that the slope promises (Armijo). */
    private static final double LEAST_FALL = 1e-4;

    private static final double SHORTEST = 0.1;
    private static final double LONGEST = 0.9;

    /** What is to be minimised, how exactly, and within how many passes. */
    public record Goal(LogLoss loss, double tolerance, int passes) {}

    /** A point to evaluate, without the memory of the descent; none once the minimum is found. */
    public record Trial(LogLoss loss, double[] point) {

        /** For workers. */
        public Slope on(Examples examples) {
            return point.length == 0 ? new Slope(0, point) : loss.at(point, examples);
        }
    }

    /** For workers. */
    public static Descent start(LogLoss loss, double tolerance, int passes) {
        double[] point = loss.start();
        double[] none = new double[point.length];
        return new Descent(
                new Goal(loss, tolerance, passes),
                point,
                new Slope(Double.POSITIVE_INFINITY, none),
                none,
                Curvature.UNKNOWN,
                0);
    }

    public boolean hasArrived() {
        return done > 0 && slope.steepest() <= goal.tolerance;
    }

    /** For workers. */
    public Trial trial() {
        return new Trial(goal.loss, hasArrived() ? new double[0] : Vectors.plus(point, 1, move));
    }

    /** For workers: with what all rows say of the trial. */
    public Descent after(Slope ofRows) {
        if (hasArrived()) {
            return this;
        }
        double[] tried = trial().point;
        Descent next = judge(tried, ofRows.plus(goal.loss.penaltyAt(tried)));
        if (!next.hasArrived() && next.done >= goal.passes) {
            throw new LearnException(
                    "logistic regression has not converged in " + next.done + " passes: its gradient is "
                            + next.slope.steepest() + ", above the tolerance of " + goal.tolerance
                            + "; give more passes, a lower cost or a higher tolerance, or fit it after Prepare.scale()");
        }
        return next;
    }

    private Descent judge(double[] tried, Slope there) {
        double before = Vectors.dot(slope.gradient(), move);
        double after = Vectors.dot(there.gradient(), move);
        // A convex loss that still falls has fallen all the way, also where its values differ by less than their
        // rounding.
        if (after <= 0 || there.value() <= slope.value() + LEAST_FALL * before) {
            Curvature known = curvature.after(move, Vectors.plus(there.gradient(), -1, slope.gradient()));
            return new Descent(goal, tried, there, known.direction(there.gradient()), known, done + 1);
        }
        double share = Math.clamp(before / (before - after), SHORTEST, LONGEST);
        return new Descent(goal, point, slope, Vectors.times(share, move), curvature, done + 1);
    }

    /** For workers: all further passes, over data that is at hand. */
    public Descent finish(Examples all) {
        Descent state = this;
        while (!state.hasArrived()) {
            Interrupts.check();
            state = state.after(state.trial().on(all));
        }
        return state;
    }

    public double[] coefficients() {
        return goal.loss.coefficients(point);
    }

    public double[] intercepts() {
        return goal.loss.intercepts(point);
    }
}
