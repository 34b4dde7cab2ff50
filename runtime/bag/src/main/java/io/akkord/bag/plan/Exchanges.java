package io.akkord.bag.plan;

import io.akkord.api.Blob;
import io.akkord.api.Operation1;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import io.akkord.bag.exchange.Aggregate;
import io.akkord.bag.exchange.Bounds;
import io.akkord.bag.exchange.Combining;
import io.akkord.bag.exchange.Grouping;
import io.akkord.bag.exchange.Sorting;
import io.akkord.bag.flow.Direction;
import io.akkord.bag.flow.Ending;
import io.akkord.bag.value.CoGroup;
import io.akkord.bag.value.Pair;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Ends a stage with parts, and begins the next with them. */
public final class Exchanges {
    /** An exchange has an edge for each producer and reader, so it has no more readers than this unless the user says so. */
    private static final int MOST_PARTITIONS = 256;

    private Exchanges() {}

    public static <T, K, A> Layout<Pair<K, A>> combine(
            Layout<T> input, Operation1<? super T, ? extends K> key, Aggregate<T, A> aggregate) {
        int width = widthFor(input.size());
        return exchange(input, new Combining.Send<>(Portable.of(key), aggregate, width), width)
                .then(new Combining.Receive<>(aggregate));
    }

    public static <T, K> Layout<Pair<K, Collection<T>>> group(Layout<T> input, Operation1<? super T, ? extends K> key) {
        int width = widthFor(input.size());
        return exchange(input, new Grouping.Send<>(Portable.of(key), false, width), width)
                .then(new Grouping.Receive<>());
    }

    public static <K, A, B> Layout<CoGroup<K, A, B>> cogroup(
            Layout<A> left,
            Layout<B> right,
            Operation1<? super A, ? extends K> leftKey,
            Operation1<? super B, ? extends K> rightKey) {
        int width = widthFor(Math.max(left.size(), right.size()));
        List<Task<Parts<Blob>>> producers = Layout.concat(
                left.end(new Grouping.Send<>(Portable.of(leftKey), true, width)),
                right.end(new Grouping.Send<>(Portable.of(rightKey), true, width)));
        return readers(left.planner(), left.planner().kept(producers), width)
                .then(new Grouping.ReceiveBoth<>(left.size()));
    }

    public static <T> Layout<T> spread(Layout<T> input, int width) {
        return exchange(input, new Grouping.Spread<>(width), width).then(new Grouping.ReceiveSpread<>());
    }

    public static <T> Layout<T> sort(Layout<T> input, Operation1<? super T, ?> key, Direction direction) {
        Planner planner = input.planner();
        int width = widthFor(input.size());
        List<Task<Parts<Object>>> sorted =
                planner.kept(input.end(first -> new Sorting.Sort<>(Portable.of(key), direction, first), List.of()));
        Layout<Blob> runs = planner.inputs(Planner.chunks(parts(sorted, Sorting.RUN), 1));
        if (width > 1) {
            Layout<List<Bounds.Sample>> samples = planner.inputs(List.of(parts(sorted, Sorting.SAMPLES)));
            Task<Bounds> bounds =
                    samples.end(new Bounds.Choose(direction, width)).get(0);
            runs = readers(planner, runs.end(first -> new Sorting.Send(width), List.of(bounds)), width);
        }
        return runs.then(new Sorting.Receive<>(direction));
    }

    private static int widthFor(int producers) {
        return Math.min(producers, MOST_PARTITIONS);
    }

    private static <T> Layout<Blob> exchange(Layout<T> input, Ending<T, Parts<Blob>> send, int width) {
        return readers(input.planner(), input.planner().kept(input.end(send)), width);
    }

    private static Layout<Blob> readers(Planner planner, List<Task<Parts<Blob>>> producers, int width) {
        return planner.inputs(IntStream.range(0, width)
                .<List<Task<Blob>>>mapToObj(index -> parts(producers, index))
                .toList());
    }

    @SuppressWarnings("unchecked") // the producer says what each of its parts is
    private static <W, P> List<Task<P>> parts(List<Task<Parts<W>>> producers, int index) {
        return producers.stream()
                .map(producer -> (Task<P>) Task.part(producer, index))
                .toList();
    }
}
