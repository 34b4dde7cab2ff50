package io.akkord.learn.evaluate;

import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.internal.DataAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes the areas under curves that have too many probabilities for one task, by a distributed sort.
 *
 * <p>The coarse histogram of a curve knows the weight above each of its bins, so each bin can be sorted and summed by itself.
 * Both areas are sums over the positive rows, so a bin without any is not sent.
 *
 * @param sorters the number of tasks among which the bins are dealt
 */
@WorkerCallable
record ExactAreas(int sorters) {

    /** So many probabilities of all classes fit into one evaluation, or into one sorter. */
    private static final int MAX_PROBABILITIES = 1 << 20;

    /** The exact probabilities of one class in some of its bins. */
    public record Piece(int label, Histogram histogram) {}

    /** For each class, the weight of the pairs that are ranked rightly, and the weighted precisions of the positive rows. */
    public record Sums(double[] pairs, double[] precisions) {
        public Sums plus(Sums other) {
            return new Sums(sum(pairs, other.pairs), sum(precisions, other.precisions));
        }

        private static double[] sum(double[] some, double[] others) {
            return IntStream.range(0, some.length)
                    .mapToDouble(i -> some[i] + others[i])
                    .toArray();
        }
    }

    static ExactAreas of(Dataset test) {
        long probabilities = test.count() * test.target().classes().size();
        return new ExactAreas(Math.clamp(Math.ceilDiv(probabilities, MAX_PROBABILITIES), 1, Integer.MAX_VALUE));
    }

    /** Otherwise, the curves can keep all probabilities. */
    boolean isNeeded() {
        return sorters > 1;
    }

    Task<Evaluation> addTo(Task<Evaluation> coarse, List<Task<Outcome>> outcomes) {
        Task<ExactAreas> self = Task.literal(this);
        List<Task<Parts<List<Piece>>>> dealt = outcomes.stream()
                .map(outcome -> Task.combine(ExactAreas::deal, self, coarse, outcome))
                .toList();
        List<Task<Sums>> sums = Parts.exchange(dealt, sorters).stream()
                .map(pieces -> Task.combine(ExactAreas::sum, coarse, pieces))
                .toList();
        return Task.combine(ExactAreas::finish, coarse, Task.reduce(sums, Evaluation.FAN_IN, Sums::plus));
    }

    public Parts<List<Piece>> deal(Evaluation coarse, Outcome outcome) {
        List<List<Piece>> hands =
                Stream.<List<Piece>>generate(ArrayList::new).limit(sorters).toList();
        for (int label = 0; label < coarse.curves().size(); label++) {
            int slices = Math.ceilDiv(sorters, coarse.curves().size());
            List<Piece> pieces = pieces(label, coarse.curves().get(label).histogram(), outcome, slices);
            for (int slice = 0; slice < pieces.size(); slice++) {
                hands.get((label * slices + slice) % sorters).add(pieces.get(slice));
            }
        }
        return Parts.of(hands);
    }

    private static List<Piece> pieces(int label, Histogram coarse, Outcome outcome, int slices) {
        if (coarse.dropped() == 0) {
            return List.of();
        }
        double[] probabilities = outcome.probabilities(label);
        List<IntStream.Builder> rows =
                Stream.generate(IntStream::builder).limit(slices).toList();
        for (int row = 0; row < probabilities.length; row++) {
            int bin = coarse.binOf(Histogram.key(probabilities[row]));
            if (coarse.positive()[bin] > 0) {
                rows.get(bin % slices).add(row);
            }
        }
        return rows.stream()
                .map(some -> piece(
                        label, probabilities, outcome.truth(), some.build().toArray()))
                .toList();
    }

    private static Piece piece(int label, double[] probabilities, Examples truth, int[] rows) {
        double[] chosen = new double[rows.length];
        double[] positive = new double[rows.length];
        double[] negative = new double[rows.length];
        for (int i = 0; i < rows.length; i++) {
            chosen[i] = probabilities[rows[i]];
            (DataAccess.INSTANCE.stratum(truth, rows[i]) == label ? positive : negative)[i] = truth.weight(rows[i]);
        }
        return new Piece(label, Histogram.of(Histogram.UNLIMITED, chosen, positive, negative));
    }

    public static Sums sum(Evaluation coarse, List<List<Piece>> pieces) {
        Sums sums = new Sums(
                new double[coarse.curves().size()], new double[coarse.curves().size()]);
        Map<Integer, List<Histogram>> byLabel = pieces.stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        Piece::label, TreeMap::new, Collectors.mapping(Piece::histogram, Collectors.toList())));
        byLabel.forEach(
                (label, parts) -> add(sums, label, coarse.curves().get(label).histogram(), Histogram.joined(parts)));
        return sums;
    }

    /** Walks down the probabilities. A tie counts half for a pair, and fully for a precision. */
    private static void add(Sums sums, int label, Histogram coarse, Histogram exact) {
        double negatives = DoubleStream.of(coarse.negative()).sum();
        int bin = coarse.keys().length;
        double rightAbove = 0;
        double wrongAbove = 0;
        double right = 0;
        double wrong = 0;
        for (int at = exact.keys().length - 1; at >= 0; at--) {
            while (bin == coarse.keys().length || coarse.keys()[bin] > exact.keys()[at] >>> coarse.dropped()) {
                right = rightAbove;
                wrong = wrongAbove;
                rightAbove += coarse.positive()[--bin];
                wrongAbove += coarse.negative()[bin];
            }
            double positive = exact.positive()[at];
            sums.pairs[label] += positive * (negatives - wrong - exact.negative()[at] / 2);
            right += positive;
            wrong += exact.negative()[at];
            sums.precisions[label] += positive > 0 ? positive * right / (right + wrong) : 0;
        }
    }

    public static Evaluation finish(Evaluation coarse, Sums sums) {
        return coarse.withCurves(IntStream.range(0, coarse.curves().size())
                .mapToObj(label -> withAreas(coarse.curves().get(label), sums.pairs[label], sums.precisions[label]))
                .toList());
    }

    private static Curve withAreas(Curve curve, double pairs, double precisions) {
        double positives = DoubleStream.of(curve.histogram().positive()).sum();
        double negatives = DoubleStream.of(curve.histogram().negative()).sum();
        return curve.histogram().dropped() == 0
                ? curve
                : curve.with(new Curve.Areas(pairs / positives / negatives, precisions / positives));
    }
}
