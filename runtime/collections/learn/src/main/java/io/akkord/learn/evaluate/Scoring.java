package io.akkord.learn.evaluate;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes evaluations that also have the scores of some {@link RowScorer}s. */
@WorkerCallable
record Scoring(List<RowScorer> scorers) {

    /**
     * What is known of some partitions.
     *
     * @param sums for each scorer that is a {@link MeanLoss}, the weighted sum of its losses
     * @param outcomes are kept only if a user's function needs them
     */
    public record Tally(Evaluation evaluation, double[] sums, List<Outcome> outcomes) {

        public Tally plus(Tally other) {
            return new Tally(
                    evaluation.plus(other.evaluation),
                    IntStream.range(0, sums.length)
                            .mapToDouble(i -> sums[i] + other.sums[i])
                            .toArray(),
                    Stream.concat(outcomes.stream(), other.outcomes.stream()).toList());
        }
    }

    static Scoring of(Target target, Scorer... all) {
        List<RowScorer> scorers = Stream.of(all)
                .filter(RowScorer.class::isInstance)
                .map(RowScorer.class::cast)
                .distinct()
                .toList();
        scorers.forEach(scorer -> scorer.requireFit(target));
        if (scorers.stream().map(Object::toString).distinct().count() < scorers.size()) {
            throw new LearnException("two of the metrics " + scorers + " have the same name; rename one");
        }
        return new Scoring(scorers);
    }

    Task<Evaluation> evaluate(Task<Judge> judge, Task<Model> model, List<Task<Examples>> partitions) {
        if (scorers.isEmpty()) {
            return Task.reduce(
                    partitions.stream()
                            .map(examples -> Task.combine(Judge::evaluate, judge, model, examples))
                            .toList(),
                    Evaluation.FAN_IN,
                    Evaluation::plus);
        }
        Task<Scoring> self = Task.literal(this);
        List<Task<Tally>> parts = partitions.stream()
                .map(examples -> Task.combine(Scoring::predict, self, judge, model, examples))
                .toList();
        return Task.combine(Scoring::finish, self, Task.reduce(parts, Evaluation.FAN_IN, Tally::plus));
    }

    /** Keeps the predictions for a second pass, which finds the exact areas under the curves. */
    Task<Evaluation> evaluate(Task<Judge> judge, Task<Model> model, List<Task<Examples>> partitions, ExactAreas areas) {
        Task<Scoring> self = Task.literal(this);
        List<Task<Outcome>> outcomes = partitions.stream()
                .map(examples -> Task.combine(Judge::outcomeOf, judge, model, examples))
                .toList();
        List<Task<Tally>> parts = outcomes.stream()
                .map(outcome -> Task.combine(Scoring::tally, self, judge, outcome))
                .toList();
        Task<Tally> all = Task.reduce(parts, Evaluation.FAN_IN, Tally::plus);
        return areas.addTo(
                scorers.isEmpty() ? all.map(Tally::evaluation) : Task.combine(Scoring::finish, self, all), outcomes);
    }

    public Tally predict(Judge judge, Model model, Examples examples) {
        return tally(judge, judge.outcomeOf(model, examples));
    }

    public Tally tally(Judge judge, Outcome outcome) {
        double[] sums = scorers.stream()
                .mapToDouble(scorer -> scorer instanceof MeanLoss mean ? sum(mean, outcome) : 0)
                .toArray();
        return new Tally(
                judge.compare(outcome),
                sums,
                scorers.stream().anyMatch(CustomScorer.class::isInstance) ? List.of(outcome) : List.of());
    }

    private static double sum(MeanLoss mean, Outcome outcome) {
        Examples truth = outcome.truth();
        double sum = 0;
        for (int row = 0; row < truth.count(); row++) {
            sum += truth.weight(row)
                    * mean.loss(truth.labels()[row], outcome.predicted().values()[row]);
        }
        return sum;
    }

    public Evaluation finish(Tally all) throws Exception {
        Evaluation plain = all.evaluation;
        Map<String, Double> scores = new TreeMap<>();
        for (int i = 0; i < scorers.size(); i++) {
            scores.put(
                    scorers.get(i).toString(),
                    scorers.get(i) instanceof CustomScorer custom
                            ? apply(custom, all.outcomes)
                            : all.sums[i] / plain.residuals().weight());
        }
        return new Evaluation(
                plain.target(),
                plain.count(),
                plain.confusion(),
                plain.curves(),
                plain.residuals(),
                Optional.of(scores));
    }

    private static double apply(CustomScorer custom, List<Outcome> all) throws Exception {
        return custom.function()
                .get()
                .apply(
                        Examples.joined(all.stream().map(Outcome::truth).toList()),
                        Predictions.joined(all.stream().map(Outcome::predicted).toList()));
    }

    /** Returns the scores of the folds in which a metric of one class is defined, if there are any. These are the same folds for every model. */
    public static List<Double> defined(Scorer scorer, List<Double> scores) {
        List<Double> defined = scores.stream().filter(score -> !score.isNaN()).toList();
        return scorer instanceof ClassScorer && !defined.isEmpty() ? defined : scores;
    }
}
