package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.stage.Slice;
import io.akkord.table.internal.stage.StageSizes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives the tasks of a join about equal numbers of rows when some buckets are much larger than the others. The larger side of such a
 * bucket is split by its writers, and each of these tasks reads the whole bucket of the other side. Small buckets share a task.
 */
record Skew(StageSizes left, StageSizes right, Join join) {
    private static final double SKEWED = 1.5;

    /** Buckets that differ by chance still count as equal. */
    private static final double SLACK = 1.1;

    /** A split bucket has an edge from each writer, and all of them must fit into what one task may add to its graph. */
    static final int MOST_EDGES = 50_000;

    /** The slices that the tasks read of each side. */
    record Tasks(List<Slice> left, List<Slice> right) {}

    /** Whether the largest bucket is much larger than the median, and larger than the share of one of so many tasks. */
    static boolean exists(List<StageSizes> sides, int tasks) {
        long[] rows = sortedRows(sides);
        long largest = rows[rows.length - 1];
        return (double) largest > SKEWED * (double) median(rows)
                && largest > Arrays.stream(rows).sum() / tasks;
    }

    private static long[] sortedRows(List<StageSizes> sides) {
        return IntStream.range(0, sides.getFirst().buckets().size())
                .mapToLong(bucket ->
                        sides.stream().mapToLong(side -> side.rowsIn(bucket)).sum())
                .sorted()
                .toArray();
    }

    private static long median(long[] sorted) {
        return Math.max(1, sorted[(sorted.length - 1) / 2]);
    }

    /** Whether this kind of join allows each bucket to be split that has more than twice the rows of the median. */
    boolean canBeSplit() {
        long median = median(sortedRows(List.of(left, right)));
        return buckets().allMatch(bucket -> rowsIn(bucket) <= 2 * median || canSplit(bucket));
    }

    Tasks balanced(int wantedTasks) {
        long capacity = capacity(wantedTasks);
        List<Integer> hot = buckets()
                .filter(bucket -> rowsIn(bucket) > capacity && canSplit(bucket))
                .boxed()
                .sorted(Comparator.comparingLong(bucket -> -rowsIn(bucket)))
                .limit(MOST_EDGES / Math.max(left.writers(), right.writers()))
                .toList();
        Tasks tasks = new Tasks(new ArrayList<>(), new ArrayList<>());
        hot.forEach(bucket -> split(bucket, capacity, tasks));
        int[] others = buckets().filter(bucket -> !hot.contains(bucket)).toArray();
        int first = 0;
        for (StageSizes.Run shared : StageSizes.merged(
                IntStream.range(0, others.length)
                        .mapToObj(i -> new StageSizes.Run(i + 1, rowsIn(others[i])))
                        .toList(),
                capacity)) {
            tasks.left.add(Slice.of(0, left.writers(), Arrays.stream(others, first, shared.endWriter())));
            tasks.right.add(Slice.of(0, right.writers(), Arrays.stream(others, first, shared.endWriter())));
            first = shared.endWriter();
        }
        return new Tasks(List.copyOf(tasks.left), List.copyOf(tasks.right));
    }

    /** The rows of one task: a multiple of the median bucket that also holds what one writer has of the largest bucket. */
    private long capacity(int wantedTasks) {
        int largest =
                buckets().boxed().max(Comparator.comparingLong(this::rowsIn)).orElseThrow();
        long indivisible = smallerSideOf(largest)
                + runsOf(largest).stream().mapToLong(StageSizes.Run::rows).max().orElseThrow();
        long share = (left.rows() + right.rows()) / wantedTasks;
        double bucket = SLACK * (double) median(sortedRows(List.of(left, right)));
        return (long) (bucket * Math.ceil((double) Math.max(share, Math.min(indivisible, 4 * share)) / bucket));
    }

    private void split(int bucket, long capacity, Tasks tasks) {
        boolean isLeft = isLeftLarger(bucket);
        Slice whole = Slice.of(0, (isLeft ? right : left).writers(), IntStream.of(bucket));
        int first = 0;
        for (StageSizes.Run run :
                StageSizes.merged(runsOf(bucket), Math.max(capacity / 2, capacity - smallerSideOf(bucket)))) {
            Slice share = Slice.of(first, run.endWriter(), IntStream.of(bucket));
            tasks.left.add(isLeft ? share : whole);
            tasks.right.add(isLeft ? whole : share);
            first = run.endWriter();
        }
    }

    private boolean canSplit(int bucket) {
        return isLeftLarger(bucket) ? join.mayBroadcastRight() : join.mayBroadcastLeft();
    }

    private boolean isLeftLarger(int bucket) {
        return left.rowsIn(bucket) >= right.rowsIn(bucket);
    }

    private List<StageSizes.Run> runsOf(int bucket) {
        return (isLeftLarger(bucket) ? left : right).buckets().get(bucket);
    }

    private long smallerSideOf(int bucket) {
        return Math.min(left.rowsIn(bucket), right.rowsIn(bucket));
    }

    private long rowsIn(int bucket) {
        return left.rowsIn(bucket) + right.rowsIn(bucket);
    }

    private IntStream buckets() {
        return IntStream.range(0, left.buckets().size());
    }
}
