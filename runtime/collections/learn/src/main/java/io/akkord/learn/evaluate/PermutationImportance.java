package io.akkord.learn.evaluate;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.internal.ClassWeighting;
import io.akkord.learn.internal.convert.FeatureMatch;
import io.akkord.learn.model.Model;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how much a model's score deteriorates when the values of one feature are shuffled among the rows. The method
 * works with any model, and with both numeric and string features.
 *
 * @param metric the metric to measure, or null if {@code scorer} is present
 * @param repeats the number of shuffles per feature
 * @param seed the random seed for the shuffles
 * @param scorer the score to measure if it is not a {@link Metric} constant
 */
public record PermutationImportance(@Nullable Metric metric, int repeats, long seed, Optional<Scorer> scorer) {
    /** Values are shuffled within a pile, and in a small one too many would stay where they are. */
    private static final int LEAST_ROWS_A_PILE = 100;

    /** Creates the settings, requiring at least one repeat. */
    public PermutationImportance {
        if (repeats < 1) {
            throw new LearnException("the number of repeats must be positive, but is " + repeats);
        }
    }

    /** Creates the settings for a standard metric. */
    public PermutationImportance(Metric metric, int repeats, long seed) {
        this(metric, repeats, seed, Optional.empty());
    }

    /** Creates settings that measure the given score with five shuffles per feature. */
    public static PermutationImportance by(Metric metric) {
        return new PermutationImportance(metric, 5, 0);
    }

    /** Creates settings that measure the given score with five shuffles per feature. */
    public static PermutationImportance by(Scorer scorer) {
        return scorer instanceof Metric plain ? by(plain) : new PermutationImportance(null, 5, 0, Optional.of(scorer));
    }

    /**
     * Returns a copy with the given number of shuffles per feature ({@code n_repeats} in scikit-learn). The default is
     * 5.
     */
    public PermutationImportance withRepeats(int value) {
        return new PermutationImportance(metric, value, seed, scorer);
    }

    /** Returns a copy with the given seed for the shuffles. The default is 0. */
    public PermutationImportance withSeed(long value) {
        return new PermutationImportance(metric, repeats, value, scorer);
    }

    /**
     * Returns a task that maps each feature name to the mean deterioration of the score, in descending order. An
     * irrelevant feature has a value near 0.
     */
    public Task<Map<String, Double>> of(Task<Model> model, Dataset test) {
        Task<Judge> judge = Task.literal(Judge.of(test).forOnly(used()));
        if (scorer.isEmpty()) {
            used().requireFit(test.target());
        }
        Scoring scoring = Scoring.of(test.target(), used());
        int count = (int) Math.max(1, Math.min(test.partitions().size(), test.count() / LEAST_ROWS_A_PILE));
        List<Task<Examples>> piles = ClassWeighting.removed(test).sparseShards(count, seed);
        List<Task<Double>> scores = IntStream.range(
                        0, FeatureMatch.features(test.layout()).size())
                .mapToObj(feature ->
                        shuffledScore(feature, scoring, judge, model, piles).checkpointed())
                .toList();
        return Task.combine(
                PermutationImportance::rank,
                Task.literal(this),
                judge,
                Evaluation.of(model, test, used()),
                Task.gather(scores));
    }

    private Task<Double> shuffledScore(
            int feature, Scoring scoring, Task<Judge> judge, Task<Model> model, List<Task<Examples>> piles) {
        IntFunction<Task<Permutation>> shuffle =
                pile -> Task.literal(new Permutation(feature, repeats, StableHash.draw(seed, pile)));
        if (scorer.isEmpty()) {
            List<Task<List<Evaluation>>> parts = IntStream.range(0, piles.size())
                    .mapToObj(pile ->
                            Task.combine(Permutation::evaluate, shuffle.apply(pile), judge, model, piles.get(pile)))
                    .toList();
            return Task.combine(
                    Permutation::mean,
                    Task.literal(Objects.requireNonNull(metric)),
                    Task.reduce(parts, Evaluation.FAN_IN, Permutation::plus));
        }
        Task<Scoring> way = Task.literal(scoring);
        List<Task<List<Scoring.Tally>>> parts = IntStream.range(0, piles.size())
                .mapToObj(pile ->
                        Task.combine(Permutation::tally, shuffle.apply(pile), way, judge, model, piles.get(pile)))
                .toList();
        return Task.combine(
                Permutation::meanScore,
                Task.literal(scorer.get()),
                way,
                Task.reduce(parts, Evaluation.FAN_IN, Permutation::plusTallies));
    }

    /** Ranks the features by their scores after shuffling. */
    @WorkerCallable
    Map<String, Double> rank(Judge judge, Evaluation whole, List<Double> shuffled) {
        List<String> features = FeatureMatch.features(judge.layout());
        Scorer used = used();
        double merit = used.merit(used.of(whole));
        Map<String, Double> losses = new LinkedHashMap<>();
        IntStream.range(0, features.size())
                .boxed()
                .sorted(Comparator.comparingDouble(feature -> used.merit(shuffled.get(feature))))
                .forEach(feature -> losses.put(features.get(feature), merit - used.merit(shuffled.get(feature))));
        return losses;
    }

    private Scorer used() {
        return scorer.orElseGet(() -> Objects.requireNonNull(metric));
    }
}
