package io.akkord.learn.tree.internal.forest;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;

/**
 * Draws the rows of a bootstrap sample, with chances that are proportional to their weights.
 *
 * <p>A few heavy rows would take all draws in that way, and the trees would know nothing of the others. So a light row keeps a
 * minimum chance, and each of its draws weighs correspondingly less. The weights of draws are integers, whose sums are exact.
 */
final class RowSampler {

    /** Every row is drawn at least this often on average. */
    private static final double LEAST_DRAWS = 0.25;

    private static final int MOST_FULL_WEIGHT = 1 << 16;

    /** The number of draws in a sample. */
    final int draws;

    /** The weight of a draw of a row that is not light. */
    final int fullWeight;

    private final int rows;

    /** It is empty if all rows weigh the same. */
    private final double[] cumulativeDraws;

    /** It is empty if no row is light. */
    private final int[] drawWeights;

    /** @param weights one for each row; the array is overwritten */
    RowSampler(double[] weights) {
        rows = weights.length;
        DoubleSummaryStatistics all = DoubleStream.of(weights).summaryStatistics();
        double mean = 0;
        for (double weight : weights) {
            mean += weight / rows;
        }
        boolean hasLightRows = all.getMin() < LEAST_DRAWS * mean;
        fullWeight = hasLightRows ? Math.min(MOST_FULL_WEIGHT, Integer.MAX_VALUE / 2 / rows) : 1;
        drawWeights = new int[hasLightRows ? rows : 0];
        double sum = 0;
        for (int row = 0; row < rows; row++) {
            double share = weights[row] / mean;
            double expected = share == 0 ? 0 : Math.max(share, LEAST_DRAWS);
            if (hasLightRows) {
                drawWeights[row] = (int) Math.max(1, Math.round(fullWeight * Math.min(1, share / LEAST_DRAWS)));
            }
            sum += expected;
            weights[row] = sum;
        }
        cumulativeDraws = all.getMin() == all.getMax() ? new double[0] : weights;
        draws = hasLightRows ? (int) Math.round(sum) : rows;
    }

    int draw(Draws random) {
        if (cumulativeDraws.length == 0) {
            return random.below(rows);
        }
        int found = Arrays.binarySearch(cumulativeDraws, random.fraction() * cumulativeDraws[rows - 1]);
        return Math.min(rows - 1, found < 0 ? ~found : found);
    }

    /** Returns the weight of one draw of a row. */
    int weight(int row) {
        return drawWeights.length == 0 ? 1 : drawWeights[row];
    }
}
