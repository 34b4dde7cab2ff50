package io.akkord.learn.tree.internal.rows;

import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.Shuffle;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** All rows of some files, or a random selection of them. Neither their order nor a selection depends on the partitions. */
public final class RowSource {

    private final List<RowFile> files;
    private final long count;
    private final Consumer<Consumer<RowFile.Slice>> reading;

    private RowSource(List<RowFile> files, long count, Consumer<Consumer<RowFile.Slice>> reading) {
        this.files = files;
        this.count = count;
        this.reading = reading;
    }

    public static RowSource of(List<RowFile> files) {
        return new RowSource(files, countOf(files), reader -> files.forEach(file -> file.forEach(reader)));
    }

    private static long countOf(List<RowFile> files) {
        return files.stream().mapToLong(RowFile::count).sum();
    }

    public int count() {
        return Math.toIntExact(count);
    }

    public int width() {
        return files.getFirst().width();
    }

    public boolean isSparse() {
        return files.getFirst().isSparse();
    }

    public boolean isWeighted() {
        return files.stream().anyMatch(file -> file.isWeighted().orElse(false));
    }

    /** Returns how many numbers are stored for a row, on average. */
    public double storedPerRow() {
        return files.stream().mapToDouble(RowFile::stored).sum() / countOf(files);
    }

    /** Reads the files once more. No slice is empty, and the reader may change its arrays. */
    public void forEach(Consumer<RowFile.Slice> reader) {
        reading.accept(reader);
    }

    /** Returns one of so many disjoint random shards of equal size. */
    public RowSource shard(int index, int shards, long seed) {
        return between(count * index / shards, count * (index + 1) / shards, seed);
    }

    public RowSource sample(int most, long seed) {
        return between(0, Math.min(most, count), seed);
    }

    /** Keeps the rows that have these places in a random order. */
    private RowSource between(long from, long to, long seed) {
        if (to - from == count) {
            return this;
        }
        Shuffle order = new Shuffle(count, seed);
        long[] chosen = new long[Math.toIntExact(count / Long.SIZE + 1)];
        for (long place = from; place < to; place++) {
            long row = order.place(place);
            chosen[(int) (row / Long.SIZE)] |= 1L << row;
        }
        return new RowSource(files, to - from, reader -> {
            AtomicLong next = new AtomicLong();
            forEach(slice -> {
                long first = next.getAndAdd(slice.rows().count());
                int[] kept = IntStream.range(0, slice.rows().count())
                        .filter(row -> (chosen[(int) ((first + row) / Long.SIZE)] & (1L << (first + row))) != 0)
                        .toArray();
                if (kept.length > 0) {
                    reader.accept(slice.pick(kept));
                }
            });
        });
    }

    /** Counts for each feature the values that are not 0. */
    public int[] countNonZeros() {
        int[] counts = new int[width()];
        forEach(slice -> {
            Rows rows = slice.rows();
            double[] values = rows.values();
            for (int row = 0; row < rows.count(); row++) {
                for (int start = rows.start(row), at = start, end = rows.start(row + 1); at < end; at++) {
                    counts[rows.isSparse() ? rows.column(at) : at - start] += values[at] == 0 ? 0 : 1;
                }
            }
        });
        return counts;
    }

    /** Returns how many rows each class has. */
    public int[] countClasses(int classes) {
        int[] counts = new int[classes];
        forEach(slice -> {
            for (double label : slice.labels()) {
                counts[(int) label]++;
            }
        });
        return counts;
    }

    /**
     * Returns a sample of these rows, followed by further rows of some classes. These are spread evenly over their class, and repeat
     * if it has fewer.
     *
     * @param counts the rows that each class has
     * @param added how many rows of each class to add
     */
    public RowSource oversampled(RowSource sample, int[] counts, int[] added) {
        return new RowSource(files, sample.count + IntStream.of(added).sum(), reader -> {
            sample.forEach(reader);
            long[] due = new long[counts.length];
            forEach(slice -> {
                IntStream.Builder picked = IntStream.builder();
                for (int row = 0; row < slice.labels().length; row++) {
                    int label = (int) slice.labels()[row];
                    for (due[label] += added[label]; due[label] >= counts[label]; due[label] -= counts[label]) {
                        picked.add(row);
                    }
                }
                int[] rows = picked.build().toArray();
                if (rows.length > 0) {
                    reader.accept(slice.pick(rows));
                }
            });
        });
    }
}
