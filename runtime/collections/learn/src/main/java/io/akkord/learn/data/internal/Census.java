package io.akkord.learn.data.internal;

import io.akkord.api.StableHash;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoublePredicate;
import java.util.stream.DoubleStream;

/**
 * What one partition has, as far as it must be known before anything is learnt.
 *
 * @param classes how many rows each has
 * @param least of the labels, if they are numbers
 * @param gap the first number that is missing
 * @param flaw the first value that nothing can be learnt from
 * @param ignored how many rows have the weight 0; only the digest includes them
 */
public record Census(
        int count,
        long digest,
        Map<String, Integer> classes,
        double least,
        double most,
        boolean isWeighted,
        Optional<Finding> gap,
        Optional<Finding> flaw,
        Optional<Integer> ignored) {

    /**
     * Something in a row, counted from 0 in its partition.
     */
    public record Finding(int row, String what, String advice) {

        String describe(String place) {
            return what + " in " + place + (advice.isEmpty() ? "" : "; " + advice);
        }

        private Finding among(Examples all) {
            return new Finding(DataAccess.INSTANCE.countingRows(all)[row], what, advice);
        }
    }

    /** For workers. */
    public static Census of(Layout layout, Target target, Examples all) {
        Examples examples = DataAccess.INSTANCE.withoutZeroWeights(all);
        Rows rows = examples.rows();
        Optional<Finding> flaw = find(layout, rows, Double::isInfinite, "is infinite", "give finite numbers")
                .or(() -> flawOf(target, examples));
        Map<String, Integer> classes = new TreeMap<>();
        if (flaw.isEmpty()) {
            rows.requireFit(layout);
            for (int row = 0; target.hasClasses() && row < rows.count(); row++) {
                classes.merge(examples.classes().get(DataAccess.INSTANCE.stratum(examples, row)), 1, Integer::sum);
            }
        }
        DoubleSummaryStatistics labels = DoubleStream.of(examples.labels()).summaryStatistics();
        return new Census(
                rows.count(),
                digestOf(all),
                classes,
                labels.getMin(),
                labels.getMax(),
                examples.weights().length > 0,
                find(layout, rows, Double::isNaN, "is missing", "").map(found -> found.among(all)),
                flaw.map(found -> found.among(all)),
                Optional.of(all.count() - rows.count()).filter(ignored -> ignored > 0));
    }

    static long digestOf(Examples examples) {
        long digest = StableHash.of(List.of(examples.classes(), examples.rows().texts()));
        for (double[] values : List.of(examples.rows().numbers(), examples.labels(), examples.weights())) {
            for (double value : values) {
                digest = StableHash.draw(digest, Double.doubleToLongBits(value));
            }
        }
        return digest;
    }

    private static Optional<Finding> find(Layout layout, Rows rows, DoublePredicate kind, String what, String advice) {
        return rows.width() != layout.width()
                ? Optional.empty()
                : DataAccess.INSTANCE.first(rows, kind).stream()
                        .mapToObj(at -> new Finding(
                                at / rows.width(), "\"" + layout.name(at % rows.width()) + "\" " + what, advice))
                        .findFirst();
    }

    private static Optional<Finding> flawOf(Target target, Examples examples) {
        boolean isLabelled = target.kind() != Target.Kind.NONE;
        for (int row = 0; row < examples.count(); row++) {
            double label = examples.labels().length == 0 ? Double.NaN : examples.labels()[row];
            if (isLabelled && !Double.isFinite(label)) {
                String what = "the label \"" + target.name() + "\" is " + (Double.isNaN(label) ? "missing" : label);
                return Optional.of(new Finding(row, what, "leave such rows out"));
            }
            double weight = examples.weight(row);
            if (!(weight > 0 && Double.isFinite(weight))) {
                return Optional.of(new Finding(
                        row, "the weight is " + weight, "give a finite number of 0 or more, or leave the row out"));
            }
        }
        return Optional.empty();
    }
}
