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
 * A result in parts, of which a reader may take one by {@link Task#part}. Each part is encoded by itself, so it travels and is
 * decoded without the others. All together have at most 1 TiB.
 *
 * <p>A task whose result was lost runs again while some readers have had their parts already: it must divide the same way each time,
 * as a {@link Partitioner} does, or be {@link Task#impure()}.
 *
 * @param <T> type of a part
 */
public final class Parts<T> {

    /** For runtimes: a bit beside the index of a part, which says that no other may follow it. */
    public static final int LAST = 1 << 30;

    /**
     * A narrower exchange has an edge for each pair, so that its readers need not wait for the journal. The number decides the content of named
     * graphs, and must not change.
     */
    private static final int LEAST_SAVED_EDGES = 256;

    private final List<T> values;

    private Parts(List<T> values) {
        this.values = values;
    }

    /** These values as parts, numbered from 0. */
    public static <T> Parts<T> of(List<? extends T> values) {
        return new Parts<>(Collections.unmodifiableList(new ArrayList<>(values)));
    }

    /** Rows by their keys, in the order that they had: a part for each partition. Rows are numbered from 0. */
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
     * An exchange: for each index, the list of that part of all producers, in their order.
     *
     * @param count how many parts each producer gives; if one gives more or fewer, the last list fails
     * @throws IllegalArgumentException if the count is below 1
     */
    public static <T> List<Task<List<T>>> exchange(List<Task<Parts<T>>> producers, int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of parts is " + count + "; give at least 1");
        }
        return readers(producers, count, index -> index == count - 1 ? index | LAST : index);
    }

    /**
     * As {@link #exchange}, for {@code count} parts from {@code first} on. The producers may give other parts too.
     *
     * @throws IllegalArgumentException if a number is negative
     */
    public static <T> List<Task<List<T>>> ranges(List<Task<Parts<T>>> producers, int first, int count) {
        if (first < 0 || count < 0 || count > LAST - first) {
            throw new IllegalArgumentException(
                    count + " parts from index " + first + " are asked for; give indexes from 0 on, below " + LAST);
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
     * One list with the elements of all these lists, for a task that reads several exchanges. The given lists do not become results themselves.
     *
     * @param lists as {@link #exchange}, {@link #ranges}, {@link Task#gather} or this method returned them
     * @throws IllegalArgumentException if one of them is another task, or has a key or options
     */
    public static <T> Task<List<T>> concat(List<Task<List<T>>> lists) {
        List<Task<?>> inputs = new ArrayList<>();
        for (Task<List<T>> list : lists) {
            if (list.kind() != Task.Kind.GATHER
                    || list.choice().isPresent()
                    || list.former().isPresent()
                    || list.key().isPresent()
                    || !list.options().equals(TaskOptions.DEFAULT)) {
                throw new IllegalArgumentException(
                        list
                                + " cannot be concatenated; give lists of an exchange or of Task.gather, without keys and options");
            }
            inputs.addAll(list.inputs() instanceof ExchangeInputs read ? read.compact() : list.inputs());
        }
        boolean readsExchange = lists.stream().anyMatch(list -> list.inputs() instanceof ExchangeInputs);
        return gathering(readsExchange ? new ExchangeInputs(inputs, Task::selecting) : List.copyOf(inputs));
    }

    /**
     * Like {@link Task#flatMap}, but the operation is given only the first part of each result, such as its statistics. Its second
     * argument holds a task for each whole result. The tasks that it returns may read those, so the other parts stay where they are
     * until their readers are known. The limit of 256 KiB applies to the returned tasks after compression.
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

    /** All parts in their order; the list cannot be changed. */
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
