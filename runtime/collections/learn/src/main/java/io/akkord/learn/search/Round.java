package io.akkord.learn.search;

import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.evaluate.Scorer;
import io.akkord.learn.evaluate.internal.EvaluateAccess;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * For workers: how candidates are tried. All of a round see the same rows.
 *
 * @param number from 1 to {@code last}
 */
@WorkerCallable
record Round(int number, int last, Metric metric, int folds, int factor, long seed, Optional<Scorer> scorer) {
    /** Steps with more features may exceed the size of a call, so their dataset is stored instead. */
    private static final int MOST_FEATURES_IN_A_CALL = 2000;

    static int survivors(int entrants, int factor) {
        return (entrants - 1) / factor + 1;
    }

    Round next() {
        return new Round(number + 1, last, metric, folds, factor, seed, scorer);
    }

    /** The share of each fold's training rows that candidates are fitted to. */
    double share() {
        return 1 / StrictMath.pow(factor, last - number);
    }

    /**
     * Waits for the trainings, as only a task that waits learns of a failure without failing itself. Refusals belong to the candidate;
     * all else is a fault of code or machines, and must not decide who wins.
     */
    public Trial attempt(int index, Map<Integer, Candidate> wave, Dataset data) {
        Candidate candidate = Objects.requireNonNull(wave.get(index));
        List<Double> scores = List.of();
        Optional<String> failure = Optional.empty();
        try {
            scores = EvaluateAccess.INSTANCE.defined(
                    scorer.orElse(metric), Session.current().compute(scores(candidate, data)));
            if (!scores.stream().allMatch(Double::isFinite)) {
                failure = Optional.of("its " + scorer.orElse(metric) + " in the folds is " + scores);
            }
        } catch (TaskFailedException failed) {
            if (!(failed.getCause() instanceof LearnException refusal)) {
                throw failed;
            }
            failure = Optional.of(String.valueOf(refusal.getMessage()));
        }
        return new Trial(
                index, candidate.title(), number, metric, failure.isEmpty() ? scores : List.of(), failure, scorer);
    }

    /** Each fold is a growth of its own, with its datasets as arguments, which leaves all of its room to the learner. */
    private List<Task<Double>> scores(Candidate candidate, Dataset data) {
        boolean isLarge =
                data.transforms().stream().anyMatch(step -> step.layout().width() > MOST_FEATURES_IN_A_CALL);
        Task<Parts<Dataset>> datasets = Task.combine(
                Round::datasets, Task.literal(this), isLarge ? Session.current().scatter(data) : Task.literal(data));
        Task<Candidate> learner = Task.literal(candidate);
        return IntStream.range(0, folds)
                .mapToObj(fold -> score(learner, Task.part(datasets, 2 * fold), Task.part(datasets, 2 * fold + 1)))
                .toList();
    }

    private Task<Double> score(Task<Candidate> candidate, Task<Dataset> training, Task<Dataset> test) {
        return scorer.isPresent()
                ? Task.flatMap(
                        Scored::evaluate,
                        Task.combine(Scored::of, candidate, Task.literal(scorer.get())),
                        training,
                        test)
                : Task.combine(
                        Metric::of, Task.literal(metric), Task.flatMap(Candidate::evaluate, candidate, training, test));
    }

    /** A candidate with the scorer that judges it. */
    public record Scored(Candidate candidate, Scorer scorer) {

        public static Scored of(Candidate candidate, Scorer scorer) {
            return new Scored(candidate, scorer);
        }

        public Task<Double> evaluate(Dataset training, Dataset test) {
            return Task.combine(Scored::read, Task.literal(this), Evaluation.of(candidate.fit(training), test, scorer));
        }

        public double read(Evaluation evaluation) {
            return scorer.of(evaluation);
        }
    }

    /** Of each fold the training, then the test. */
    public Parts<Dataset> datasets(Dataset data) {
        return Parts.of(data.folds(folds, seed).stream()
                .flatMap(split -> Stream.of(split.training().sample(share(), seed + 1), split.test()))
                .toList());
    }
}
