package io.akkord.learn.evaluate;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.internal.DataAccess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts how often each true class was predicted as each class. Ratios with a denominator of 0 are reported as 0.
 * Arrays are shared rather than copied, so do not modify them.
 *
 * @param classes the class names in index order
 * @param cells the total weights in row-major order, with one row per true class and one column per predicted class
 */
public record ConfusionMatrix(List<String> classes, double[] cells) {
    static final ConfusionMatrix NONE = new ConfusionMatrix(List.of(), new double[0]);

    private static final int MOST_CLASSES = 2000;

    /** Creates a matrix with an immutable copy of the class names. */
    public ConfusionMatrix {
        classes = List.copyOf(classes);
    }

    static void requireRoom(List<String> classes) {
        if (classes.size() > MOST_CLASSES) {
            throw new LearnException("there are " + classes.size() + " classes, but an evaluation supports at most "
                    + MOST_CLASSES + "; merge rare classes");
        }
    }

    static ConfusionMatrix of(double[] predicted, Examples truth) {
        requireRoom(truth.classes());
        int size = truth.classes().size();
        double[] cells = new double[size * size];
        for (int row = 0; row < predicted.length; row++) {
            cells[DataAccess.INSTANCE.stratum(truth, row) * size + (int) predicted[row]] += truth.weight(row);
        }
        return new ConfusionMatrix(truth.classes(), cells);
    }

    ConfusionMatrix plus(ConfusionMatrix other) {
        double[] sums = new double[cells.length];
        Arrays.setAll(sums, cell -> cells[cell] + other.cells[cell]);
        return new ConfusionMatrix(classes, sums);
    }

    /** Returns the number of rows, or their total weight, with the given true class and predicted class. */
    public double count(String actual, String predicted) {
        return at(index(actual), index(predicted));
    }

    /** Returns the fraction of the predictions of a class that are correct. */
    public double precision(String label) {
        return share(count(label, label), predicted(index(label)));
    }

    /** Returns the fraction of the rows of a class that were predicted correctly. */
    public double recall(String label) {
        return share(count(label, label), actual(index(label)));
    }

    /** Returns the harmonic mean of the precision and the recall of a class. */
    public double f1(String label) {
        return share(2 * count(label, label), actual(index(label)) + predicted(index(label)));
    }

    /** Returns an SVG heat map with one row per true class. Darker cells hold a larger fraction of their row. */
    public String svg() {
        return ConfusionPicture.of(this);
    }

    double accuracy() {
        return indices().mapToDouble(label -> at(label, label)).sum() / total();
    }

    double balancedAccuracy() {
        return mean(this::recall, label -> actual(label) > 0);
    }

    double mean(ToDoubleFunction<String> metric) {
        return mean(metric, label -> actual(label) + predicted(label) > 0);
    }

    private double mean(ToDoubleFunction<String> metric, IntPredicate counts) {
        return indices()
                .filter(counts)
                .mapToObj(classes::get)
                .mapToDouble(metric)
                .average()
                .orElse(Double.NaN);
    }

    double total() {
        return DoubleStream.of(cells).sum();
    }

    double at(int actual, int predicted) {
        return cells[actual * classes.size() + predicted];
    }

    double actual(int label) {
        return indices().mapToDouble(other -> at(label, other)).sum();
    }

    private double predicted(int label) {
        return indices().mapToDouble(other -> at(other, label)).sum();
    }

    private IntStream indices() {
        return IntStream.range(0, classes.size());
    }

    private int index(String label) {
        int index = classes.indexOf(label);
        if (index < 0) {
            throw new LearnException("there is no class \"" + label + "\"; there are " + classes);
        }
        return index;
    }

    static double share(double part, double whole) {
        return whole == 0 ? 0 : part / whole;
    }

    /** Whole numbers as such, sums of weights with three digits. */
    static String text(double weight) {
        return String.format(Locale.ROOT, weight == Math.rint(weight) || weight >= 100 ? "%.0f" : "%.3g", weight);
    }

    /** Returns a text table with one row per true class and one column per predicted class. */
    @Override
    public String toString() {
        List<List<String>> lines = new ArrayList<>();
        lines.add(Stream.concat(Stream.of(""), classes.stream()).toList());
        indices()
                .forEach(actual -> lines.add(Stream.concat(
                                Stream.of(classes.get(actual)),
                                indices().mapToObj(predicted -> text(at(actual, predicted))))
                        .toList()));
        int width = lines.stream()
                .flatMap(List::stream)
                .mapToInt(String::length)
                .max()
                .orElse(0);
        return lines.stream()
                .map(line -> line.stream()
                        .map(cell -> " ".repeat(width - cell.length()) + cell)
                        .collect(Collectors.joining("  ")))
                .collect(Collectors.joining(System.lineSeparator()));
    }
}
