package io.akkord.bag;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import io.akkord.api.internal.CheckReturnValue;
import io.akkord.bag.internal.flow.BagStep;
import io.akkord.bag.internal.flow.Direction;
import io.akkord.bag.internal.flow.Ending;
import io.akkord.bag.internal.flow.Narrow;
import io.akkord.bag.internal.flow.Top;
import io.akkord.bag.internal.plan.OpenStage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.OutputFolder;
import java.util.List;
import java.util.Optional;

/**
 * Provides the {@link Actions} of a bag as tasks. The tasks read the file versions that were listed when
 * {@link Bag#tasks} was called. Tasks submitted in one graph share all work up to the last shuffle. Instances are
 * immutable and thread-safe.
 *
 * <pre>{@code
 * BagTasks<String> lines = Bags.in(akkord).lines("logs").distinct().tasks();
 * String report = akkord.compute(lines.count().map(n -> n + " distinct lines"));
 * }</pre>
 *
 * @param <T> the record type
 */
public final class BagTasks<T> {
    private final OpenStage<T> layout;

    BagTasks(OpenStage<T> layout) {
        this.layout = layout;
    }

    /** Returns a task that counts the records. */
    public Task<Long> count() {
        return Task.reduce(layout.end(new Ending.Count<>()), OpenStage.FAN_IN, Long::sum);
    }

    /** Returns a task that collects all records, like {@link Actions#toList}. */
    public Task<List<T>> toList() {
        return listOf(layout.coalesce(layout.size()));
    }

    /** Returns a task that collects the first records, like {@link Actions#take}. */
    public Task<List<T>> take(int count) {
        return first(count, new Narrow.Limit<>(count));
    }

    /** Returns a task that combines all records, like {@link Actions#reduce}. */
    public Task<Optional<T>> reduce(Operation2<T, T, T> reduce) {
        return layout.summarize(new Narrow.Reduce<>(Portable.of(reduce)))
                .end(new Ending.First<>())
                .getFirst();
    }

    /** Returns a task that finds the records with the largest keys, like {@link Actions#topK}. */
    public <K extends Comparable<? super K>> Task<List<T>> topK(int count, Operation1<? super T, K> key) {
        return first(count, new Top<>(count, Portable.of(key), Direction.DESCENDING));
    }

    /** Returns a task that finds the records with the smallest keys, like {@link Actions#bottomK}. */
    public <K extends Comparable<? super K>> Task<List<T>> bottomK(int count, Operation1<? super T, K> key) {
        return first(count, new Top<>(count, Portable.of(key), Direction.ASCENDING));
    }

    /** Returns a task that writes the bag and yields the files, like {@link Actions#write}. */
    @CheckReturnValue
    public Task<List<StoredFile>> write(Output output) {
        Task<OutputFolder> folder = output.begin(layout.inputFiles());
        return OutputFolder.commit(folder, layout.end(first -> output.writer(first, layout.size()), List.of(folder)));
    }

    List<Task<List<T>>> partitions() {
        return layout.end(new Ending.ToList<>());
    }

    private Task<List<T>> first(int count, BagStep<T, T> choice) {
        Bags.requireAtLeast(0, count, "number of records");
        return listOf(layout.summarize(choice));
    }

    private Task<List<T>> listOf(OpenStage<T> single) {
        return single.end(new Ending.ToList<>()).getFirst();
    }
}
