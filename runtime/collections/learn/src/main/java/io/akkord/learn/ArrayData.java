package io.akkord.learn;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.convert.Slices;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Builds a dataset from Java arrays. Obtain a builder from {@link Datasets#of(double[][])}, and finish with
 * {@code classes}, {@code number} or {@code unlabelled}.
 *
 * <p>Equal arrays produce equal datasets, so a named training can resume without a dataset name. The stored rows are
 * retained for a week after their last use. Instances are immutable and thread-safe.
 */
public final class ArrayData {

    private final Datasets datasets;
    private final Layout layout;
    private final Rows rows;
    private final double[] weights;

    ArrayData(Datasets datasets, Layout layout, Rows rows, double[] weights) {
        this.datasets = datasets;
        this.layout = layout;
        this.rows = rows;
        this.weights = weights;
    }

    /** Returns a copy with one name for each feature. The default names are {@code x0}, {@code x1} and so on. */
    public ArrayData names(String... features) {
        return new ArrayData(datasets, new Layout(layout.shape(), List.of(features), List.of()), rows, weights);
    }

    /**
     * Returns a copy that interprets each row as an array of the given shape, such as channels, height and width.
     *
     * @throws LearnException if the product of the lengths differs from the number of features
     */
    public ArrayData shape(int... lengths) {
        Layout shaped = new Layout(Layout.ofShape(lengths).shape(), layout.names(), List.of());
        if (shaped.width() != rows.width()) {
            throw new LearnException("rows of " + rows.width() + " numbers cannot have the shape " + shaped.shape());
        }
        return new ArrayData(datasets, shaped, rows, weights);
    }

    /** Returns a copy with one sample weight for each row. Rows with a weight of 0 are dropped. */
    public ArrayData weights(double... each) {
        requireOneEach(each.length, "weights");
        return new ArrayData(datasets, layout, rows, each.clone());
    }

    /**
     * Creates a classification dataset with one class name for each row. This method blocks until the rows have been
     * validated and stored.
     */
    public Dataset classes(String... labels) {
        requireOneEach(labels.length, "labels");
        return stored(Target.classes("label"), Examples.ofClasses(rows, Arrays.asList(labels)));
    }

    /**
     * Creates a classification dataset with one integer label for each row. The decimal form of each label becomes its
     * class name. This method blocks until the rows have been validated and stored.
     */
    public Dataset classes(int... labels) {
        return classes(IntStream.of(labels).mapToObj(Integer::toString).toArray(String[]::new));
    }

    /**
     * Creates a regression dataset with one numeric label for each row. This method blocks until the rows have been
     * validated and stored.
     */
    public Dataset number(double... labels) {
        requireOneEach(labels.length, "labels");
        return stored(Target.number("label"), Examples.ofNumbers(rows, labels));
    }

    /**
     * Creates a dataset without labels, for clustering. This method blocks until the rows have been validated and
     * stored.
     */
    public Dataset unlabelled() {
        return stored(Target.NONE, Examples.unlabelled(rows));
    }

    private void requireOneEach(int given, String what) {
        if (given != rows.count()) {
            throw new LearnException(
                    "there are " + given + " " + what + " for " + rows.count() + " rows; give one for each");
        }
    }

    private Dataset stored(Target target, Examples examples) {
        Examples all = examples.weighted(weights);
        int each = Slices.rowsOfEach(all.count(), layout, datasets.partitionBytes());
        return datasets.given(
                layout,
                target,
                IntStream.iterate(0, first -> first < all.count(), first -> first + each)
                        .mapToObj(first -> all.pick(IntStream.range(first, Math.min(all.count(), first + each))
                                .toArray()))
                        .toList());
    }
}
