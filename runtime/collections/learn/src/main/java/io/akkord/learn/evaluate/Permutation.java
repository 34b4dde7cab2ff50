package io.akkord.learn.evaluate;

import io.akkord.api.StableHash;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.Shuffle;
import io.akkord.learn.data.internal.SparseRowsBuilder;
import io.akkord.learn.internal.convert.FeatureMatch;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * For workers: shuffles one feature among the rows of a pile.
 *
 * @param feature counts the numbers, then the texts
 */
@WorkerCallable
record Permutation(int feature, int repeats, long seed) {
    /** One for each shuffle. */
    public List<Evaluation> evaluate(Judge judge, Model model, Examples pile) {
        return each(judge, model, pile, judge::compare);
    }

    public List<Scoring.Tally> tally(Scoring scoring, Judge judge, Model model, Examples pile) {
        return each(judge, model, pile, outcome -> scoring.tally(judge, outcome));
    }

    private <T> List<T> each(Judge judge, Model model, Examples pile, Function<Outcome, T> summary) {
        FeatureMatch match = judge.match(model);
        try (ModelFunction function = judge.function(model)) {
            return IntStream.range(0, repeats)
                    .mapToObj(repeat -> shuffled(pile.rows(), new Shuffle(pile.count(), StableHash.draw(seed, repeat))))
                    .map(rows -> summary.apply(judge.predict(match, function, pile.with(rows))))
                    .toList();
        }
    }

    private Rows shuffled(Rows rows, Shuffle order) {
        if (feature < rows.width() && rows.isSparse()) {
            return shuffledSparsely(rows, order);
        }
        if (feature < rows.width()) {
            double[] numbers = rows.numbers().clone();
            for (int row = 0; row < rows.count(); row++) {
                numbers[row * rows.width() + feature] = rows.at((int) order.place(row), feature);
            }
            return new Rows(rows.count(), rows.width(), numbers, rows.texts());
        }
        List<List<String>> texts = new ArrayList<>(rows.texts());
        List<String> column = texts.get(feature - rows.width());
        texts.set(
                feature - rows.width(),
                IntStream.range(0, rows.count())
                        .mapToObj(row -> column.get((int) order.place(row)))
                        .toList());
        return new Rows(rows.count(), rows.width(), rows.values(), texts, rows.sparseIndex());
    }

    private Rows shuffledSparsely(Rows rows, Shuffle order) {
        SparseRowsBuilder out = new SparseRowsBuilder(rows.count(), rows.width(), rows.values().length);
        for (int row = 0; row < rows.count(); row++) {
            int at = rows.start(row);
            int end = rows.start(row + 1);
            for (; at < end && rows.column(at) < feature; at++) {
                out.add(rows.column(at), rows.values()[at]);
            }
            out.add(feature, rows.at((int) order.place(row), feature));
            for (; at < end; at++) {
                if (rows.column(at) != feature) {
                    out.add(rows.column(at), rows.values()[at]);
                }
            }
            out.endRow();
        }
        return out.build(rows.texts());
    }

    public static List<Evaluation> plus(List<Evaluation> some, List<Evaluation> others) {
        return IntStream.range(0, some.size())
                .mapToObj(repeat -> some.get(repeat).plus(others.get(repeat)))
                .toList();
    }

    public static double mean(Metric metric, List<Evaluation> repeats) {
        return repeats.stream().mapToDouble(metric::of).average().orElseThrow();
    }

    public static List<Scoring.Tally> plusTallies(List<Scoring.Tally> some, List<Scoring.Tally> others) {
        return IntStream.range(0, some.size())
                .mapToObj(repeat -> some.get(repeat).plus(others.get(repeat)))
                .toList();
    }

    public static double meanScore(Scorer scorer, Scoring scoring, List<Scoring.Tally> repeats) throws Exception {
        DoubleStream.Builder scores = DoubleStream.builder();
        for (Scoring.Tally repeat : repeats) {
            scores.add(scorer.of(scoring.finish(repeat)));
        }
        return scores.build().average().orElseThrow();
    }
}
