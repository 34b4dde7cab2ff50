package io.akkord.bag.internal.plan;

import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.bag.internal.file.InputListing;
import io.akkord.bag.internal.flow.BagStage;
import io.akkord.bag.internal.flow.BagStep;
import io.akkord.bag.internal.flow.Ending;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Partitions whose stage has not ended yet: for each its inputs, and the steps so far. Immutable. */
public final class OpenStage<T> {
    /** Results that one task sums up. */
    public static final int FAN_IN = 32;

    /**
     * Neighbouring partitions with the same steps; a union has several.
     *
     * @param partitions the inputs of each, as {@link Parts#concat} takes them
     */
    record Branch(List<BagStep<?, ?>> steps, List<? extends Task<?>> partitions) {}

    private final BagPlanner planner;
    private final List<Branch> branches;

    OpenStage(BagPlanner planner, List<Branch> branches) {
        this.planner = planner;
        this.branches = branches;
    }

    BagPlanner planner() {
        return planner;
    }

    /** Returns the files that this stage and the earlier ones read. */
    public List<InputListing> inputFiles() {
        return planner.listed();
    }

    public int size() {
        return branches.stream().mapToInt(branch -> branch.partitions().size()).sum();
    }

    public OpenStage<T> union(OpenStage<? extends T> other) {
        return new OpenStage<>(planner, concat(branches, other.branches));
    }

    public <R> OpenStage<R> then(BagStep<T, R> step) {
        return thenNumbered(first -> step);
    }

    /** @param step is given the number of the first partition of a branch */
    public <R> OpenStage<R> thenNumbered(IntFunction<BagStep<T, R>> step) {
        List<Branch> longer = new ArrayList<>();
        int first = 0;
        for (Branch branch : branches) {
            longer.add(new Branch(concat(branch.steps(), List.of(step.apply(first))), branch.partitions()));
            first += branch.partitions().size();
        }
        return new OpenStage<>(planner, longer);
    }

    /** A task for each partition. */
    public <R> List<Task<R>> end(Ending<T, R> ending) {
        return end(first -> ending, List.of());
    }

    /** @param ending is given the number of the first partition of a branch */
    @SuppressWarnings("unchecked") // a task only gives values
    public <R> List<Task<R>> end(IntFunction<Ending<T, R>> ending, List<Task<?>> broadcasts) {
        Task<List<Object>> shared = Task.gather((List<Task<Object>>) (List<?>) broadcasts);
        List<Task<R>> tasks = new ArrayList<>();
        for (Branch branch : branches) {
            BagStage<R> stage =
                    new BagStage<>(branch.steps(), ending.apply(tasks.size()), broadcasts.size(), planner.spillBytes());
            for (int partition = 0; partition < branch.partitions().size(); partition++) {
                Task<List<Object>> own =
                        (Task<List<Object>>) branch.partitions().get(partition);
                tasks.add(Task.combine(stage, Task.literal(partition), Parts.concat(List.of(shared, own))));
            }
        }
        return tasks;
    }

    /** Joins so many neighbouring partitions, by way of lists. */
    public OpenStage<T> coalesce(int neighbours) {
        return size() == 1 ? this : planner.lists(planner.kept(end(new Ending.ToList<>())), neighbours);
    }

    /** Applies a step that leaves few records to each partition, and by a tree to what is left, until that is one partition. */
    public OpenStage<T> summarize(BagStep<T, T> step) {
        return size() == 1 ? then(step) : then(step).coalesce(FAN_IN).summarize(step);
    }

    static <E> List<E> concat(List<? extends E> first, List<? extends E> second) {
        return Stream.<E>concat(first.stream(), second.stream()).toList();
    }
}
