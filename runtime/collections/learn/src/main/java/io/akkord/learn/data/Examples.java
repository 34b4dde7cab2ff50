package io.akkord.learn.data;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds rows in memory together with their labels and sample weights. Arrays are shared rather than copied, so do not
 * modify them.
 *
 * @param rows the features
 * @param classes the class names in index order, which match the target's classes within a {@link Dataset}
 * @param labels the class index or numeric label of each row, or an empty array for unlabeled rows
 * @param weights the weight of each row, or an empty array if all weights are 1
 */
public record Examples(Rows rows, List<String> classes, double[] labels, double[] weights) {

    /** Creates examples, requiring the labels and weights to be empty or to have one element per row. */
    public Examples {
        classes = List.copyOf(classes);
        requireOneEach("labels", labels, rows);
        requireOneEach("weights", weights, rows);
    }

    private static void requireOneEach(String what, double[] values, Rows rows) {
        if (values.length != 0 && values.length != rows.count()) {
            throw new LearnException(
                    "there are " + values.length + " " + what + " for " + rows.count() + " rows; give one for each");
        }
    }

    /** Creates examples without labels or weights. */
    public static Examples unlabelled(Rows rows) {
        return ofNumbers(rows, new double[0]);
    }

    /** Creates regression examples with one numeric label per row. */
    public static Examples ofNumbers(Rows rows, double[] labels) {
        return new Examples(rows, List.of(), labels, new double[0]);
    }

    /** Creates classification examples with one class name per row. A null or empty name denotes a missing label. */
    public static Examples ofClasses(Rows rows, List<? extends @Nullable String> names) {
        Map<String, Integer> indices = new LinkedHashMap<>();
        double[] labels = names.stream()
                .mapToDouble(name -> name == null || name.isEmpty()
                        ? Double.NaN
                        : indices.computeIfAbsent(name, first -> indices.size()))
                .toArray();
        return new Examples(rows, List.copyOf(indices.keySet()), labels, new double[0]);
    }

    /**
     * Creates examples from numeric labels, which are converted to {@linkplain Target#nameOf class names} if the target
     * has classes.
     */
    public static Examples of(Rows rows, Target target, double[] labels) {
        return target.hasClasses()
                ? ofClasses(
                        rows,
                        DoubleStream.of(labels)
                                .mapToObj(label -> Double.isFinite(label) ? Target.nameOf(label) : "")
                                .toList())
                : ofNumbers(rows, labels);
    }

    /** Returns a copy with the given sample weight for each row. */
    public Examples weighted(double[] each) {
        return new Examples(rows, classes, labels, each);
    }

    /** Returns examples with the given features and the same labels and weights. */
    public Examples with(Rows features) {
        return new Examples(features, classes, labels, weights);
    }

    /** Returns the number of rows. */
    public int count() {
        return rows.count();
    }

    /** Returns the sample weight of a row, which is 1 if the examples are unweighted. */
    public double weight(int row) {
        return weights.length == 0 ? 1 : weights[row];
    }

    /** Returns the class index of a row, or 0 if there are no classes. */
    int stratum(int row) {
        return classes.isEmpty() ? 0 : (int) labels[row];
    }

    /** Returns the examples at the given row indices, in the order of the indices. */
    public Examples pick(int[] some) {
        return new Examples(rows.pick(some), classes, pick(labels, some), pick(weights, some));
    }

    private static double[] pick(double[] values, int[] some) {
        return values.length == 0
                ? values
                : IntStream.of(some).mapToDouble(row -> values[row]).toArray();
    }

    /** Concatenates a nonempty list of examples from the same dataset. */
    public static Examples joined(List<Examples> pieces) {
        if (pieces.size() == 1) {
            return pieces.getFirst();
        }
        return new Examples(
                Rows.joined(pieces.stream().map(Examples::rows).toList()),
                pieces.getFirst().classes,
                joined(pieces, Examples::labels),
                joined(pieces, Examples::weights));
    }

    private static double[] joined(List<Examples> pieces, Function<Examples, double[]> column) {
        return pieces.stream().map(column).flatMapToDouble(Arrays::stream).toArray();
    }

    /** Returns the indices of the rows whose weight is not 0. */
    int[] countingRows() {
        return IntStream.range(0, count()).filter(row -> weight(row) != 0).toArray();
    }

    Examples withoutZeroWeights() {
        return DoubleStream.of(weights).anyMatch(weight -> weight == 0) ? pick(countingRows()) : this;
    }

    /** The same with labels that count among all classes. */
    Examples among(List<String> all) {
        if (classes.equals(all)) {
            return this;
        }
        int[] index = classes.stream().mapToInt(all::indexOf).toArray();
        return new Examples(
                rows, all, DoubleStream.of(labels).map(own -> index[(int) own]).toArray(), weights);
    }
}
