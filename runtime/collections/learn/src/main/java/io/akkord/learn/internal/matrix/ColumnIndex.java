package io.akkord.learn.internal.matrix;

import io.akkord.learn.data.Rows;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Some rows, the members, stored by column so that another row can be compared with all of them at once. Dense columns are read by
 * loops that the JIT compiler vectorises, and the others through an inverted index. It is safe for use by several threads.
 */
public final class ColumnIndex {

    /** The sums of so many members stay in the processor's first cache while the columns pass. */
    private static final int TILE = 2048;

    /** A difference below this share of its operands has lost too many digits. */
    private static final double CANCELLATION = 1e-5;

    private final Rows rows;
    private final int[] members;
    private final DenseColumns layout;
    private final double[][] dense;
    private final Entries sparse;
    private final int[] starts;
    private final double[] sparseSquares;

    public ColumnIndex(Rows rows) {
        this(rows, IntStream.range(0, rows.count()).toArray());
    }

    public ColumnIndex(Rows rows, int[] members) {
        this(rows, members, DenseColumns.of(rows, members, column -> false));
    }

    private ColumnIndex(Rows rows, int[] members, DenseColumns layout) {
        this.rows = rows;
        this.members = members;
        this.layout = layout;
        Entries rest = Entries.roomFor(rows, members);
        dense = layout.split(rows, members, rest::add);
        starts = rest.starts(rest.columns, rows.width());
        sparse = rest.sortedBy(rest.columns, starts);
        sparseSquares = new double[members.length];
        for (int at = 0; at < sparse.values.length; at++) {
            sparseSquares[sparse.rows[at]] += sparse.values[at] * sparse.values[at];
        }
    }

    /** Returns the index of the members at some ascending positions. It gives the same bits for them as this one. */
    public ColumnIndex subset(int[] positions) {
        return positions.length == members.length
                ? this
                : new ColumnIndex(
                        rows,
                        IntStream.of(positions)
                                .map(position -> members[position])
                                .toArray(),
                        layout);
    }

    /** Writes the dot product of a row with each member. */
    public void dots(Rows others, int row, double[] out) {
        Arrays.fill(out, 0);
        for (int place = 0; place < dense.length; place++) {
            VectorMath.addTo(out, others.at(row, layout.columns()[place]), dense[place]);
        }
        if (rows.isSparse()) {
            addSparseDots(others, row, 1, out);
        }
    }

    /** Writes the squared distance of a row from each member. Large offsets cost no precision. */
    public void squaredDistances(Rows others, int row, double[] out) {
        if (!rows.isSparse()) {
            Arrays.fill(out, 0);
            addDenseSquares(others, row, out);
            return;
        }
        double own = 0;
        for (int at = others.start(row), end = others.start(row + 1); at < end; at++) {
            own += layout.places()[others.column(at)] < 0 ? others.values()[at] * others.values()[at] : 0;
        }
        Arrays.fill(out, own);
        VectorMath.addTo(out, 1, sparseSquares);
        addSparseDots(others, row, -2, out);
        addDenseSquares(others, row, out);
        double least = CANCELLATION * own;
        for (int member = 0; member < out.length; member++) {
            if (!(out[member] >= least && out[member] <= Double.MAX_VALUE)) {
                out[member] = others.squaredDistance(row, rows, members[member]);
            }
        }
    }

    private void addSparseDots(Rows others, int row, double factor, double[] out) {
        for (int at = others.start(row), end = others.start(row + 1); at < end; at++) {
            double value = factor * others.values()[at];
            if (value != 0) {
                int column = others.column(at);
                for (int entry = starts[column], last = starts[column + 1]; entry < last; entry++) {
                    out[sparse.rows[entry]] += value * sparse.values[entry];
                }
            }
        }
    }

    private void addDenseSquares(Rows others, int row, double[] out) {
        double[] own = new double[dense.length];
        Arrays.setAll(own, place -> others.at(row, layout.columns()[place]));
        for (int from = 0; from < out.length; from += TILE) {
            int to = Math.min(out.length, from + TILE);
            int place = 0;
            for (; place + 1 < own.length; place += 2) {
                addSquares(out, from, to, dense[place], own[place], dense[place + 1], own[place + 1]);
            }
            if (place < own.length) {
                addSquares(out, from, to, dense[place], own[place]);
            }
        }
    }

    private static void addSquares(double[] out, int from, int to, double[] xs, double x, double[] ys, double y) {
        for (int i = from; i < to; i++) {
            double first = xs[i] - x;
            double second = ys[i] - y;
            out[i] = out[i] + first * first + second * second;
        }
    }

    private static void addSquares(double[] out, int from, int to, double[] xs, double x) {
        for (int i = from; i < to; i++) {
            double difference = xs[i] - x;
            out[i] += difference * difference;
        }
    }
}
