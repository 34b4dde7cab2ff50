package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.io.IOException;
import java.util.Optional;

/**
 * Has a value for each number, for the rows that lack it.
 *
 * @param values NaN for a number that stays missing
 * @param leavesGaps is true if the training rows lacked such a number
 */
public record Filling(Layout layout, double[] values, Optional<Boolean> leavesGaps) implements Transform {

    public Filling(Layout layout, double[] values) {
        this(layout, values, Optional.empty());
    }

    /** For workers. */
    public static Transform of(Dataset data, Moments moments) {
        return new Filling(data.layout(), moments.means());
    }

    public double fill(int column, double value) {
        return Double.isNaN(value) ? values[column] : value;
    }

    @Override
    public Rows apply(Rows rows) {
        double[] filled = rows.values().clone();
        for (int at = 0; at < filled.length; at++) {
            if (Double.isNaN(filled[at])) {
                filled[at] = values[rows.column(at)];
            }
        }
        return new Rows(rows.count(), rows.width(), filled, rows.texts(), rows.sparseIndex());
    }

    @Override
    public Rows applySparse(Rows rows) {
        return apply(rows);
    }

    @Override
    public double storedPerRow(double given) {
        return given;
    }

    @Override
    public boolean fills() {
        return !leavesGaps.orElse(false);
    }

    public void write(ModelWriter out) throws IOException {
        out.array("values", values, values.length);
    }

    public static Filling read(ModelReader in) throws IOException {
        return new Filling(in.layout(), in.array("values", in.layout().width()));
    }
}
