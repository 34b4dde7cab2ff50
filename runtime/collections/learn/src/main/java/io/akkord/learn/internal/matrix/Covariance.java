package io.akkord.learn.internal.matrix;

import io.akkord.learn.data.Examples;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.Arrays;
import java.util.List;

/** Multiplies vectors with the weighted covariance matrix of some rows, without forming it or making sparse rows dense. */
public final class Covariance {

    private final DesignMatrix matrix;
    private final double[] means;
    private final double weight;

    public Covariance(List<Examples> pieces, Moments features) {
        double[] origins = DesignMatrix.origins(features);
        matrix = DesignMatrix.of(pieces, origins).cached();
        means = VectorMath.plus(features.means(), -1, origins);
        weight = features.weights()[0];
    }

    public double[] times(double[] vector) {
        int width = means.length;
        double[] centring = Arrays.copyOf(vector, width + 1);
        centring[width] = -VectorMath.dot(means, vector);
        double[] sums = matrix.sum(width + 1, (block, sum) -> {
            double[] coordinates = block.times(centring, 0);
            for (int row = 0; row < coordinates.length; row++) {
                coordinates[row] *= block.weights()[row] / weight;
            }
            block.addRows(coordinates, sum, 0);
        });
        return VectorMath.plus(Arrays.copyOf(sums, width), -sums[width], means);
    }
}
