package io.akkord.learn.search;

import io.akkord.api.Standing;
import io.akkord.api.internal.Added;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.evaluate.Scorer;
import java.util.List;
import java.util.Optional;

/**
 * One cross-validation of one candidate.
 *
 * @param candidate its index in {@link Search#candidates()}
 * @param round from 1
 * @param scores of each fold; none if it has failed
 * @param failure why it was refused, or that it diverged
 * @param scorer if present, the scores are its own and not those of the metric
 */
public record Trial(
        int candidate,
        String title,
        int round,
        Metric metric,
        List<Double> scores,
        Optional<String> failure,
        @Added Optional<Scorer> scorer) {

    public Trial(int candidate, String title, int round, Metric metric, List<Double> scores, Optional<String> failure) {
        this(candidate, title, round, metric, scores, failure, Optional.empty());
    }

    public Trial {
        scores = List.copyOf(scores);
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
        return failure.isPresent() ? 0 : scorer.orElse(metric).merit(score());
    }

    /** For workers. */
    public Standing standing() {
        return new Standing(reached(), merit(), toString());
    }

    @Override
    public String toString() {
        return "round " + round + "  "
                + failure.map(reason -> title + "  failed: " + reason)
                        .orElseGet(() -> scorer.orElse(metric) + " " + Metric.text(score()) + "  " + title);
    }
}
