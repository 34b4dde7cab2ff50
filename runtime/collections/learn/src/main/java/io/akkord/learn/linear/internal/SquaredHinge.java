package io.akkord.learn.linear.internal;

/**
 * The squared hinge loss of one class against the rest.
 *
 * @param share of the rows that have this class
 */
public record SquaredHinge(int positive, double share) implements RowLoss {

    /** A row without loss has no curvature, but the next step may give it some. */
    static final double IDLE_CURVATURE = 0.02;

    /** Any score below -1 is optimal for a class without rows. With this one it is never predicted. */
    private static final double ABSENT = -1e30;

    @Override
    public double[] prior() {
        return new double[] {share == 0 ? ABSENT : 2 * share - 1};
    }

    @Override
    public boolean hasMargin() {
        return true;
    }

    @Override
    public double differentiate(double[][] scores, double[][] curvatures, double[] labels, double[] weights) {
        double sum = 0;
        for (int row = 0; row < labels.length; row++) {
            double sign = labels[row] == positive ? 1 : -1;
            double shortfall = Math.max(0, 1 - sign * scores[0][row]);
            sum += weights[row] * shortfall * shortfall;
            scores[0][row] = -2 * weights[row] * sign * shortfall;
            curvatures[0][row] = weights[row] * (shortfall > 0 ? 2 : IDLE_CURVATURE);
        }
        return sum;
    }
}
