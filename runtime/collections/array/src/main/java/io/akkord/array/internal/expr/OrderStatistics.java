package io.akkord.array.internal.expr;

import io.akkord.api.Operation2;
import io.akkord.api.Task;
import io.akkord.array.Block;
import io.akkord.array.Chunks;
import io.akkord.array.DType;
import io.akkord.array.Shapes;
import io.akkord.array.internal.kernel.Brackets;
import io.akkord.array.internal.kernel.Contraction;
import io.akkord.array.internal.kernel.Counting;
import io.akkord.array.internal.kernel.Quantiles;
import io.akkord.array.internal.kernel.Sorting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** What needs elements in order, or counts them. */
public final class OrderStatistics {

    private static final int FAN_IN = 16;

    private OrderStatistics() {}

    private static Node whole(Node input, int axis) {
        return Rechunking.rechunk(
                input, input.chunks().with(axis, Math.toIntExact(input.chunks().length(axis))));
    }

    /** Upwards along an axis, which becomes one chunk. */
    public static Node sort(Node input, int axis) {
        Expressions.requireOrder(input, "sort");
        Node whole = whole(input, axis);
        return new Node(
                "sort",
                input.dtype(),
                whole.chunks(),
                List.of(whole),
                (chunk, lowering) -> Calls.call(Sorting::sort, axis, lowering.task(whole, chunk)));
    }

    /** The greatest or least k along an axis, by a tree. */
    public static Node top(Node input, int k, int axis, boolean greatest) {
        Expressions.requireOrder(input, "topk");
        boolean[] axes = new boolean[input.chunks().rank()];
        axes[axis] = true;
        Chunks chunks =
                input.chunks().with(axis, (int) Math.min(k, input.chunks().length(axis)));
        Sorting.Top top = new Sorting.Top(k, axis, greatest);
        return new Node("top", input.dtype(), chunks, List.of(input), (chunk, lowering) -> {
            List<Task<Block>> parts = new ArrayList<>();
            for (int source : Reducing.sources(input.chunks(), chunks.place(chunk), axes)) {
                parts.add(Calls.call(Sorting::top, top, lowering.task(input, source)));
            }
            return tree(parts, Sorting::topOf, top);
        });
    }

    private static <S> Task<Block> tree(List<Task<Block>> all, Operation2<S, List<Block>, Block> merge, S spec) {
        List<Task<Block>> level = all;
        while (level.size() > 1) {
            List<Task<Block>> next = new ArrayList<>();
            for (int i = 0; i < level.size(); i += FAN_IN) {
                List<Task<Block>> group = level.subList(i, Math.min(i + FAN_IN, level.size()));
                next.add(group.size() == 1 ? group.getFirst() : Calls.callAll(merge, spec, group));
            }
            level = next;
        }
        return level.getFirst();
    }

    /** Percentiles along an axis, which becomes one chunk. */
    public static Node percentiles(Node input, double[] percents, int axis) {
        Expressions.requireOrder(input, "percentile");
        Node whole = whole(input, axis);
        int[][] lengths = new int[input.chunks().rank()][];
        lengths[0] = new int[] {percents.length};
        for (int to = 1, from = 0; to < lengths.length; to++, from++) {
            from += from == axis ? 1 : 0;
            lengths[to] = whole.chunks().lengths(from);
        }
        Sorting.Percentiles spec = new Sorting.Percentiles(percents.clone(), axis);
        // One chunk along the axis that goes and along the one that comes: the chunks keep their numbers.
        return new Node(
                "percentile",
                input.dtype().floating(),
                Chunks.of(lengths),
                List.of(whole),
                (chunk, lowering) -> Calls.call(Sorting::percentiles, spec, lowering.task(whole, chunk)));
    }

    /** Percentiles of all elements, by summaries, which are exact for few elements. */
    public static Node approximatePercentiles(Node input, double[] percents) {
        double[] own = percents.clone();
        return ofAll(input, own, blocks -> Calls.call(Quantiles::percentiles, own, summary(blocks)));
    }

    /** Exact percentiles of all elements, in two passes. */
    public static Node exactPercentiles(Node input, double[] percents) {
        long count = Shapes.size(input.chunks().shape());
        // Each chunk's summary and each level of the tree is thinned once.
        long levels = 1
                + IntStream.iterate(input.chunks().count(), n -> n > 1, n -> Math.ceilDiv(n, FAN_IN))
                        .count();
        Brackets.Wanted wanted =
                new Brackets.Wanted(percents.clone(), count, levels * Math.ceilDiv(count, Quantiles.MOST) + 2);
        return ofAll(input, percents, blocks -> {
            Task<Brackets> brackets = Calls.call(Brackets::of, wanted, summary(blocks));
            List<Task<Brackets.Tally>> level = blocks.stream()
                    .map(block -> Task.combine(Brackets::tally, brackets, block))
                    .toList();
            while (level.size() > 1) {
                level = level.stream()
                        .gather(Gatherers.windowFixed(FAN_IN))
                        .map(group -> Task.gather(group).map(Brackets::add))
                        .toList();
            }
            return Task.combine(Brackets::percentiles, brackets, level.getFirst());
        });
    }

    private static Node ofAll(Node input, double[] percents, Function<List<Task<Block>>, Task<Block>> result) {
        Expressions.requireOrder(input, "percentile");
        Chunks chunks = Chunks.of(new int[] {percents.length});
        return new Node(
                "percentile", DType.DOUBLE, chunks, List.of(input), (_, lowering) -> result.apply(lowering.all(input)));
    }

    private static Task<Block> summary(List<Task<Block>> blocks) {
        return tree(
                blocks.stream().map(block -> block.map(Quantiles::summary)).toList(), Quantiles::merge, Quantiles.MOST);
    }

    /** Elements between neighbouring edges. */
    public static Node histogram(Node input, double[] edges) {
        Expressions.requireOrder(input, "histogram");
        double[] own = edges.clone();
        return new Node(
                "histogram", DType.LONG, Chunks.of(new int[] {own.length - 1}), List.of(input), (chunk, lowering) -> {
                    List<Task<Block>> parts = new ArrayList<>();
                    lowering.all(input).forEach(task -> parts.add(Calls.call(Counting::histogram, own, task)));
                    return tree(parts, Contraction::add, DType.LONG);
                });
    }

    /** How often each number stands in the array. */
    public static Node bins(Node input, int length) {
        return new Node("bincount", DType.LONG, Chunks.of(new int[] {length}), List.of(input), (chunk, lowering) -> {
            List<Task<Block>> parts = new ArrayList<>();
            lowering.all(input).forEach(task -> parts.add(Calls.call(Counting::bins, length, task)));
            return tree(parts, Contraction::add, DType.LONG);
        });
    }
}
