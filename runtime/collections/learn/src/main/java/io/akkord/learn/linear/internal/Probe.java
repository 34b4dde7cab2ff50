package io.akkord.learn.linear.internal;

import io.akkord.learn.data.Examples;
import io.akkord.learn.internal.matrix.DesignMatrix;
import io.akkord.learn.internal.matrix.RowBlock;
import java.util.Arrays;
import java.util.List;

/**
 * What one pass over the rows is to evaluate.
 *
 * @param point is empty if the minimum has been found
 */
public record Probe(RowLoss loss, double[] origins, double[] point, boolean measuresCurvature) {

    public double[] on(Examples partition) {
        return point.length == 0 ? point : over(DesignMatrix.of(List.of(partition), origins));
    }

    /**
     * Returns sums over the rows: first the gradient and last the loss. If it measures curvature, two more vectors lie between them:
     * the features and their squares, both weighted by the curvature of each row.
     */
    double[] over(DesignMatrix matrix) {
        return matrix.sum((measuresCurvature ? 3 : 1) * point.length + 1, this::add);
    }

    private void add(RowBlock block, double[] sums) {
        int side = origins.length + 1;
        double[][] scores = new double[point.length / side][];
        Arrays.setAll(scores, output -> block.times(point, output * side));
        double[][] curvatures = new double[scores.length][block.labels().length];
        sums[sums.length - 1] += loss.differentiate(scores, curvatures, block.labels(), block.weights());
        for (int output = 0; output < scores.length; output++) {
            block.addRows(scores[output], sums, output * side);
            if (measuresCurvature) {
                block.addRows(curvatures[output], sums, point.length + output * side);
                block.addSquares(curvatures[output], sums, 2 * point.length + output * side);
            }
        }
    }
}
