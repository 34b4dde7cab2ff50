package io.akkord.bag.internal.plan;

import io.akkord.api.Blob;
import io.akkord.api.Operation1;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import io.akkord.bag.internal.exchange.Bounds;
import io.akkord.bag.internal.exchange.Combiner;
import io.akkord.bag.internal.exchange.Combining;
import io.akkord.bag.internal.exchange.KeyGrouping;
import io.akkord.bag.internal.exchange.RangeSort;
import io.akkord.bag.internal.flow.Direction;
import io.akkord.bag.internal.flow.Ending;
import io.akkord.bag.value.CoGroup;
import io.akkord.bag.value.Pair;
import java.util.Collection;
import java.util.List;

/** Ends a stage with parts, and begins the next with them. */
public final class Exchanges {
    /** The most readers, unless the user repartitions. The order of results and the content of named graphs depend on it. */
    private static final int MOST_PARTITIONS = 256;

    private Exchanges() {}

    public static <T, K, A> OpenStage<Pair<K, A>> combine(
            OpenStage<T> input, Operation1<? super T, ? extends K> key, Combiner<T, ?, A> combiner) {
        int width = widthFor(input.size());
        return exchange(input, new Combining.Send<>(Portable.of(key), combiner, width), width)
                .then(new Combining.Receive<>(combiner));
    }

    public static <T, K> OpenStage<Pair<K, Collection<T>>> group(
            OpenStage<T> input, Operation1<? super T, ? extends K> key) {
        int width = widthFor(input.size());
        return exchange(input, new KeyGrouping.Send<>(Portable.of(key), false, width), width)
                .then(new KeyGrouping.Receive<>());
    }

    public static <K, A, B> OpenStage<CoGroup<K, A, B>> cogroup(
            OpenStage<A> left,
            OpenStage<B> right,
            Operation1<? super A, ? extends K> leftKey,
            Operation1<? super B, ? extends K> rightKey) {
        int width = widthFor(Math.max(left.size(), right.size()));
        List<Task<Parts<Blob>>> producers = OpenStage.concat(
                left.end(new KeyGrouping.Send<>(Portable.of(leftKey), true, width)),
                right.end(new KeyGrouping.Send<>(Portable.of(rightKey), true, width)));
        return readers(left.planner(), left.planner().kept(producers), width)
                .then(new KeyGrouping.ReceiveBoth<>(left.size()));
    }

    public static <T> OpenStage<T> spread(OpenStage<T> input, int width) {
        return exchange(input, new KeyGrouping.Spread<>(width), width).then(new KeyGrouping.ReceiveSpread<>());
    }

    public static <T> OpenStage<T> sort(OpenStage<T> input, Operation1<? super T, ?> key, Direction direction) {
        BagPlanner planner = input.planner();
        int width = widthFor(input.size());
        List<Task<Parts<Object>>> sorted =
                planner.kept(input.end(first -> new RangeSort.Sort<>(Portable.of(key), direction, first), List.of()));
        OpenStage<Blob> runs = planner.inputs(BagPlanner.chunks(parts(sorted, RangeSort.RUN), 1));
        if (width > 1) {
            OpenStage<List<Bounds.Sample>> samples = planner.inputs(List.of(parts(sorted, RangeSort.SAMPLES)));
            Task<Bounds> bounds =
                    samples.end(new Bounds.Choose(direction, width)).getFirst();
            runs = readers(planner, runs.end(first -> new RangeSort.Send(width), List.of(bounds)), width);
        }
        return runs.then(new RangeSort.Receive<>(direction));
    }

    private static int widthFor(int producers) {
        return Math.min(producers, MOST_PARTITIONS);
    }

    private static <T> OpenStage<Blob> exchange(OpenStage<T> input, Ending<T, Parts<Blob>> send, int width) {
        return readers(input.planner(), input.planner().kept(input.end(send)), width);
    }

    private static OpenStage<Blob> readers(BagPlanner planner, List<Task<Parts<Blob>>> producers, int width) {
        return planner.gathered(Parts.ranges(producers, 0, width));
    }

    @SuppressWarnings("unchecked") // the producer says what each of its parts is
    private static <W, P> List<Task<P>> parts(List<Task<Parts<W>>> producers, int index) {
        return producers.stream()
                .map(producer -> (Task<P>) Task.part(producer, index))
                .toList();
    }
}
