package io.akkord.api;

import io.akkord.api.internal.ExchangeInputs;
import io.akkord.api.internal.ExchangeProducers;
import io.akkord.api.internal.FirstParts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds a task result that is divided into separately serialized parts. A task that reads one part through
 * {@link Task#part} transfers and decodes only that part. All parts together are limited to 1 TiB.
 *
 * <pre>{@code
 * static Parts<List<String>> split(String line) {
 *   return Parts.split(List.of(line.split(" ")), word -> word, Partitioner.hash(4));
 * }
 *
 * var producers = List.of(Task.call(Example::split, "a b"), Task.call(Example::split, "b c"));
 * List<Task<List<List<String>>>> shuffled = Parts.exchange(producers, 4);
 * }</pre>
 *
 * <p>A lost result may be recomputed after some consumers have already read their parts. The producing task must
 * therefore divide its data deterministically, as a {@link Partitioner} does, or be marked {@link Task#impure()}.
 *
 * @param <T> the type of each part
 */
public final class Parts<T> {

    /**
     * A narrower exchange has an edge for each pair, so that its readers need not wait for the journal. The number decides the content of named
     * graphs, and must not change.
     */
    private static final int LEAST_SAVED_EDGES = 256;

    private final List<T> values;

    private Parts(List<T> values) {
        this.values = values;
    }

    /**
     * Creates a result with one part for each list element. Parts are numbered from 0.
     *
     * @param values the parts in order; the list is copied, but its elements are not
     * @see Task#part
     */
    public static <T> Parts<T> of(List<? extends T> values) {
        return new Parts<>(Collections.unmodifiableList(new ArrayList<>(values)));
    }

    /**
     * Divides rows into one part per partition, preserving their relative order. The partitioner receives each row's
     * key and its position, counted from 0.
     *
     * <p>This method runs immediately in the calling thread and holds all rows in memory. Call it inside the operation
     * of a producing task.
     *
     * @param rows the rows, which are iterated once
     * @param key extracts the partitioning key from a row
     * @param partitioner assigns rows to parts; use the same partitioner in all producers of a shuffle
     * @return one list per partition, which is empty if the partition received no rows
     * @see #exchange
     */
    public static <T, K> Parts<List<T>> split(
            Iterable<T> rows, Function<? super T, ? extends K> key, Partitioner<K> partitioner) {
        List<List<T>> parts = Stream.<List<T>>generate(ArrayList::new)
                .limit(partitioner.partitions())
                .toList();
        long number = 0;
        for (T row : rows) {
            parts.get(partitioner.partition(number++, key.apply(row))).add(row);
        }
        return of(parts);
    }

    /**
     * Creates a shuffle. The returned task at index {@code i} collects part {@code i} of every producer, in the order
     * of the producers.
     *
     * @param producers the tasks whose results are redistributed
     * @param count the number of parts that each producer returns; the last task fails if a producer returns a
     *     different number
     * @return {@code count} lazy tasks, each of which yields a list with one element per producer
     * @throws IllegalArgumentException if the count is less than 1
     */
    public static <T> List<Task<List<T>>> exchange(List<Task<Parts<T>>> producers, int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of parts is " + count + "; it must be at least 1");
        }
        return readers(producers, count, index -> index == count - 1 ? index | ExchangeInputs.LAST_PART : index);
    }

    /**
     * Creates a shuffle like {@link #exchange}, but only for {@code count} parts starting at index {@code first}. The
     * producers may return additional parts.
     *
     * @param producers the tasks whose results are redistributed
     * @param first the zero-based index of the first part to read
     * @param count the number of consecutive parts to read, which may be 0
     * @return {@code count} lazy tasks, each of which yields a list with one element per producer
     * @throws IllegalArgumentException if the index or the count is negative
     */
    public static <T> List<Task<List<T>>> ranges(List<Task<Parts<T>>> producers, int first, int count) {
        if (first < 0 || count < 0 || count > ExchangeInputs.LAST_PART - first) {
            throw new IllegalArgumentException(count + " parts from index " + first
                    + " were requested; indexes must be at least 0 and less than " + ExchangeInputs.LAST_PART);
        }
        return readers(producers, count, index -> first + index);
    }

    private static <T> List<Task<List<T>>> readers(List<Task<Parts<T>>> producers, int count, IntUnaryOperator partOf) {
        IntStream parts = IntStream.range(0, count).map(partOf);
        if ((producers.size() - 1L) * (count - 1L) < LEAST_SAVED_EDGES) {
            return parts.mapToObj(part -> Task.gather(producers.stream()
                            .map(producer -> Task.<T>selecting(producer, part))
                            .toList()))
                    .toList();
        }
        Task<?> exchange = gathering(new ExchangeProducers(producers));
        return parts.mapToObj(part -> Parts.<T>gathering(
                        new ExchangeInputs(List.of(Task.selecting(exchange, part)), Task::selecting)))
                .toList();
    }

    /**
     * Concatenates lists, so that one task can read several shuffles as a single input. The individual lists are not
     * materialized as results.
     *
     * @param lists tasks returned by {@link #exchange}, {@link #ranges}, {@link Task#gather} or this method
     * @throws IllegalArgumentException if a task has any other origin, a key or options
     */
    public static <T> Task<List<T>> concat(List<Task<List<T>>> lists) {
        List<Task<?>> inputs = new ArrayList<>();
        for (Task<List<T>> list : lists) {
            if (list.kind() != Task.Kind.GATHER
                    || list.choice().isPresent()
                    || list.key().isPresent()
                    || !list.options().equals(TaskOptions.DEFAULT)) {
                throw new IllegalArgumentException(
                        list + " cannot be concatenated; pass lists returned by an exchange or by"
                                + " Task.gather, without keys and options");
            }
            inputs.addAll(list.inputs() instanceof ExchangeInputs read ? read.compact() : list.inputs());
        }
        boolean readsExchange = lists.stream().anyMatch(list -> list.inputs() instanceof ExchangeInputs);
        return gathering(readsExchange ? new ExchangeInputs(inputs, Task::selecting) : List.copyOf(inputs));
    }

    /**
     * Chooses the consumers of partitioned results at run time, similarly to {@link Task#flatMap}. The operation
     * receives the first part of each result, which typically contains statistics, and a task for each complete result.
     *
     * <p>The tasks that the operation returns can read the complete results, so the other parts are not transferred
     * until their consumers are known. The returned tasks are limited to 64 MiB after compression.
     *
     * @param next a function that receives both lists in the order of the producers, and returns the task to continue
     *     with
     * @param producers the producing tasks, each of which must return at least one part
     */
    public static <T, R> Task<R> flatMap(
            Operation2<List<T>, List<Task<Parts<T>>>, Task<R>> next, List<Task<Parts<T>>> producers) {
        return Task.of(
                Task.Kind.GROW,
                Optional.of(next),
                new FirstParts(producers.stream()
                        .map(producer -> Task.part(producer, 0))
                        .toList()));
    }

    private static <T> Task<List<T>> gathering(List<Task<?>> inputs) {
        return Task.of(Task.Kind.GATHER, Optional.empty(), inputs);
    }

    /** Returns all parts in order as an unmodifiable list. */
    public List<T> toList() {
        return values;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Parts<?> parts && values.equals(parts.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return "Parts" + values;
    }
}
