package io.akkord.learn.neighbours;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.internal.fitting.SparsePredictor;
import io.akkord.learn.internal.matrix.ColumnIndex;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.model.Predictor;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ObjIntConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Represents a fitted {@link NearestNeighbours} model, which compares each input with every training row. Ties go to
 * the earlier training row.
 *
 * @param layout the features that the model accepts
 * @param target the label that the model predicts
 * @param settings the hyperparameters
 * @param known the training examples
 */
public record Neighbourhood(Layout layout, Target target, NearestNeighbours settings, Examples known) implements Model {
    private static final Comparator<Neighbour> NEAREST_FIRST =
            Comparator.comparingDouble(Neighbour::square).thenComparingInt(Neighbour::row);

    private record Neighbour(int row, double square) {}

    @Override
    public Predictor predictor() {
        if (known.rows().isSparse()) {
            ColumnIndex index = new ColumnIndex(known.rows());
            return new SparsePredictor(
                    rows -> predictions(rows, (squares, row) -> index.squaredDistances(rows, row, squares)));
        }
        return rows -> predictions(rows, (squares, row) -> {
            for (int other = 0; other < squares.length; other++) {
                squares[other] = rows.squaredDistance(row, known.rows(), other);
            }
        });
    }

    /** @param distances writes the squared distances of a row from all known ones */
    private Predictions predictions(Rows rows, ObjIntConsumer<double[]> distances) {
        rows.requireComplete(layout);
        double[] squares = new double[known.count()];
        int outputs = Math.max(1, target.classes().size());
        double[] all = Rows.allocate(rows.count(), outputs);
        for (int row = 0; row < rows.count(); row++) {
            distances.accept(squares, row);
            System.arraycopy(verdict(nearest(squares)), 0, all, row * outputs, outputs);
        }
        return target.hasClasses() ? Predictions.mostProbable(target, all) : Predictions.of(target, all);
    }

    private List<Neighbour> nearest(double[] squares) {
        Interrupts.check();
        PriorityQueue<Neighbour> nearest = new PriorityQueue<>(NEAREST_FIRST.reversed());
        for (int other = 0; other < known.count(); other++) {
            double square = squares[other];
            if (nearest.size() < settings.neighbours()) {
                nearest.add(new Neighbour(other, square));
            } else if (square < nearest.element().square) {
                nearest.remove();
                nearest.add(new Neighbour(other, square));
            }
        }
        return nearest.stream().sorted(NEAREST_FIRST).toList();
    }

    /** The share of each class, or as the only number the mean. */
    private double[] verdict(List<Neighbour> nearest) {
        double[] sums = new double[target.hasClasses() ? target.classes().size() : 1];
        double total = 0;
        for (Neighbour neighbour : nearest) {
            double say = known.weight(neighbour.row) * closeness(neighbour, nearest.getFirst());
            sums[DataAccess.INSTANCE.stratum(known, neighbour.row)] +=
                    target.hasClasses() ? say : say * known.labels()[neighbour.row];
            total += say;
        }
        for (int i = 0; i < sums.length; i++) {
            sums[i] /= total;
        }
        return sums;
    }

    private double closeness(Neighbour neighbour, Neighbour closest) {
        return !settings.isByDistance() || neighbour.square == 0 ? 1 : Math.sqrt(closest.square / neighbour.square);
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        out.setting("neighbours", settings.neighbours());
        out.setting("byDistance", settings.isByDistance());
        SavedRows.write(out, known.rows());
        out.array("labels", known.labels(), known.count());
        out.array(
                "weights",
                IntStream.range(0, known.count()).mapToDouble(known::weight).toArray(),
                known.count());
    }

    /** Reads the saved form of a nearest neighbors model. Applications call {@code Models.load} instead. */
    public static Neighbourhood read(ModelReader in) throws IOException {
        NearestNeighbours settings =
                new NearestNeighbours(in.setting("neighbours", Integer.class), in.setting("byDistance", Boolean.class));
        double[] labels = in.array("labels", -1);
        settings.requireEnough(labels.length);
        List<String> classes = in.target().classes();
        if (!classes.isEmpty()
                && !DoubleStream.of(labels)
                        .allMatch(label -> label == (int) label && label >= 0 && label < classes.size())) {
            throw new LearnException(
                    "labels.npy has a label that is not an index of the " + classes.size() + " classes");
        }
        Rows rows = SavedRows.read(in, labels.length);
        return new Neighbourhood(
                in.layout(),
                in.target(),
                settings,
                new Examples(rows, classes, labels, in.array("weights", labels.length)));
    }
}
