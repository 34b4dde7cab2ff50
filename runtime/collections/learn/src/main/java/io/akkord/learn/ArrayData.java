package io.akkord.learn;

import io.akkord.learn.convert.Slices;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Rows of this program on their way to a dataset. Equal ones make an equal dataset, which stays for a week after its last use. Immutable. */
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

    /** One for each number of a row; without them these are {@code x0}, {@code x1} and so on. */
    public ArrayData names(String... features) {
        return new ArrayData(datasets, new Layout(layout.shape(), List.of(features), List.of()), rows, weights);
    }

    /** Of each row, such as channels, height and width. */
    public ArrayData shape(int... lengths) {
        Layout shaped = new Layout(Layout.ofShape(lengths).shape(), layout.names(), List.of());
        if (shaped.width() != rows.width()) {
            throw new LearnException("rows of " + rows.width() + " numbers cannot have the shape " + shaped.shape());
        }
        return new ArrayData(datasets, shaped, rows, weights);
    }

    /** How much each row counts. Rows with the weight 0 are left out. */
    public ArrayData weights(double... each) {
        requireOneEach(each.length, "weights");
        return new ArrayData(datasets, layout, rows, each.clone());
    }

    /** For classification. */
    public Dataset classes(String... labels) {
        requireOneEach(labels.length, "labels");
        return stored(Target.classes("label"), Examples.ofClasses(rows, Arrays.asList(labels)));
    }

    /** For classification; the classes are called as these numbers are written. */
    public Dataset classes(int... labels) {
        return classes(IntStream.of(labels).mapToObj(Integer::toString).toArray(String[]::new));
    }

    /** For regression. */
    public Dataset number(double... labels) {
        requireOneEach(labels.length, "labels");
        return stored(Target.number("label"), Examples.ofNumbers(rows, labels));
    }

    /** For clustering. */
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
