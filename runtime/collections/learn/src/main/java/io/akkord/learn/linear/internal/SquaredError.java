package io.akkord.learn.linear.internal;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.List;

/** The square of the error beyond epsilon. Scores are standardised labels, so a tolerance means the same in any unit. */
public record SquaredError(double origin, double unit, double epsilon) implements RowLoss {

    public static Task<RowLoss> of(Dataset data, double epsilon) {
        List<Task<Moments>> labels = data.sparseTasks().stream()
                .map(each -> each.map(SquaredError::labelMoments))
                .toList();
        return Task.combine(
                SquaredError::standardised,
                Task.reduce(labels, LinearTraining.FAN_IN, Moments::plus),
                Task.literal(epsilon));
    }

    public static Moments labelMoments(Examples examples) {
        return Moments.of(examples.with(Rows.of(examples.count(), 1, examples.labels())));
    }

    public static RowLoss standardised(Moments labels, double epsilon) {
        double deviation = Math.sqrt(labels.squares()[0] / labels.weights()[0]);
        return new SquaredError(labels.means()[0], deviation == 0 ? 1 : deviation, epsilon);
    }

    @Override
    public double[] prior() {
        return new double[1];
    }

    @Override
    public boolean isQuadratic() {
        return epsilon == 0;
    }

    @Override
    public boolean hasMargin() {
        return epsilon > 0;
    }

    @Override
    public double differentiate(double[][] scores, double[][] curvatures, double[] labels, double[] weights) {
        double free = epsilon / unit;
        double sum = 0;
        for (int row = 0; row < labels.length; row++) {
            double error = scores[0][row] - (labels[row] - origin) / unit;
            double excess = Math.max(0, Math.abs(error) - free);
            sum += weights[row] * excess * excess;
            scores[0][row] = 2 * weights[row] * Math.copySign(excess, error);
            curvatures[0][row] = weights[row] * (Math.abs(error) >= free ? 2 : SquaredHinge.IDLE_CURVATURE);
        }
        return sum;
    }
}
