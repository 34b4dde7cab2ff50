package io.akkord.learn.cluster;

import io.akkord.api.Task;
import io.akkord.learn.cluster.lloyd.Lloyd;
import io.akkord.learn.cluster.lloyd.Seeding;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;

/**
 * Finds centres that the rows lie close to. Labels are ignored, weights count. Its model is a {@link Clusters}.
 *
 * @param iterations at most
 * @param tolerance it has converged when the squares of all moves of the centres are at most this share of a feature's mean variance
 *     within the clusters
 */
public record KMeans(int clusters, int iterations, double tolerance, long seed) implements Learner {
    /** Centres are dense even if the rows are sparse, and a task holds several copies of them. */
    private static final long MOST_CENTRE_NUMBERS = 1 << 25;

    public KMeans {
        if (clusters < 1) {
            throw new LearnException("there are to be " + clusters + " clusters; give 1 or more");
        }
        if (iterations < 1) {
            throw new LearnException("there are to be " + iterations + " iterations; give 1 or more");
        }
        if (!(tolerance >= 0 && Double.isFinite(tolerance))) {
            throw new LearnException("the tolerance is " + tolerance + "; give 0 or more, such as 0.0001");
        }
    }

    public static KMeans ofClusters(int clusters) {
        return new KMeans(clusters, 300, 1e-4, 0);
    }

    public KMeans withIterations(int value) {
        return new KMeans(clusters, value, tolerance, seed);
    }

    public KMeans withTolerance(double value) {
        return new KMeans(clusters, iterations, value, seed);
    }

    public KMeans withSeed(long value) {
        return new KMeans(clusters, iterations, tolerance, value);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("k-means").numbers().everyValue();
        if (clusters > data.count()) {
            throw new LearnException(
                    data.count() + " rows make no " + clusters + " clusters; ask for at most " + data.count());
        }
        int width = data.layout().width();
        if ((long) clusters * width > MOST_CENTRE_NUMBERS) {
            throw new LearnException(
                    clusters + " centres of " + width + " features have more than the " + MOST_CENTRE_NUMBERS
                            + " numbers that k-means takes; ask for fewer clusters, or fit it after Prepare.pca(...)");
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

    /** For workers. */
    public static Model model(Dataset data, Lloyd last) {
        return new Clusters(data.layout(), last.centres(), last.inertia(), last.isSettled());
    }
}
