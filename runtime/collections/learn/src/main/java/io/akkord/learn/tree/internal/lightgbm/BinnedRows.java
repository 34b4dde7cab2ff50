package io.akkord.learn.tree.internal.lightgbm;

import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.akkord.api.StableHash;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.SparseIndex;
import io.akkord.learn.internal.fitting.IdleSlots;
import io.akkord.learn.tree.internal.rows.RadixSort;
import io.akkord.learn.tree.internal.rows.RowSource;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/** A dataset of LightGBM, which holds about one byte for each value, outside the heap. Closing it frees that memory. */
public final class BinnedRows implements AutoCloseable {

    private static final int FLOAT32 = 0;
    private static final int FLOAT64 = 1;
    private static final int INT32 = 2;

    /** Left to itself it would print, choose its method by timing, drop rare values, and keep a histogram of each leaf. */
    private static final String FORMER = "verbosity=-1 deterministic=true force_row_wise=true metric=none"
            + " feature_pre_filter=false min_data_in_bin=1 bin_construct_sample_cnt=20000 histogram_pool_size=64 ";

    final MemorySegment handle;
    final int width;
    final String parameters;
    private final int threads;
    private int pushed;

    private BinnedRows(MemorySegment handle, int width, String parameters, int threads) {
        this.handle = handle;
        this.width = width;
        this.parameters = parameters;
        this.threads = threads;
    }

    static String seedParameter(long seed) {
        return " seed=" + StableHash.spread(seed, Integer.MAX_VALUE);
    }

    /** Bins one shard as the former learners do. */
    public static BinnedRows ofShard(Rows rows, String given, long seed) {
        String parameters = FORMER + given + seedParameter(seed);
        MemorySegment created = NativeLibrary.create(
                1,
                "DatasetCreateFromMat",
                rows.numbers(),
                FLOAT64,
                rows.count(),
                rows.width(),
                1,
                parameters,
                MemorySegment.NULL);
        return new BinnedRows(created, rows.width(), parameters, 1);
    }

    /** Finds the bins from a sample, and makes room for so many rows, which are then {@linkplain #push pushed}. */
    static BinnedRows ofSample(RowSource sample, int count, String parameters, IntSupplier available) {
        int[] sizes = sample.countNonZeros();
        int[] starts = new int[sizes.length + 1];
        for (int column = 0; column < sizes.length; column++) {
            starts[column + 1] = starts[column] + sizes[column];
        }
        try (Arena arena = Arena.ofShared()) {
            MemorySegment values = arena.allocate(JAVA_DOUBLE, starts[sizes.length] + 1L);
            MemorySegment rows = arena.allocate(JAVA_INT, starts[sizes.length] + 1L);
            transpose(sample, starts.clone(), values, rows);
            IdleSlots.forEach(sizes.length, available, () -> {
                RadixSort sorter = new RadixSort();
                return column ->
                        presort(values, (long) starts[column] * Double.BYTES, sizes[column], sample.count(), sorter);
            });
            // LightGBM makes a buffer for each thread, so their number must not change while rows are pushed.
            int threads = available.getAsInt();
            MemorySegment created = NativeLibrary.create(
                    threads,
                    "DatasetCreateFromSampledColumn",
                    addresses(values, starts, Double.BYTES),
                    addresses(rows, starts, Integer.BYTES),
                    sizes.length,
                    sizes,
                    sample.count(),
                    count,
                    (long) count,
                    parameters);
            return new BinnedRows(created, sizes.length, parameters, threads);
        }
    }

    private static void transpose(RowSource sample, int[] next, MemorySegment values, MemorySegment indices) {
        AtomicInteger done = new AtomicInteger();
        sample.forEach(slice -> {
            Rows rows = slice.rows();
            int first = done.getAndAdd(rows.count());
            for (int row = 0; row < rows.count(); row++) {
                for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
                    if (rows.values()[at] != 0) {
                        int place = next[rows.column(at)]++;
                        values.setAtIndex(JAVA_DOUBLE, place, rows.values()[at]);
                        indices.setAtIndex(JAVA_INT, place, first + row);
                    }
                }
            }
        });
    }

    /**
     * LightGBM spends most of its binning on a merge sort, which is several times faster on sorted values. It needs the row of each
     * value only if one bin other than that of 0 has 70 % of the rows, so a column stays as it is if one value has a quarter.
     */
    private static void presort(MemorySegment memory, long offset, int size, int rows, RadixSort sorter) {
        if (size <= rows / 2) {
            return;
        }
        double[] values = memory.asSlice(offset, (long) size * Double.BYTES).toArray(JAVA_DOUBLE);
        long[] order = sorter.order(values);
        double[] sorted = new double[size];
        for (int i = 0; i < size; i++) {
            sorted[i] = values[(int) order[i]];
            if (i >= rows / 4
                    && !(sorted[i] - sorted[i - rows / 4] > Math.max(Tree.ZERO, 1e-9 * Math.abs(sorted[i])))) {
                return;
            }
        }
        MemorySegment.copy(sorted, 0, memory, JAVA_DOUBLE, offset, size);
    }

    private static long[] addresses(MemorySegment memory, int[] starts, long bytesOfEach) {
        return IntStream.of(starts)
                .mapToLong(start -> memory.address() + start * bytesOfEach)
                .toArray();
    }

    /** Makes room for validation rows with the same bins. */
    BinnedRows withSameBins(int count) {
        MemorySegment created = NativeLibrary.create(threads, "DatasetCreateByReference", handle, (long) count);
        return new BinnedRows(created, width, parameters, threads);
    }

    /** Appends rows, and returns the number of the first. */
    int push(Rows rows) {
        int first = pushed;
        if (rows.isSparse()) {
            SparseIndex index = rows.sparseIndex().orElseThrow();
            NativeLibrary.call(
                    threads,
                    "DatasetPushRowsByCSR",
                    handle,
                    index.starts(),
                    INT32,
                    index.columns(),
                    rows.values(),
                    FLOAT64,
                    rows.count() + 1L,
                    (long) rows.values().length,
                    (long) width,
                    (long) first);
        } else {
            NativeLibrary.call(threads, "DatasetPushRows", handle, rows.values(), FLOAT64, rows.count(), width, first);
        }
        pushed += rows.count();
        return first;
    }

    /** Gives each row its {@code label} or {@code weight}, in multiples of a unit. */
    public void set(String field, double[] values, double unit) {
        float[] floats = new float[values.length];
        for (int row = 0; row < floats.length; row++) {
            floats[row] = (float) (values[row] / unit);
        }
        NativeLibrary.call(1, "DatasetSetField", handle, field, floats, floats.length, FLOAT32);
    }

    /** Sets the scores that boosting continues from, first those of all rows for the first output. */
    public void startAt(double[] scores) {
        NativeLibrary.call(1, "DatasetSetField", handle, "init_score", scores, scores.length, FLOAT64);
    }

    @Override
    public void close() {
        NativeLibrary.call(1, "DatasetFree", handle);
    }
}
