package io.akkord.learn.prepare;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.matrix.VectorMath;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.io.IOException;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Projects numeric features onto fitted principal components named {@code pc1}, {@code pc2} and so on. String features
 * are unchanged. Arrays are shared rather than copied, so do not modify them.
 *
 * @param taken the layout of the input rows
 * @param means the mean of each input feature
 * @param axes one unit vector per component, by descending variance
 * @param variances the variance of the training rows along each component
 * @param totalVariance the total variance of the training rows
 */
public record PrincipalComponents(Layout taken, double[] means, Rows axes, double[] variances, double totalVariance)
        implements Transform {

    /** Rows that are no wider are cheap to centre, so they get the same bits whether they are sparse or dense. */
    private static final int MOST_DENSE_FEATURES = 64;

    /**
     * Returns the fraction of the variance that each component explains ({@code explained_variance_ratio_} in
     * scikit-learn).
     */
    public List<Double> explainedVariance() {
        return DoubleStream.of(variances)
                .mapToObj(variance -> variance / totalVariance)
                .toList();
    }

    @Override
    public Layout layout() {
        return Layout.of(
                IntStream.rangeClosed(1, axes.count()).mapToObj(i -> "pc" + i).toList(), taken.texts());
    }

    @Override
    public Rows applySparse(Rows rows) {
        if (!rows.isSparse() || means.length <= MOST_DENSE_FEATURES) {
            return Transform.super.applySparse(rows);
        }
        rows.requireComplete(taken);
        double[] coordinates = Rows.allocate(rows.count(), axes.count());
        for (int axis = 0; axis < axes.count(); axis++) {
            double[] direction = axes.row(axis);
            double ofMean = VectorMath.dot(means, direction);
            for (int row = 0; row < rows.count(); row++) {
                double sum = -ofMean;
                for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
                    sum += rows.values()[at] * direction[rows.column(at)];
                }
                coordinates[row * axes.count() + axis] = sum;
            }
        }
        return new Rows(rows.count(), axes.count(), coordinates, rows.texts());
    }

    @Override
    public Rows apply(Rows rows) {
        if (rows.isSparse()) {
            return applySparse(rows);
        }
        rows.requireComplete(taken);
        int width = means.length;
        double[] coordinates = Rows.allocate(rows.count(), axes.count());
        for (int row = 0; row < rows.count(); row++) {
            for (int axis = 0; axis < axes.count(); axis++) {
                double sum = 0;
                for (int column = 0; column < width; column++) {
                    sum += (rows.numbers()[row * width + column] - means[column])
                            * axes.numbers()[axis * width + column];
                }
                coordinates[row * axes.count() + axis] = sum;
            }
        }
        return new Rows(rows.count(), axes.count(), coordinates, rows.texts());
    }

    /** Writes the means, axes and variances as part of a saved model. */
    public void write(ModelWriter out) throws IOException {
        out.array("means", means, means.length);
        out.array("axes", axes.numbers(), axes.count(), axes.width());
        out.array("variances", variances, variances.length);
        out.setting("totalVariance", totalVariance);
    }

    /** Reads the saved form of this step. Applications call {@code Models.load} instead. */
    public static PrincipalComponents read(ModelReader in) throws IOException {
        int width = in.layout().width();
        double[] variances = in.array("variances", -1);
        return new PrincipalComponents(
                in.layout(),
                in.array("means", width),
                Rows.of(variances.length, width, in.array("axes", variances.length, width)),
                variances,
                in.setting("totalVariance", Double.class));
    }
}
