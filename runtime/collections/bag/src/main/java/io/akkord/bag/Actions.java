package io.akkord.bag;

import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Results;
import io.akkord.api.Task;
import io.akkord.api.internal.CurrentSession;
import io.akkord.bag.internal.plan.BagPlan;
import io.akkord.storage.StoredFile;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Provides the actions that compute a {@link Bag}. Each action runs a graph and blocks until it finishes. If one of
 * your functions throws, the action throws a {@link io.akkord.api.TaskFailedException} with that exception as its
 * cause. Instances are immutable and thread-safe.
 *
 * @param <T> the record type
 */
public sealed class Actions<T> permits Bag {
    final Bags bags;
    final BagPlan<T> plan;
    private final @Nullable String graph;

    Actions(Bags bags, BagPlan<T> plan, @Nullable String graph) {
        this.bags = bags;
        this.plan = plan;
        this.graph = graph;
    }

    /**
     * Computes the bag and returns its number of records.
     *
     * <p>Each partition is counted separately, and only the counts are combined. Bags are not cached, so use
     * {@link Bag#tasks} to share work between several actions.
     */
    public long count() {
        return compute(planned().count());
    }

    /**
     * Returns all records in bag order. The records must fit in the heap of a single worker and in the heap of this
     * program.
     *
     * <p>For a large bag, use {@link #take} to inspect a few records, or {@link #write} to store all of them.
     */
    public List<T> toList() {
        return compute(planned().toList());
    }

    /**
     * Returns at most the given number of records from the start of the bag. Each partition is read only until it has
     * supplied that many records.
     *
     * <p>A preceding shuffle, such as a sort, still processes its entire input.
     *
     * @param count the maximum number of records; 0 returns an empty list
     * @throws IllegalArgumentException if the count is negative
     */
    public List<T> take(int count) {
        return compute(planned().take(count));
    }

    /**
     * Combines all records into one value.
     *
     * <p>The partitions are reduced in parallel, and their results are then combined in order, so the function need not
     * be commutative. The function is not called if the bag has only one record.
     *
     * @param reduce an associative function, which receives the records in bag order and may modify its arguments
     * @return the combined value, or an empty optional if the bag is empty
     */
    public Optional<T> reduce(Operation2<T, T, T> reduce) {
        return compute(planned().reduce(reduce));
    }

    /**
     * Returns at most {@code count} records with the largest keys, in the order of {@link Bag#sortByDescending}. This
     * action does not need a shuffle.
     *
     * <p>Among records with equal keys, the earlier record wins. Each task retains at most {@code count} candidates, so
     * this action is cheaper than a full sort.
     *
     * @param count the maximum number of records; 0 returns an empty list
     * @param key extracts the ranking key; records with a null key rank last
     * @throws IllegalArgumentException if the count is negative
     */
    public <K extends Comparable<? super K>> List<T> topK(int count, Operation1<? super T, K> key) {
        return compute(planned().topK(count, key));
    }

    /**
     * Returns at most {@code count} records with the smallest keys, in the order of {@link Bag#sortBy}. This action
     * does not need a shuffle.
     *
     * <p>Among records with equal keys, the earlier record wins. Each task retains at most {@code count} candidates, so
     * this action is cheaper than a full sort.
     *
     * @param count the maximum number of records; 0 returns an empty list
     * @param key extracts the ranking key; records with a null key rank last
     * @throws IllegalArgumentException if the count is negative
     */
    public <K extends Comparable<? super K>> List<T> bottomK(int count, Operation1<? super T, K> key) {
        return compute(planned().bottomK(count, key));
    }

    /**
     * Writes a directory with one file per partition and returns the files. The output becomes visible to Akkord's
     * readers only when it is complete.
     *
     * <pre>{@code
     * Bags.in(akkord).lines("logs").distinct().write(Output.text("unique-lines"));
     * }</pre>
     *
     * @param output the format and the directory, which must be empty or absent unless you use
     *     {@link Output#overwrite}
     * @see Bag#repartition
     */
    public List<StoredFile> write(Output output) {
        // The replay of a task is meant to get the earlier result.
        boolean isRepeated = graph != null && !CurrentSession.isBound() && exists(graph);
        List<StoredFile> written = compute(planned().write(output));
        if (isRepeated && !bags.session().compute(output.holding(written))) {
            throw new GraphRejectedException(
                    "the graph \"" + graph
                            + "\" has written its output before, but those files have changed or are gone. Choose another name, or delete the graph to write them again");
        }
        return written;
    }

    private boolean exists(String name) {
        try {
            return Results.await(bags.session().attach(name).status()).tasks() > 0;
        } catch (GraphNotFoundException _) {
            return false;
        }
    }

    final BagTasks<T> planned() {
        return new BagTasks<>(bags.planner(graph != null).layOut(plan));
    }

    private <R> R compute(Task<R> task) {
        return graph == null ? bags.session().compute(task) : bags.session().compute(graph, task);
    }
}
