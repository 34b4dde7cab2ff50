package io.akkord.learn.evaluate;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.internal.DataAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Holds the ROC and precision-recall curve of one class against all other classes. Use the curve to choose a decision
 * threshold.
 *
 * <p>A curve has a point for each distinct probability if the test rows times the classes are at most 1,048,576. A larger
 * one has a selection of these points, and still the exact areas.
 *
 * @param label the name of the positive class
 * @param loss the weighted sum that the rows of this class contribute to the log loss
 * @param histogram the weights of positive and negative rows by predicted probability
 * @param areas the exact areas, if the histogram has merged probabilities
 * @param refusesEstimates whether an area that is not known exactly is an error
 */
public record Curve(String label, double loss, Histogram histogram, Optional<Areas> areas, boolean refusesEstimates) {
    private static final int BINS_OF_ALL_CLASSES = 1 << 17;
    private static final int LEAST_BINS = 1 << 10;

    /** Keeps the loss of a row finite. */
    private static final double LEAST_PROBABILITY = Math.ulp(1.0);

    /**
     * Holds the rates at one decision threshold, each between 0 and 1.
     *
     * @param falsePositiveRate the fraction of negative rows that are predicted as positive
     * @param recall the fraction of positive rows that are predicted as positive
     * @param precision the fraction of positive predictions that are correct
     */
    public record Point(double falsePositiveRate, double recall, double precision) {}

    /**
     * Holds the areas under a curve.
     *
     * @param rocAuc the area under the ROC curve
     * @param averagePrecision the area under the precision-recall step function
     */
    public record Areas(double rocAuc, double averagePrecision) {}

    /** Creates a curve whose areas are computed from the histogram. */
    public Curve(String label, double loss, Histogram histogram) {
        this(label, loss, histogram, Optional.empty(), false);
    }

    static Curve of(int label, Outcome outcome, boolean keepsAll, boolean refusesEstimates) {
        double[] probabilities = outcome.probabilities(label);
        Examples truth = outcome.truth();
        double[] positive = new double[probabilities.length];
        double[] negative = new double[probabilities.length];
        double loss = 0;
        for (int row = 0; row < probabilities.length; row++) {
            if (DataAccess.INSTANCE.stratum(truth, row) == label) {
                positive[row] = truth.weight(row);
                loss -= truth.weight(row) * StrictMath.log(Math.max(LEAST_PROBABILITY, probabilities[row]));
            } else {
                negative[row] = truth.weight(row);
            }
        }
        int bins = keepsAll
                ? Histogram.UNLIMITED
                : Math.max(LEAST_BINS, BINS_OF_ALL_CLASSES / truth.classes().size());
        return new Curve(
                truth.classes().get(label),
                loss,
                Histogram.of(bins, probabilities, positive, negative),
                Optional.empty(),
                refusesEstimates);
    }

    Curve plus(Curve other) {
        return new Curve(
                label,
                loss + other.loss,
                histogram.plus(other.histogram),
                Optional.empty(),
                refusesEstimates || other.refusesEstimates);
    }

    Curve with(Areas exact) {
        return new Curve(label, loss, histogram, Optional.of(exact), refusesEstimates);
    }

    Curve allowingEstimates() {
        return new Curve(label, loss, histogram, areas, false);
    }

    boolean hasAreas() {
        return areas.isPresent() || histogram.dropped() == 0 || !refusesEstimates;
    }

    /** Whether there are positive and negative rows. */
    boolean isDefined() {
        return DoubleStream.of(histogram.positive()).sum() > 0
                && DoubleStream.of(histogram.negative()).sum() > 0;
    }

    /**
     * Returns the points by descending threshold, from a threshold that no row reaches to a threshold that every row
     * reaches.
     */
    public List<Point> points() {
        double positives = DoubleStream.of(histogram.positive()).sum();
        double negatives = DoubleStream.of(histogram.negative()).sum();
        List<Point> points = new ArrayList<>(List.of(new Point(0, 0, 1)));
        double right = 0;
        double wrong = 0;
        for (int bin = histogram.keys().length - 1; bin >= 0; bin--) {
            right += histogram.positive()[bin];
            wrong += histogram.negative()[bin];
            points.add(new Point(wrong / negatives, right / positives, right / (right + wrong)));
        }
        return points;
    }

    /**
     * Returns the threshold of each of the {@link #points()}, starting with infinity. A row counts as positive if its
     * probability is at least the threshold.
     */
    public List<Double> thresholds() {
        int bins = histogram.keys().length;
        return IntStream.rangeClosed(0, bins)
                .mapToObj(point -> point == 0 ? Double.POSITIVE_INFINITY : histogram.lowerBound(bins - point))
                .toList();
    }

    /**
     * Returns the threshold that maximizes precision while reaching at least the given recall.
     *
     * @throws LearnException if no threshold qualifies
     */
    public double thresholdForRecall(double least) {
        return best("a recall of " + least, point -> point.recall >= least ? point.precision : 0);
    }

    /**
     * Returns the threshold that maximizes recall while reaching at least the given precision.
     *
     * @throws LearnException if no threshold qualifies
     */
    public double thresholdForPrecision(double least) {
        return best("a precision of " + least, point -> point.precision >= least ? point.recall : 0);
    }

    /**
     * Returns the threshold that maximizes the F1 score of the class.
     *
     * @throws LearnException if no threshold has a positive F1 score
     */
    public double thresholdForBestF1() {
        return best("an F1 above 0", point -> point.precision * point.recall / (point.precision + point.recall));
    }

    /** Returns the highest threshold with the greatest merit, which must be above 0. */
    private double best(String wanted, ToDoubleFunction<Point> merit) {
        List<Point> points = points();
        // Rounding may leave the recall of all rows just below 1.
        double full = points.getLast().recall;
        double[] merits = points.stream()
                .map(each -> new Point(each.falsePositiveRate, each.recall / full, each.precision))
                .mapToDouble(merit)
                .toArray();
        return thresholds()
                .get(IntStream.range(1, merits.length)
                        .filter(point -> merits[point] > 0)
                        .reduce((first, next) -> merits[next] > merits[first] ? next : first)
                        .orElseThrow(() -> new LearnException("no threshold gives \"" + label + "\" " + wanted
                                + " on these rows; ask for less, or give more rows of the class")));
    }

    /**
     * Returns the area under the ROC curve, which is the probability that a positive row ranks above a negative row.
     * The result is NaN unless both kinds of rows occur.
     */
    public double rocAuc() {
        return areas.isPresent()
                ? areas.get().rocAuc
                : sum((before, point) ->
                        (point.falsePositiveRate - before.falsePositiveRate) * (point.recall + before.recall) / 2);
    }

    /** Returns the average precision, which is the area under the precision-recall step function. */
    public double averagePrecision() {
        return areas.isPresent()
                ? areas.get().averagePrecision
                : sum((before, point) -> (point.recall - before.recall) * point.precision);
    }

    private double sum(ToDoubleBiFunction<Point, Point> step) {
        if (!hasAreas()) {
            throw new LearnException(
                    "the areas under the curve of \"" + label + "\" are not known exactly, because large"
                            + " evaluations were added up; use the scores of the parts, or call Evaluation.withApproximateAreas");
        }
        List<Point> points = points();
        return IntStream.range(1, points.size())
                .mapToDouble(i -> step.applyAsDouble(points.get(i - 1), points.get(i)))
                .sum();
    }
}
