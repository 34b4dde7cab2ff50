package io.akkord.learn.internal.matrix;

import io.akkord.learn.data.Examples;
import io.akkord.learn.internal.fitting.IdleSlots;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Examples in the form in which they are multiplied with many vectors, with each feature counted from its origin. The blocks and
 * the order of all sums follow from the data alone, so threads do not change a bit of a result.
 */
public final class DesignMatrix {

    private static final long BLOCK_VALUES = 1 << 14;
    private static final int FEWEST_BLOCK_ROWS = 128;
    private static final int MOST_BLOCK_ROWS = 1024;
    private static final int MOST_GROUPS = 8;

    /** Fewer values do not pay for a thread. */
    private static final long FEWEST_GROUP_VALUES = 100_000;

    /** Each group has a sum of its own, which must be small beside its rows. */
    private static final long GROUP_VALUES_PER_FEATURE = 16;

    private final List<Supplier<RowBlock>> blocks;
    private final int groups;

    private DesignMatrix(List<Supplier<RowBlock>> blocks, int groups) {
        this.blocks = blocks;
        this.groups = groups;
    }

    /**
     * Returns the mean of each feature whose mean exceeds its deviation, and 0 for the others. Only the first kind would lose digits
     * without centring. It is not 0 in most rows, so centring it leaves sparse rows sparse.
     */
    public static double[] origins(Moments features) {
        double[] means = features.means();
        return IntStream.range(0, means.length)
                .mapToDouble(i -> means[i] * means[i] * features.weights()[i] > features.squares()[i] ? means[i] : 0)
                .toArray();
    }

    /** Returns a matrix that makes each block when it is read, and so takes almost no memory. */
    public static DesignMatrix of(List<Examples> pieces, double[] origins) {
        List<Supplier<RowBlock>> blocks = new ArrayList<>();
        long values = 0;
        for (Examples piece : pieces) {
            int[] all = IntStream.range(0, piece.count()).toArray();
            DenseColumns layout = DenseColumns.of(piece.rows(), all, column -> origins[column] != 0);
            long stored = piece.rows().values().length + 1L;
            int length = Math.clamp(BLOCK_VALUES * all.length / stored, FEWEST_BLOCK_ROWS, MOST_BLOCK_ROWS);
            for (int from = 0; from < all.length; from += length) {
                int[] members = Arrays.copyOfRange(all, from, Math.min(all.length, from + length));
                blocks.add(() -> new RowBlock(piece, members, layout, origins));
            }
            values += stored + all.length;
        }
        long groups = values / Math.max(FEWEST_GROUP_VALUES, GROUP_VALUES_PER_FEATURE * origins.length);
        return new DesignMatrix(blocks, Integer.highestOneBit(Math.clamp(groups, 1, MOST_GROUPS)));
    }

    /** Returns the same matrix with all blocks in memory, for many passes. */
    public DesignMatrix cached() {
        List<Supplier<RowBlock>> made = new ArrayList<>();
        for (RowBlock block :
                IdleSlots.map(blocks.size(), index -> blocks.get(index).get())) {
            made.add(() -> block);
        }
        return new DesignMatrix(made, groups);
    }

    /** Returns the sum of what each block adds to a vector of this length. */
    public double[] sum(int length, BiConsumer<RowBlock, double[]> addition) {
        List<double[]> sums = IdleSlots.map(groups, group -> {
            double[] sum = new double[length];
            for (int index = group; index < blocks.size(); index += groups) {
                Interrupts.check();
                addition.accept(blocks.get(index).get(), sum);
            }
            return sum;
        });
        sums.subList(1, groups).forEach(other -> VectorMath.addTo(sums.getFirst(), 1, other));
        return sums.getFirst();
    }
}
