package io.akkord.learn.cluster;

import io.akkord.learn.cluster.internal.lloyd.Nearest;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.SparsePredictor;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.model.Predictor;
import java.io.IOException;
import java.util.stream.IntStream;

/**
 * Assigns each row to the nearest center that {@link KMeans} found. The classes are {@code cluster-0},
 * {@code cluster-1} and so on, and ties go to the first center.
 *
 * @param layout the features that the model accepts
 * @param centres one row per cluster center
 * @param inertia the weighted sum of the squared distances between the training rows and their centers
 * @param hasConverged false if training stopped at the iteration limit
 */
public record Clusters(Layout layout, Rows centres, double inertia, boolean hasConverged) implements Model {
    @Override
    public Target target() {
        return new Target(
                Target.Kind.CLASSES,
                "cluster",
                IntStream.range(0, centres.count())
                        .mapToObj(i -> "cluster-" + i)
                        .toList());
    }

    @Override
    public Predictor predictor() {
        Target target = target();
        return new SparsePredictor(rows -> {
            rows.requireComplete(layout);
            return Predictions.of(
                    target,
                    IntStream.range(0, rows.count())
                            .mapToObj(Nearest.finder(rows, centres))
                            .mapToDouble(Nearest::centre)
                            .toArray());
        });
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        out.array("centres", centres.numbers(), centres.count(), centres.width());
        out.setting("inertia", inertia);
        out.setting("converged", hasConverged);
    }

    /** Reads the saved form of a k-means model. Applications call {@code Models.load} instead. */
    public static Clusters read(ModelReader in) throws IOException {
        int count = in.target().classes().size();
        int width = in.layout().width();
        return new Clusters(
                in.layout(),
                Rows.of(count, width, in.array("centres", count, width)),
                in.setting("inertia", Double.class),
                in.setting("converged", Boolean.class));
    }
}
