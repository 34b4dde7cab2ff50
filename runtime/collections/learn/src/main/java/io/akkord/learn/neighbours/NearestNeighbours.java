package io.akkord.learn.neighbours;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;

/**
 * Predicts the majority class or mean label of the nearest training rows by Euclidean distance, respecting sample
 * weights. The fitted {@link Neighbourhood} contains all training rows, which may occupy at most 256 MiB.
 *
 * @param neighbours the number of neighbors to consult
 * @param isByDistance whether neighbors are {@linkplain #byDistance() weighted by inverse distance}
 */
public record NearestNeighbours(int neighbours, boolean isByDistance) implements Learner {
    private static final long MOST_BYTES = 256L << 20;

    /** Creates a learner, requiring at least one neighbor. */
    public NearestNeighbours {
        if (neighbours < 1) {
            throw new LearnException("the number of neighbors must be positive, but is " + neighbours);
        }
    }

    /** Creates a learner with the given number of neighbors ({@code n_neighbors} in scikit-learn). */
    public static NearestNeighbours of(int neighbours) {
        return new NearestNeighbours(neighbours, false);
    }

    /** Returns a copy with the given number of neighbors. */
    public NearestNeighbours withNeighbours(int value) {
        return new NearestNeighbours(value, isByDistance);
    }

    /**
     * Returns a copy that weights neighbors by inverse distance. If any neighbors are at distance 0, only those
     * neighbors count.
     */
    public NearestNeighbours byDistance() {
        return new NearestNeighbours(neighbours, true);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("a nearest neighbors model").numbers().everyValue().labels();
        requireEnough(data.count());
        if (data.bytes() > MOST_BYTES) {
            throw new LearnException(
                    "the rows take " + ((data.bytes() >> 20) + 1) + " MiB, and nearest neighbors keep at most "
                            + (MOST_BYTES >> 20) + "; fit them to data.sample(...), or after Prepare.pca(...)");
        }
        return Task.combine(
                NearestNeighbours::keep,
                Task.literal(this),
                Task.literal(data),
                data.sparseShards(1, 0).getFirst());
    }

    void requireEnough(long rows) {
        if (neighbours > rows) {
            throw new LearnException(
                    rows + " rows are too few for " + neighbours + " neighbors; ask for at most " + rows);
        }
    }

    /** Builds the model from the training examples. */
    @WorkerCallable
    Model keep(Dataset data, Examples all) {
        return new Neighbourhood(data.layout(), data.target(), this, all);
    }
}
