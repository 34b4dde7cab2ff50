package io.akkord.bag.internal.plan;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.internal.file.FileSplit;
import io.akkord.bag.internal.file.Format;
import io.akkord.bag.internal.file.InputListing;
import io.akkord.bag.internal.flow.BagStage;
import io.akkord.bag.internal.flow.Narrow;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** Makes the tasks of one action. */
public final class BagPlanner {
    private final IdentityHashMap<BagPlan<?>, OpenStage<?>> known = new IdentityHashMap<>();
    private final List<InputListing> listed = new ArrayList<>();
    private final Session session;
    private final long spillBytes;
    private final boolean checkpoints;

    /** @param checkpoints whether what is exchanged outlives the workers */
    public BagPlanner(Session session, long spillBytes, boolean checkpoints) {
        this.session = session;
        this.spillBytes = spillBytes;
        this.checkpoints = checkpoints;
    }

    /** A bag that is used twice has the same files and the same tasks both times. */
    @SuppressWarnings("unchecked") // each plan is kept with its own layout
    public <T> OpenStage<T> layOut(BagPlan<T> plan) {
        OpenStage<T> layout = (OpenStage<T>) known.get(plan);
        if (layout == null) {
            layout = plan.layOut(this);
            known.put(plan, layout);
        }
        return layout;
    }

    /** Has a worker list files, and waits for that. */
    public <T> OpenStage<T> files(String pattern, Format<T> format, long partitionBytes) {
        List<List<FileSplit>> partitions = session.compute(Task.call(FileSplit::list, pattern, format, partitionBytes));
        listed.add(InputListing.of(pattern, partitions));
        return inputs(partitions.stream()
                        .map(splits -> splits.stream().map(Task::literal).toList())
                        .toList())
                .then(format);
    }

    /** Partitions whose records are the results of tasks; an empty one if there is none. */
    public <T> OpenStage<T> inputs(List<List<Task<T>>> partitions) {
        return partitions.isEmpty()
                ? inputs(List.of(List.of()))
                : gathered(partitions.stream().map(Task::gather).toList());
    }

    /** Partitions whose inputs are gathered already, such as the readers of an exchange. */
    <T> OpenStage<T> gathered(List<Task<List<T>>> partitions) {
        return new OpenStage<>(this, List.of(new OpenStage.Branch(List.of(), partitions)));
    }

    /** The elements of lists, of which so many make a partition. */
    public <T> OpenStage<T> lists(List<Task<List<T>>> lists, int perPartition) {
        return inputs(chunks(lists, perPartition)).then(new Narrow.Elements<>());
    }

    public static <T> List<List<T>> chunks(List<T> all, int size) {
        List<List<T>> chunks = new ArrayList<>();
        for (int from = 0; from < all.size(); from += size) {
            chunks.add(all.subList(from, from + Math.min(size, all.size() - from)));
        }
        return chunks;
    }

    /** The results of a stage, stored if the action is to outlive its processes. */
    <R> List<Task<R>> kept(List<Task<R>> results) {
        return checkpoints
                ? results.stream()
                        .map(result -> result.<R>map(BagStage::checkpoint).checkpointed())
                        .toList()
                : results;
    }

    List<InputListing> listed() {
        return List.copyOf(listed);
    }

    long spillBytes() {
        return spillBytes;
    }
}
