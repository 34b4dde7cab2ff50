package io.akkord.learn.tree.internal.forest;

import io.akkord.learn.data.Rows;
import io.akkord.learn.tree.internal.rows.RowFile;
import io.akkord.learn.tree.internal.rows.RowSource;
import io.akkord.learn.tree.internal.rows.Threads;
import java.util.Arrays;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The training rows of a forest, by column. Nothing changes once it is made. */
final class RankedRows {

    /** A column is sparse if fewer than one in so many of its values are not 0. */
    private static final int SPARSE_RATIO = 8;

    final int count;
    final RankedColumn[] columns;
    final int[] denseColumns;
    final double[] labels;

    /** For each row, where it starts in {@link #sparseColumns}. */
    final int[] sparseStarts;

    /** Row after row, the sparse columns in which it is not 0. */
    final int[] sparseColumns;

    private final double[] cumulativeWeights;
    private boolean isWeighted;

    RankedRows(RowSource source, IntSupplier threads) {
        count = source.count();
        labels = new double[count];
        cumulativeWeights = new double[count];
        sparseStarts = new int[count + 1];
        Loader loader = new Loader(source.countNonZeros());
        sparseColumns = new int
                [Math.toIntExact(
                        Stream.of(loader.rowsOf).mapToLong(rows -> rows.length).sum())];
        source.forEach(loader::add);
        RankedColumn[] ranked = new RankedColumn[source.width()];
        Threads.forEach(ranked.length, threads, () -> {
            RadixSort sorter = new RadixSort();
            return column -> ranked[column] = loader.rank(column, sorter);
        });
        columns = ranked;
        denseColumns = IntStream.range(0, ranked.length)
                .filter(column -> !ranked[column].isSparse())
                .toArray();
    }

    /** Draws a row with a probability that is proportional to its weight. */
    int draw(Draws random) {
        if (!isWeighted) {
            return random.below(count);
        }
        int found = Arrays.binarySearch(cumulativeWeights, random.fraction() * cumulativeWeights[count - 1]);
        return Math.min(count - 1, found < 0 ? ~found : found);
    }

    private final class Loader {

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
                isSparse[column] = nonZeros[column] < count / SPARSE_RATIO;
                valuesOf[column] = new double[isSparse[column] ? nonZeros[column] + 1 : count];
                rowsOf[column] = new int[isSparse[column] ? nonZeros[column] : 0];
            }
        }

        void add(RowFile.Slice slice) {
            for (int row = 0; row < slice.labels().length; row++, next++) {
                labels[next] = slice.labels()[row];
                cumulativeWeights[next] = slice.weights()[row] + (next == 0 ? 0 : cumulativeWeights[next - 1]);
                isWeighted |= slice.weights()[row] != cumulativeWeights[0];
                addFeatures(slice.rows(), row);
            }
        }

        private void addFeatures(Rows rows, int row) {
            int listed = sparseStarts[next];
            for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
                int column = rows.column(at);
                double value = rows.values()[at];
                if (!isSparse[column]) {
                    // The addition turns a negative zero into the ordinary one.
                    valuesOf[column][next] = value + 0.0;
                } else if (value != 0) {
                    valuesOf[column][filled[column]] = value;
                    rowsOf[column][filled[column]++] = next;
                    sparseColumns[listed++] = column;
                }
            }
            sparseStarts[next + 1] = listed;
        }

        RankedColumn rank(int column, RadixSort sorter) {
            double[] values = valuesOf[column];
            valuesOf[column] = new double[0];
            return RankedColumn.of(values, isSparse[column], rowsOf[column], sorter);
        }
    }
}
