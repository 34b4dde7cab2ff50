package io.akkord.learn.search;

import io.akkord.api.Standing;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.evaluate.Scorer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the cross-validation result of one candidate in one round of a search.
 *
 * @param candidate the index in {@link Search#candidates()}
 * @param title the candidate's title
 * @param round the round number, starting at 1
 * @param metric the optimized metric, or null if {@code scorer} is present
 * @param scores the score of each fold, omitting folds that lack the scorer's class; empty if the trial failed
 * @param failure the reason why the candidate was rejected or diverged
 * @param scorer the optimized score if it is not a {@link Metric} constant
 */
public record Trial(
        int candidate,
        String title,
        int round,
        @Nullable Metric metric,
        List<Double> scores,
        Optional<String> failure,
        Optional<Scorer> scorer) {

    /** Creates a trial that was scored with a standard metric. */
    public Trial(int candidate, String title, int round, Metric metric, List<Double> scores, Optional<String> failure) {
        this(candidate, title, round, metric, scores, failure, Optional.empty());
    }

    /** Creates a trial, copying the scores and discarding the metric if a scorer is present. */
    public Trial {
        scores = List.copyOf(scores);
        metric = scorer.isPresent() ? null : metric;
    }

    private Scorer used() {
        return scorer.orElseGet(() -> Objects.requireNonNull(metric));
    }

    /** Returns the mean score over the folds, or NaN if the trial failed. */
    public double score() {
        return scores.stream().mapToDouble(each -> each).average().orElse(Double.NaN);
    }

    /** Who has failed stands behind all rounds. */
    int reached() {
        return failure.isPresent() ? 0 : round;
    }

    double merit() {
        return failure.isPresent() ? 0 : used().merit(score());
    }

    /** Converts this trial to a leaderboard entry. */
    @WorkerCallable
    Standing standing() {
        return new Standing(reached(), merit(), toString());
    }

    @Override
    public String toString() {
        return "round " + round + "  "
                + failure.map(reason -> title + "  failed: " + reason)
                        .orElseGet(() -> used() + " " + Metric.text(score()) + "  " + title);
    }
}
