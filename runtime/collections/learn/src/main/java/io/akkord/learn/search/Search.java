package io.akkord.learn.search;

import io.akkord.api.Task;
import io.akkord.api.internal.Added;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.evaluate.Scorer;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the best of some learners by cross-validation, and fits that one to all rows. Of equal ones the first wins. It is a learner
 * itself, so a search can be cross-validated as a whole.
 *
 * @param metric empty for {@link Metric#usualFor}
 * @param factor see {@link #withHalving}; 1 if all candidates get all rows
 * @param seed of the folds and of the samples
 * @param scorer if present, it is used instead of the metric
 */
public record Search(
        List<Candidate> candidates,
        Optional<Metric> metric,
        int folds,
        int factor,
        long seed,
        @Added Optional<Scorer> scorer)
        implements Learner {
    private static final int MOST_CANDIDATES = 10_000;

    /** What fewer rows say of a candidate is mostly chance. */
    private static final int LEAST_ROWS = 50;

    private static final int LEAST_ROWS_A_CLASS = 10;

    public Search {
        requireRoom(candidates.size());
        candidates = List.copyOf(candidates);
        if (folds < 2) {
            throw new LearnException("there are to be " + folds + " folds; give 2 or more");
        }
        if (factor < 1) {
            throw new LearnException("the factor of halving is " + factor + "; give 2 or more, or 1 for none");
        }
    }

    public Search(List<Candidate> candidates, Optional<Metric> metric, int folds, int factor, long seed) {
        this(candidates, metric, folds, factor, seed, Optional.empty());
    }

    static void requireRoom(long candidates) {
        if (candidates < 1 || candidates > MOST_CANDIDATES) {
            throw new LearnException("there are to be " + candidates + " candidates; give 1 to " + MOST_CANDIDATES);
        }
    }

    /** Among learners of any kinds, by five folds. */
    public static Search among(List<Candidate> candidates) {
        return new Search(candidates, Optional.empty(), 5, 1, 0);
    }

    /** Among all combinations of the values. */
    public static Search grid(Space<? extends Learner> space) {
        return among(space, space.grid());
    }

    /** Among so many different ones that are drawn; among fewer if the space has no more. */
    public static Search random(Space<? extends Learner> space, int candidates, long seed) {
        return among(space, space.random(candidates, seed));
    }

    private static Search among(Space<? extends Learner> space, List<List<Object>> points) {
        return among(points.stream()
                .map(point -> new Candidate(space.title(point), space.at(point)))
                .toList());
    }

    public Search withMetric(Metric value) {
        return new Search(candidates, Optional.of(value), folds, factor, seed);
    }

    public Search withMetric(Scorer value) {
        return value instanceof Metric plain
                ? withMetric(plain)
                : new Search(candidates, Optional.empty(), folds, factor, seed, Optional.of(value));
    }

    /** Sets the number of {@linkplain Dataset#folds folds}, which go by time or by group if the dataset has either. */
    public Search withFolds(int value) {
        return new Search(candidates, metric, value, factor, seed, scorer);
    }

    /**
     * Stops bad candidates early (successive halving, after Jamieson and Talwalkar, 2016): all are fitted to a sample first, and of so
     * many one goes on to a round with so many times the rows. The last round has all rows. 3 is usual.
     */
    public Search withHalving(int value) {
        return new Search(candidates, metric, folds, value, seed, scorer);
    }

    public Search withSeed(long value) {
        return new Search(candidates, metric, folds, factor, value, scorer);
    }

    /**
     * The graph of the search; nothing runs yet. Its trials have keys, and {@code akkord status} shows them, so a graph holds one such
     * task at most.
     */
    public Task<SearchResult> run(Dataset data) {
        return start(data, true);
    }

    /** Only the model of the winner; a graph may hold any number of these. */
    @Override
    public Task<Model> fit(Dataset data) {
        return start(data, false).map(SearchResult::model);
    }

    private Task<SearchResult> start(Dataset data, boolean isShown) {
        data.neededBy("a search").labels();
        scorer.orElse(metricFor(data)).requireFit(data.target());
        // Here it is an error of the caller; later it would be one of each candidate.
        data.folds(folds, seed);
        Task<Search> self = Task.literal(this);
        Task<Dataset> rows = Task.literal(data);
        return Task.flatMap(
                SearchState::next, Task.combine(Search::begin, self, rows, Task.literal(isShown)), self, rows);
    }

    /** For workers. */
    public SearchState begin(Dataset data, boolean isShown) {
        Round first = new Round(1, entrants(data).size(), metricFor(data), folds, factor, seed, scorer);
        return new SearchState(
                first, IntStream.range(0, candidates.size()).boxed().toList(), List.of(), isShown);
    }

    private Metric metricFor(Dataset data) {
        return metric.orElse(Metric.usualFor(data.target()));
    }

    /** How many candidates each round has, unless some fail. */
    public List<Integer> entrants(Dataset data) {
        long least = Math.max(
                LEAST_ROWS, LEAST_ROWS_A_CLASS * data.target().classes().size());
        long rows = data.splitKey().isEmpty()
                ? data.count() - data.count() / folds
                : data.folds(folds, seed).stream()
                        .mapToLong(fold -> fold.training().count())
                        .min()
                        .orElseThrow();
        List<Integer> entrants = new ArrayList<>(List.of(candidates.size()));
        for (int left = candidates.size(); factor > 1 && left > factor && rows / factor >= least; rows /= factor) {
            left = Round.survivors(left, factor);
            entrants.add(left);
        }
        return List.copyOf(entrants);
    }
}
