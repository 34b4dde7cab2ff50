package io.akkord.learn.search;

import io.akkord.api.Standing;
import io.akkord.api.internal.Added;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.evaluate.Scorer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One cross-validation of one candidate.
 *
 * @param candidate its index in {@link Search#candidates()}
 * @param round from 1
 * @param metric is null if there is a scorer
 * @param scores of each fold, except those that lack the class of its scorer; none if it has failed
 * @param failure why it was refused, or that it diverged
 * @param scorer is present if the search goes by another score than a constant of {@link Metric}
 */
public record Trial(
        int candidate,
        String title,
        int round,
        @Nullable Metric metric,
        List<Double> scores,
        Optional<String> failure,
        @Added Optional<Scorer> scorer) {

    public Trial(int candidate, String title, int round, Metric metric, List<Double> scores, Optional<String> failure) {
        this(candidate, title, round, metric, scores, failure, Optional.empty());
    }

    public Trial {
        scores = List.copyOf(scores);
        metric = scorer.isPresent() ? null : metric;
    }

    private Scorer used() {
        return scorer.orElseGet(() -> Objects.requireNonNull(metric));
    }

    /** The mean of the scores; NaN if it has failed. */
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

    /** For workers. */
    public Standing standing() {
        return new Standing(reached(), merit(), toString());
    }

    @Override
    public String toString() {
        return "round " + round + "  "
                + failure.map(reason -> title + "  failed: " + reason)
                        .orElseGet(() -> used() + " " + Metric.text(score()) + "  " + title);
    }
}
