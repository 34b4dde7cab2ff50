package io.akkord.learn.tree.internal.forest;

import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.IdleSlots;
import io.akkord.learn.tree.internal.rows.RadixSort;
import io.akkord.learn.tree.internal.rows.RowFile;
import io.akkord.learn.tree.internal.rows.RowSource;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The training rows of a forest, by column. Nothing changes once it is made. */
final class RankedRows {

    final int count;
    final RankedColumn[] columns;
    final int[] commonColumns;
    final double[] labels;

    /** For each column, its bit in {@link Node#constants}, or 0 if it has none. */
    final long[] bits;

    /** For each row, where it starts in {@link #rareColumns}. */
    final int[] rareStarts;

    /** Row after row, the rare columns in which it is not 0. */
    final int[] rareColumns;

    final RowSampler sampler;

    RankedRows(RowSource source, IntSupplier threads) {
        count = source.count();
        labels = new double[count];
        rareStarts = new int[count + 1];
        Loader loader = new Loader(source.countNonZeros());
        rareColumns = new int
                [Math.toIntExact(Stream.of(loader.rowsOf)
                        .filter(rows -> RankedColumn.isRare(rows.length, count))
                        .mapToLong(rows -> rows.length)
                        .sum())];
        source.forEach(loader::add);
        sampler = new RowSampler(loader.weights);
        RankedColumn[] ranked = new RankedColumn[source.width()];
        IdleSlots.forEach(ranked.length, threads, () -> {
            RadixSort sorter = new RadixSort();
            return column -> ranked[column] = loader.rank(column, sorter);
        });
        columns = ranked;
        commonColumns = IntStream.range(0, ranked.length)
                .filter(column -> !ranked[column].isRare())
                .toArray();
        bits = new long[ranked.length];
        for (int i = 0; i < Math.min(Long.SIZE, commonColumns.length); i++) {
            bits[commonColumns[i]] = 1L << i;
        }
    }

    private final class Loader {

        private final double[] weights = new double[count];

        private final boolean[] isSparse;
        private final double[][] valuesOf;
        private final int[][] rowsOf;
        private final int[] filled;
        private int next;

        Loader(int[] nonZeros) {
            isSparse = new boolean[nonZeros.length];
            valuesOf = new double[nonZeros.length][];
            rowsOf = new int[nonZeros.length][];
            filled = new int[nonZeros.length];
            for (int column = 0; column < nonZeros.length; column++) {
                isSparse[column] = RankedColumn.isSparse(nonZeros[column], count);
                valuesOf[column] = new double[isSparse[column] ? nonZeros[column] + 1 : count];
                rowsOf[column] = new int[isSparse[column] ? nonZeros[column] : 0];
            }
        }

        void add(RowFile.Slice slice) {
            for (int row = 0; row < slice.labels().length; row++, next++) {
                labels[next] = slice.labels()[row];
                weights[next] = slice.weights()[row];
                addFeatures(slice.rows(), row);
            }
        }

        private void addFeatures(Rows rows, int row) {
            int listed = rareStarts[next];
            for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
                int column = rows.column(at);
                double value = rows.values()[at];
                if (!isSparse[column]) {
                    // The addition turns a negative zero into the ordinary one.
                    valuesOf[column][next] = value + 0.0;
                } else if (value != 0) {
                    valuesOf[column][filled[column]] = value;
                    rowsOf[column][filled[column]++] = next;
                    if (RankedColumn.isRare(rowsOf[column].length, count)) {
                        rareColumns[listed++] = column;
                    }
                }
            }
            rareStarts[next + 1] = listed;
        }

        RankedColumn rank(int column, RadixSort sorter) {
            double[] values = valuesOf[column];
            valuesOf[column] = new double[0];
            return RankedColumn.of(values, rowsOf[column], count, sorter);
        }
    }
}
