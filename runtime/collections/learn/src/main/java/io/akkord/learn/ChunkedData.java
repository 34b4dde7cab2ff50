package io.akkord.learn;

import io.akkord.api.Task;
import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.DType;
import io.akkord.array.Shapes;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Stored;
import io.akkord.learn.internal.convert.Blocks;
import io.akkord.learn.internal.convert.Slices;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Builds a dataset from a chunked array. Labels and weights are one-dimensional arrays with one element per row, and
 * their chunks need not match the chunks of the features. Instances are immutable and thread-safe.
 */
public final class ChunkedData {

    private final Datasets datasets;
    private final Chunked rows;
    private final Layout layout;
    private final Optional<Chunked> weights;

    ChunkedData(Datasets datasets, Chunked rows, Optional<Chunked> weights) {
        this.datasets = datasets;
        this.rows = rows;
        this.layout = Blocks.layoutOf(rows);
        this.weights = weights;
    }

    /** Returns a copy with one sample weight for each row. Rows with a weight of 0 are dropped. */
    public ChunkedData weights(Chunked each) {
        return new ChunkedData(datasets, rows, oneEach(each, "weights"));
    }

    /**
     * Creates a classification dataset in which the decimal form of each label becomes its class name. This method
     * blocks until the rows have been validated and stored.
     */
    public Dataset classes(Chunked labels) {
        return stored(Target.classes("label"), oneEach(labels, "labels"));
    }

    /**
     * Creates a regression dataset with one numeric label for each row. This method blocks until the rows have been
     * validated and stored.
     */
    public Dataset number(Chunked labels) {
        return stored(Target.number("label"), oneEach(labels, "labels"));
    }

    /**
     * Creates a dataset without labels, for clustering. This method blocks until the rows have been validated and
     * stored.
     */
    public Dataset unlabelled() {
        return stored(Target.NONE, Optional.empty());
    }

    private Optional<Chunked> oneEach(Chunked values, String what) {
        if (values.rank() != 1 || values.size() != rows.shape()[0] || values.dtype() == DType.COMPLEX) {
            throw new LearnException(
                    "the " + what + " are of " + values.dtype() + " in the shape " + Shapes.text(values.shape())
                            + "; give a real number for each row, in the shape (" + rows.shape()[0] + ",)");
        }
        return Optional.of(values);
    }

    private Dataset stored(Target target, Optional<Chunked> labels) {
        int each = Slices.rowsOfEach(rows.shape()[0], layout, datasets.partitionBytes());
        List<Task<Block>> features = Blocks.byRows(rows, each).tasks();
        IntFunction<Task<Block>> label = chunks(labels, each);
        IntFunction<Task<Block>> weight = chunks(weights, each);
        List<Task<Stored>> partitions = IntStream.range(0, features.size())
                .mapToObj(i -> Stored.storing(
                        layout,
                        target,
                        Integer.toString(i),
                        Task.combine(
                                Blocks::examples,
                                Task.literal(target),
                                features.get(i),
                                label.apply(i),
                                weight.apply(i))))
                .toList();
        Task<List<Stored>> all = Task.gather(partitions);
        datasets.checkArrayFiles(all);
        return datasets.computed(layout, target, all, none -> {});
    }

    private static IntFunction<Task<Block>> chunks(Optional<Chunked> values, int rows) {
        return values.isEmpty()
                ? any -> Task.literal(Block.of(new double[0]))
                : Blocks.byRows(values.get(), rows).tasks()::get;
    }
}
