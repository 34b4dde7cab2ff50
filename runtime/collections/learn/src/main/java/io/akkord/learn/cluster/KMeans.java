package io.akkord.learn.cluster;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.cluster.internal.lloyd.Lloyd;
import io.akkord.learn.cluster.internal.lloyd.Seeding;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;

/**
 * Clusters rows with the k-means algorithm and produces a {@link Clusters} model. Labels are ignored and sample weights
 * are respected. All features must be numeric, without missing values.
 *
 * <pre>{@code
 * Dataset points = Datasets.in(akkord).of(Tables.in(akkord).csv("points.csv")).unlabelled();
 * Clusters clusters = (Clusters) akkord.compute(KMeans.ofClusters(8).fit(points));
 * }</pre>
 *
 * @param clusters the number of clusters
 * @param iterations the maximum number of iterations
 * @param tolerance the convergence limit for the squared movements of the centers, as a fraction of the mean
 *     within-cluster variance of a feature
 * @param seed the random seed for choosing the initial centers
 */
public record KMeans(int clusters, int iterations, double tolerance, long seed) implements Learner {
    /** Centres are dense even if the rows are sparse, and a task holds several copies of them. */
    private static final long MOST_CENTRE_NUMBERS = 1 << 25;

    /** Creates a learner, requiring positive counts and a finite, non-negative tolerance. */
    public KMeans {
        if (clusters < 1) {
            throw new LearnException("the number of clusters must be positive, but is " + clusters);
        }
        if (iterations < 1) {
            throw new LearnException("the number of iterations must be positive, but is " + iterations);
        }
        if (!(tolerance >= 0 && Double.isFinite(tolerance))) {
            throw new LearnException("the tolerance is " + tolerance + "; give 0 or more, such as 0.0001");
        }
    }

    /**
     * Creates a learner for the given number of clusters ({@code n_clusters} in scikit-learn).
     *
     * <p>The centers are dense even if the rows are sparse. {@link #fit} rejects a dataset if the number of clusters
     * times the number of features exceeds 2^25.
     *
     * @param clusters the number of clusters, which must not exceed the number of training rows
     * @throws LearnException if {@code clusters} is less than 1
     */
    public static KMeans ofClusters(int clusters) {
        return new KMeans(clusters, 300, 1e-4, 0);
    }

    /** Returns a copy with the given iteration limit ({@code max_iter} in scikit-learn). The default is 300. */
    public KMeans withIterations(int value) {
        return new KMeans(clusters, value, tolerance, seed);
    }

    /**
     * Returns a copy with the given convergence tolerance, relative to the within-cluster variance. The default is
     * 0.0001.
     *
     * @param value the limit for the squared movements of the centers at which iteration stops
     * @throws LearnException if the tolerance is negative or not finite
     */
    public KMeans withTolerance(double value) {
        return new KMeans(clusters, iterations, value, seed);
    }

    /** Returns a copy with the given seed for the initial centers. The default is 0. */
    public KMeans withSeed(long value) {
        return new KMeans(clusters, iterations, tolerance, value);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("k-means").numbers().everyValue();
        if (clusters > data.count()) {
            throw new LearnException(
                    data.count() + " rows cannot form " + clusters + " clusters; ask for at most " + data.count());
        }
        int width = data.layout().width();
        if ((long) clusters * width > MOST_CENTRE_NUMBERS) {
            throw new LearnException(
                    clusters + " centers of " + width + " features have more than the " + MOST_CENTRE_NUMBERS
                            + " numbers that k-means supports; ask for fewer clusters, or fit it after Prepare.pca(...)");
        }
        Task<Lloyd> first = Task.combine(
                Lloyd::from,
                Task.literal(iterations),
                Task.literal(tolerance),
                new Seeding(clusters, seed).centres(data));
        Task<Dataset> rows = Task.literal(data);
        return Task.combine(KMeans::model, rows, Task.flatMap(Lloyd::converge, first.checkpointed(), rows))
                .checkpointed();
    }

    /** Builds the model from the last iteration. */
    @WorkerCallable
    static Model model(Dataset data, Lloyd last) {
        return new Clusters(data.layout(), last.centres(), last.inertia(), last.isSettled());
    }
}
