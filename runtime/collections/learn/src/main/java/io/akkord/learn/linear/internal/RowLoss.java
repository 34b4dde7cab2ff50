package io.akkord.learn.linear.internal;

/** The convex loss of a row, as a function of its scores. */
public sealed interface RowLoss permits LogisticLoss, SquaredHinge, SquaredError {

    /** Returns for each score the intercept that a training starts from. */
    double[] prior();

    /**
     * Returns the weighted sum of the losses of some rows.
     *
     * @param scores an array over the rows for each score; they are replaced by the weighted first derivatives
     * @param curvatures receives estimates of the weighted second derivatives, which affect only the speed of a training
     */
    double differentiate(double[][] scores, double[][] curvatures, double[] labels, double[] weights);

    /** Says whether the loss is exactly 0 for a whole range of scores. */
    default boolean hasMargin() {
        return false;
    }

    default boolean isQuadratic() {
        return false;
    }

    /** Returns the prediction that a score of 0 stands for. */
    default double origin() {
        return 0;
    }

    /** Returns by how much the prediction grows when the score grows by 1. */
    default double unit() {
        return 1;
    }
}
