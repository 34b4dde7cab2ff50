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
 * Rows with what is to be learnt of them. The arrays are shared, not copied: leave them alone.
 *
 * @param classes what the labels stand for, if they are indices; in the partitions of a {@link Dataset} those of its target
 * @param labels for each row the index of its class, or a number; none if there is no target
 * @param weights how much each row counts; none if all count alike
 */
public record Examples(Rows rows, List<String> classes, double[] labels, double[] weights) {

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

    public static Examples unlabelled(Rows rows) {
        return ofNumbers(rows, new double[0]);
    }

    public static Examples ofNumbers(Rows rows, double[] labels) {
        return new Examples(rows, List.of(), labels, new double[0]);
    }

    /** With the name of each row's class; null or an empty name is a label that is missing. */
    public static Examples ofClasses(Rows rows, List<? extends @Nullable String> names) {
        Map<String, Integer> indices = new LinkedHashMap<>();
        double[] labels = names.stream()
                .mapToDouble(name -> name == null || name.isEmpty()
                        ? Double.NaN
                        : indices.computeIfAbsent(name, first -> indices.size()))
                .toArray();
        return new Examples(rows, List.copyOf(indices.keySet()), labels, new double[0]);
    }

    /** With labels that are given as numbers, whether they are meant as such or {@linkplain Target#nameOf name} classes. */
    public static Examples of(Rows rows, Target target, double[] labels) {
        return target.hasClasses()
                ? ofClasses(
                        rows,
                        DoubleStream.of(labels)
                                .mapToObj(label -> Double.isFinite(label) ? Target.nameOf(label) : "")
                                .toList())
                : ofNumbers(rows, labels);
    }

    public Examples weighted(double[] each) {
        return new Examples(rows, classes, labels, each);
    }

    /** The same labels and weights for other features. */
    public Examples with(Rows features) {
        return new Examples(features, classes, labels, weights);
    }

    public int count() {
        return rows.count();
    }

    public double weight(int row) {
        return weights.length == 0 ? 1 : weights[row];
    }

    /** The index of the row's class; 0 where there are no classes. */
    public int stratum(int row) {
        return classes.isEmpty() ? 0 : (int) labels[row];
    }

    /** These rows, in this order. */
    public Examples pick(int[] some) {
        return new Examples(rows.pick(some), classes, pick(labels, some), pick(weights, some));
    }

    private static double[] pick(double[] values, int[] some) {
        return values.length == 0
                ? values
                : IntStream.of(some).mapToDouble(row -> values[row]).toArray();
    }

    /** Those of one dataset, one after the other; there must be at least one. */
    public static Examples joined(List<Examples> pieces) {
        if (pieces.size() == 1) {
            return pieces.get(0);
        }
        return new Examples(
                Rows.joined(pieces.stream().map(Examples::rows).toList()),
                pieces.get(0).classes,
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
