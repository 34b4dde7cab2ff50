package io.akkord.learn.tree.internal.rows;

import io.akkord.api.Blob;
import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.SparseIndex;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.data.internal.Partition;
import io.akkord.learn.internal.fitting.Interrupts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A partition in a file, so that a task can have all partitions as inputs and hold only a slice of one in its heap.
 *
 * @param stored how many numbers its features have
 * @param scores what the trees so far give each row; it is empty before the first round of boosting
 */
public record RowFile(
        int count, int width, long stored, boolean isSparse, Blob slices, Blob scores, Optional<Boolean> isWeighted) {

    private static final int SLICE_NUMBERS = 1 << 15;

    /** Some consecutive rows. They always have weights, and they have scores if their file has. */
    public record Slice(Rows rows, double[] labels, double[] weights, double[] scores) {

        Slice pick(int[] some) {
            return new Slice(rows.pick(some), pick(labels, some), pick(weights, some), pick(scores, some));
        }

        private double[] pick(double[] values, int[] some) {
            return Rows.of(rows.count(), values.length / rows.count(), values)
                    .pick(some)
                    .numbers();
        }
    }

    /**
     * Returns the files of some rows. They have a priority, so that a partition leaves the heap before the next one is read.
     *
     * @param data has the classes of the model, and the steps that the rows go through. It is passed on as it is, so that a large
     *     vocabulary does not count towards what a task may return.
     */
    public static List<Task<RowFile>> ofAll(Dataset data, Dataset rows) {
        Task<Dataset> given = Task.literal(data);
        Task<List<String>> classes = Task.literal(rows.target().classes());
        return rows.partitions().stream()
                .map(partition -> Task.combine(RowFile::of, given, partition.asArgument(), classes, partition.stored())
                        .withPriority(1))
                .toList();
    }

    public static RowFile of(Dataset data, Partition partition, List<String> classes, Examples stored)
            throws IOException {
        Examples raw = partition.select(classes, stored);
        Rows rows = raw.rows();
        for (Transform step : data.transforms()) {
            // Only validation rows can have new categories, which are missing values to LightGBM too.
            rows = step.allowingUnknownCategories().applySparse(rows);
        }
        return write(data.target().classes(), raw.with(data.isSparse() ? rows : rows.dense()));
    }

    private static RowFile write(List<String> classes, Examples examples) throws IOException {
        Rows rows = examples.rows();
        int[] indices = examples.classes().stream().mapToInt(classes::indexOf).toArray();
        Blob slices = Blob.write(out -> {
            ArrayStreams arrays = new ArrayStreams();
            for (int from = 0, to = 0; from < rows.count(); from = to) {
                while (to < rows.count() && rows.start(to) - rows.start(from) + to - from < SLICE_NUMBERS) {
                    to++;
                }
                double[] labels = new double[to - from];
                double[] weights = new double[to - from];
                for (int row = from; row < to; row++) {
                    labels[row - from] = classes.isEmpty()
                            ? examples.labels()[row]
                            : indices[DataAccess.INSTANCE.stratum(examples, row)];
                    weights[row - from] = examples.weight(row);
                }
                arrays.write(out, labels, 0, labels.length);
                arrays.write(out, weights, 0, weights.length);
                arrays.write(out, rows.values(), rows.start(from), rows.start(to));
                if (rows.isSparse()) {
                    SparseIndex index = rows.sparseIndex().orElseThrow();
                    arrays.write(out, index.starts(), from, to + 1);
                    arrays.write(out, index.columns(), rows.start(from), rows.start(to));
                }
            }
        });
        return new RowFile(
                rows.count(),
                rows.width(),
                rows.values().length,
                rows.isSparse(),
                slices,
                Blob.of(new byte[0]),
                examples.weights().length > 0 ? Optional.of(true) : Optional.empty());
    }

    void forEach(Consumer<Slice> reader) {
        ArrayStreams arrays = new ArrayStreams();
        try (InputStream in = slices.open();
                InputStream scored = scores.open()) {
            for (int done = 0; done < count; ) {
                Interrupts.check();
                double[] labels = arrays.readDoubles(in);
                double[] weights = arrays.readDoubles(in);
                double[] values = arrays.readDoubles(in);
                Rows rows = new Rows(labels.length, width, values, List.of(), readIndex(arrays, in));
                reader.accept(new Slice(
                        rows, labels, weights, scores.size() == 0 ? new double[0] : arrays.readDoubles(scored)));
                done += labels.length;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<SparseIndex> readIndex(ArrayStreams arrays, InputStream in) throws IOException {
        if (!isSparse) {
            return Optional.empty();
        }
        int[] starts = arrays.readInts(in);
        for (int row = starts.length - 1; row >= 0; row--) {
            starts[row] -= starts[0];
        }
        return Optional.of(new SparseIndex(starts, arrays.readInts(in)));
    }

    /** Returns the same rows with the scores that a function gives each slice. */
    public RowFile withScores(Function<Slice, double[]> scoring) throws IOException {
        ArrayStreams arrays = new ArrayStreams();
        Blob next = Blob.write(out -> forEach(slice -> {
            double[] ofSlice = scoring.apply(slice);
            try {
                arrays.write(out, ofSlice, 0, ofSlice.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
        return new RowFile(count, width, stored, isSparse, slices, next, isWeighted);
    }
}
