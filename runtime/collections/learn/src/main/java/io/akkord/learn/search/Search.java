package io.akkord.learn.search;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.evaluate.Scorer;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Selects the best candidate learner by cross-validation and refits that learner to all rows. Ties go to the first
 * candidate.
 *
 * <p>A search is itself a learner, so you can cross-validate the entire search. A named search resumes after a crash
 * without repeating finished trials.
 *
 * <pre>{@code
 * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
 * Space<Forest> space = Space.of(Forest.ofTrees(100)).vary("depth", Forest::withDepth, Values.of(3, 6, 12));
 * SearchResult result = akkord.compute(Search.grid(space).withMetric(Metric.F1).run(data));
 * Model best = result.model();
 * }</pre>
 *
 * @param candidates from 1 to 10,000 learners to compare
 * @param metric the metric to optimize, or empty for the {@linkplain Metric#usualFor default}
 * @param folds the number of cross-validation folds
 * @param factor the {@linkplain #withHalving halving factor}, or 1 to train every candidate on all rows
 * @param seed the random seed for folds and samples
 * @param scorer a score that takes precedence over {@code metric}, if present
 */
public record Search(
        List<Candidate> candidates, Optional<Metric> metric, int folds, int factor, long seed, Optional<Scorer> scorer)
        implements Learner {
    private static final int MOST_CANDIDATES = 10_000;

    /** What fewer rows say of a candidate is mostly chance. */
    private static final int LEAST_ROWS = 50;

    private static final int LEAST_ROWS_A_CLASS = 10;

    /** Creates a search, requiring 1 to 10,000 candidates, at least two folds and a positive factor. */
    public Search {
        requireRoom(candidates.size());
        candidates = List.copyOf(candidates);
        if (folds < 2) {
            throw new LearnException("the number of folds must be at least 2, but is " + folds);
        }
        if (factor < 1) {
            throw new LearnException("the halving factor is " + factor + "; give 2 or more, or 1 for none");
        }
    }

    /** Creates a search that optimizes a standard metric. */
    public Search(List<Candidate> candidates, Optional<Metric> metric, int folds, int factor, long seed) {
        this(candidates, metric, folds, factor, seed, Optional.empty());
    }

    static void requireRoom(long candidates) {
        if (candidates < 1 || candidates > MOST_CANDIDATES) {
            throw new LearnException(
                    "a search cannot have " + candidates + " candidates; give 1 to " + MOST_CANDIDATES);
        }
    }

    /**
     * Creates a five-fold search over the given candidates, which may use different algorithms.
     *
     * @param candidates from 1 to 10,000 candidates, of which the earliest wins a tie
     * @throws LearnException if the number of candidates is out of range
     */
    public static Search among(List<Candidate> candidates) {
        return new Search(candidates, Optional.empty(), 5, 1, 0);
    }

    /**
     * Creates a grid search over all combinations of values, like scikit-learn's {@code GridSearchCV}.
     *
     * <p>Without halving, the search fits every combination once per fold and then refits the winner. For example, 12
     * combinations with the default of five folds require 61 fits.
     *
     * @param space the base learner and a list of values for each hyperparameter to vary
     * @throws LearnException if a hyperparameter is a range rather than a list, or there are more than 10,000
     *     combinations
     * @see #random
     * @see #withHalving
     */
    public static Search grid(Space<? extends Learner> space) {
        return among(space, space.grid());
    }

    /**
     * Creates a search over distinct, randomly drawn candidates, like scikit-learn's {@code RandomizedSearchCV}. A
     * small space may yield fewer candidates than requested.
     *
     * @param space the base learner and a list or range of values for each hyperparameter to vary
     * @param candidates the number of candidates to draw, from 1 to 10,000
     * @param seed the seed for drawing candidates, which is independent of the {@linkplain #withSeed seed for folds}
     */
    public static Search random(Space<? extends Learner> space, int candidates, long seed) {
        return among(space, space.random(candidates, seed));
    }

    private static Search among(Space<? extends Learner> space, List<List<Object>> points) {
        return among(points.stream()
                .map(point -> new Candidate(space.title(point), space.at(point)))
                .toList());
    }

    /**
     * Returns a copy that optimizes the given metric. The default is accuracy for classification and R squared for
     * regression.
     *
     * @param value the metric ({@code scoring} in scikit-learn), which {@link #run} checks against the dataset's target
     */
    public Search withMetric(Metric value) {
        return new Search(candidates, Optional.of(value), folds, factor, seed);
    }

    /**
     * Returns a copy that optimizes the given metric. The default is accuracy for classification and R squared for
     * regression.
     *
     * @param value the metric ({@code scoring} in scikit-learn), which {@link #run} checks against the dataset's target
     */
    public Search withMetric(Scorer value) {
        return value instanceof Metric plain
                ? withMetric(plain)
                : new Search(candidates, Optional.empty(), folds, factor, seed, Optional.of(value));
    }

    /**
     * Returns a copy with the given number of {@linkplain Dataset#folds folds}, which respect the dataset's time or
     * group column. The default is 5.
     *
     * @param value the number of folds ({@code cv} in scikit-learn), which must not exceed the number of rows
     * @throws LearnException if {@code value} is less than 2
     */
    public Search withFolds(int value) {
        return new Search(candidates, metric, value, factor, seed, scorer);
    }

    /**
     * Returns a copy that eliminates weak candidates early by successive halving (Jamieson and Talwalkar, 2016).
     *
     * <p>All candidates start on a sample. Each subsequent round divides the number of candidates by the factor and
     * multiplies the number of rows by the factor. The last round uses all rows.
     *
     * <p>The number of rounds is limited so that the first sample has at least 50 training rows and an average of 10
     * rows per class. Halving therefore has no effect on a very small dataset.
     *
     * @param value the factor, typically 3; the default of 1 disables halving
     * @throws LearnException if the factor is less than 1
     * @see #entrants
     */
    public Search withHalving(int value) {
        return new Search(candidates, metric, folds, value, seed, scorer);
    }

    /** Returns a copy with the given seed for folds and samples. The default is 0. */
    public Search withSeed(long value) {
        return new Search(candidates, metric, folds, factor, value, scorer);
    }

    /**
     * Returns a lazy task that runs the search and produces all trials and the refitted winner.
     *
     * <p>A candidate that throws a {@link LearnException}, diverges or has no score is recorded as a failure, and the
     * search continues. The search fails on any other error, or if every candidate of a round fails.
     *
     * <p>Trials have fixed task keys so that {@code akkord status} can show them. A graph can therefore contain only
     * one task from this method.
     *
     * <p>To resume after a crash without repeating finished trials, name the dataset and compute the task under a graph
     * name.
     *
     * @param data the labeled rows for cross-validation and for refitting the winner
     * @throws LearnException if the labels are absent or all equal, the metric does not suit the target, or the folds
     *     cannot be created
     */
    public Task<SearchResult> run(Dataset data) {
        return start(data, true);
    }

    /**
     * Returns a task that produces only the winning model. Unlike {@link #run}, this method can be used repeatedly in
     * one graph.
     *
     * @param data the labeled rows for cross-validation and for refitting the winner
     * @throws LearnException if the labels are absent or all equal, the metric does not suit the target, or the folds
     *     cannot be created
     */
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

    /** Creates the initial state of the search. */
    @WorkerCallable
    SearchState begin(Dataset data, boolean isShown) {
        Round first = new Round(1, entrants(data).size(), metricFor(data), folds, factor, seed, scorer);
        return new SearchState(
                first, IntStream.range(0, candidates.size()).boxed().toList(), List.of(), isShown);
    }

    private Metric metricFor(Dataset data) {
        return metric.orElse(Metric.usualFor(data.target()));
    }

    /** Returns the number of candidates in each round, assuming that no candidate fails. */
    public List<Integer> entrants(Dataset data) {
        long least = Math.max(
                LEAST_ROWS, LEAST_ROWS_A_CLASS * data.target().classes().size());
        long rows = DataAccess.INSTANCE.splitKey(data).isEmpty()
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
