package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.SparseRowsBuilder;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Takes its mean from each number, and divides by its deviation. */
public record Scaling(Layout layout, double[] means, double[] deviations) implements Transform {

    /** For workers. */
    public static Transform of(Dataset data, Moments moments) {
        return fit(data.layout(), moments, Optional.empty(), false);
    }

    /** For workers. Columns that are named are always centred. */
    public static Transform ofColumns(Dataset data, Moments moments, Optional<List<String>> columns) {
        return fit(data.layout(), moments, columns, columns.isEmpty() && data.isSparse());
    }

    /** A mean beyond the deviation implies that most values are not 0, so centring such a feature costs little. */
    private static Scaling fit(Layout layout, Moments moments, Optional<List<String>> columns, boolean keepsZeros) {
        boolean[] chosen = Feature.choose(layout, columns);
        double[] means = moments.means().clone();
        double[] deviations = new double[layout.width()];
        for (int column = 0; column < deviations.length; column++) {
            deviations[column] = chosen[column] ? moments.deviation(column) : 1;
            if (!chosen[column] || (keepsZeros && Math.abs(means[column]) < deviations[column])) {
                means[column] = 0;
            }
            if (!Double.isFinite(deviations[column])) {
                throw new LearnException("\"" + layout.name(column)
                        + "\" has numbers too large to be scaled; if they stand for missing ones, give NaN or NULL");
            }
        }
        return new Scaling(layout, means, deviations);
    }

    public double scale(int column, double value) {
        return (value - means[column]) / deviations[column];
    }

    @Override
    public Rows apply(Rows rows) {
        double[] scaled = rows.numbers().clone();
        for (int first = 0; first < scaled.length; first += means.length) {
            for (int column = 0; column < means.length; column++) {
                scaled[first + column] = scale(column, scaled[first + column]);
            }
        }
        return new Rows(rows.count(), rows.width(), scaled, rows.texts());
    }

    @Override
    public Rows applySparse(Rows rows) {
        int[] centred = rows.isSparse() ? centred().toArray() : new int[0];
        if (!rows.isSparse() || centred.length > means.length / 2) {
            return apply(rows);
        }
        SparseRowsBuilder out = new SparseRowsBuilder(rows.count(), rows.width(), rows.values().length);
        for (int row = 0; row < rows.count(); row++) {
            for (int at = rows.start(row), end = rows.start(row + 1), next = 0; at < end || next < centred.length; ) {
                int stored = at < end ? rows.column(at) : means.length;
                int column = next < centred.length && centred[next] <= stored ? centred[next++] : stored;
                out.add(column, scale(column, column == stored ? rows.values()[at++] : 0));
            }
            out.endRow();
        }
        return out.build(rows.texts());
    }

    private IntStream centred() {
        return IntStream.range(0, means.length).filter(column -> means[column] != 0);
    }

    @Override
    public double storedPerRow(double given) {
        return Math.min(means.length, given + centred().count());
    }

    public void write(ModelWriter out) throws IOException {
        out.array("means", means, means.length);
        out.array("deviations", deviations, deviations.length);
    }

    public static Scaling read(ModelReader in) throws IOException {
        int width = in.layout().width();
        return new Scaling(in.layout(), in.array("means", width), in.array("deviations", width));
    }
}
