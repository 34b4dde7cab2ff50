package io.akkord.learn.network;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.data.internal.Partition;
import io.akkord.learn.internal.fitting.DatasetShards;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Deals rows into groups that fit into a task. Data of many partitions is dealt window by window, each of which has partitions from
 * all over it. Windows lack the transforms, which may be too large to be returned by a task.
 */
@WorkerCallable
final class RowGroups {
    private static final long GROUP_BYTES = 32L << 20;

    // These keep a round within what one task may return.
    private static final int WINDOW_PARTITIONS = 32;
    private static final int MOST_GROUPS = 64;

    private final Dataset data;
    private final Task<Dataset> given;
    private final boolean isSparse;

    /** @param isSparse whether the groups hold sparse rows, and are sized by what these store */
    RowGroups(Dataset data, boolean isSparse) {
        this.data = data;
        this.given = Task.literal(data);
        this.isSparse = isSparse;
    }

    Task<Dataset> given() {
        return given;
    }

    static Dataset untransformed(Dataset data) {
        return part(data, data.partitions());
    }

    private static Dataset part(Dataset data, List<Partition> some) {
        return new Dataset(data.stored(), data.target(), some, List.of(), data.gap(), data.isWeighted());
    }

    static int windows(Dataset data) {
        return (data.partitions().size() - 1) / WINDOW_PARTITIONS + 1;
    }

    public static Dataset window(Dataset data, int index) {
        List<Partition> all = data.partitions();
        return part(
                data,
                IntStream.iterate(index, i -> i < all.size(), i -> i + windows(data))
                        .mapToObj(all::get)
                        .toList());
    }

    /** Returns the window that comes next when the training has taken so many rows. */
    static Dataset windowAfter(Dataset data, long rows) {
        long left = rows % data.count();
        int index = 0;
        while (left > 0) {
            left -= window(data, index++).count();
        }
        return window(data, index);
    }

    /** Deals the rows of a window at random, and transforms them. */
    List<Task<Examples>> of(Dataset window, long seed) {
        long all = isSparse ? data.bytes() : DatasetShards.denseBytes(data);
        double bytes =
                Math.max((double) DatasetShards.denseBytes(window), (double) all / data.count() * window.count());
        int count = (int) Math.min(Math.ceil(bytes / GROUP_BYTES), (double) Math.min(MOST_GROUPS, window.count()));
        return window.dealt(count, seed).stream().map(this::transformed).toList();
    }

    private Task<Examples> transformed(Task<Examples> group) {
        return isSparse || !data.transforms().isEmpty()
                ? Task.combine(DataAccess.INSTANCE.transformation(isSparse), given, group)
                : group;
    }
}
