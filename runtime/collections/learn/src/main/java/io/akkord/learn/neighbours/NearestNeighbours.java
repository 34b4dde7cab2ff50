package io.akkord.learn.neighbours;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;

/**
 * Predicts the vote or the mean of the nearest training rows, by Euclidean distance. Rows count by their weights. Its model is a {@link
 * Neighbourhood}, which holds all rows: at most 256 MiB.
 *
 * @param isByDistance see {@link #byDistance()}
 */
public record NearestNeighbours(int neighbours, boolean isByDistance) implements Learner {
    private static final long MOST_BYTES = 256L << 20;

    public NearestNeighbours {
        if (neighbours < 1) {
            throw new LearnException("there are to be " + neighbours + " neighbours; give 1 or more");
        }
    }

    public static NearestNeighbours of(int neighbours) {
        return new NearestNeighbours(neighbours, false);
    }

    public NearestNeighbours withNeighbours(int value) {
        return new NearestNeighbours(value, isByDistance);
    }

    /** A neighbour counts by the inverse of its distance; if some equal the row, only those count. */
    public NearestNeighbours byDistance() {
        return new NearestNeighbours(neighbours, true);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("a model of nearest neighbours").numbers().everyValue().labels();
        requireEnough(data.count());
        if (data.bytes() > MOST_BYTES) {
            throw new LearnException(
                    "the rows take " + ((data.bytes() >> 20) + 1) + " MiB, and nearest neighbours keep at most "
                            + (MOST_BYTES >> 20) + "; fit them to data.sample(...), or after Prepare.pca(...)");
        }
        return Task.combine(
                NearestNeighbours::keep,
                Task.literal(this),
                Task.literal(data),
                data.sparseShards(1, 0).get(0));
    }

    void requireEnough(long rows) {
        if (neighbours > rows) {
            throw new LearnException(
                    "among " + rows + " rows there are no " + neighbours + " neighbours; ask for at most " + rows);
        }
    }

    /** For workers. */
    public Model keep(Dataset data, Examples all) {
        return new Neighbourhood(data.layout(), data.target(), this, all);
    }
}
