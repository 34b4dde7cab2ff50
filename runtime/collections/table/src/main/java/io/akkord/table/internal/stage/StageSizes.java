package io.akkord.table.internal.stage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The measured output of a stage. It is recorded, so it grows with the number of buckets but not with that of writers.
 *
 * @param buckets the rows of each bucket; a large one is divided into runs of neighbouring writers
 */
public record StageSizes(long bytes, long rowsOfLargestWriter, List<List<Run>> buckets) {

    /** The rows that a bucket has from the writers after the previous run and before {@code endWriter}. */
    public record Run(int endWriter, long rows) {}

    private static final double LARGE_BUCKET = 1.2;

    public static StageSizes of(List<TaskMetrics> tasks) {
        int count = tasks.getFirst().rows().size();
        long mean = tasks.stream().mapToLong(TaskMetrics::rowsWritten).sum() / count;
        List<List<Run>> buckets = new ArrayList<>();
        for (int bucket = 0; bucket < count; bucket++) {
            List<Run> each = new ArrayList<>();
            for (TaskMetrics task : tasks) {
                each.add(new Run(each.size() + 1, task.rows().get(bucket)));
            }
            buckets.add(merged(each, (double) rowsOf(each) > LARGE_BUCKET * (double) mean ? mean / 4 : Long.MAX_VALUE));
        }
        return new StageSizes(
                tasks.stream().mapToLong(TaskMetrics::bytes).sum(),
                tasks.stream().mapToLong(TaskMetrics::rowsWritten).max().orElseThrow(),
                List.copyOf(buckets));
    }

    /** Merges neighbouring runs as long as they have at most so many rows together. */
    public static List<Run> merged(List<Run> runs, long mostRows) {
        Deque<Run> merged = new ArrayDeque<>();
        for (Run run : runs) {
            Run last = merged.peekLast();
            boolean fits =
                    last != null && (last.rows() == 0 || run.rows() == 0 || last.rows() + run.rows() <= mostRows);
            merged.add(fits ? new Run(run.endWriter(), merged.removeLast().rows() + run.rows()) : run);
        }
        return List.copyOf(merged);
    }

    public long rows() {
        return buckets.stream().mapToLong(StageSizes::rowsOf).sum();
    }

    public long rowsIn(int bucket) {
        return rowsOf(buckets.get(bucket));
    }

    public long rowsOfLargestBucket() {
        return buckets.stream().mapToLong(StageSizes::rowsOf).max().orElseThrow();
    }

    public int writers() {
        List<Run> runs = buckets.getFirst();
        return runs.getLast().endWriter();
    }

    private static long rowsOf(List<Run> runs) {
        return runs.stream().mapToLong(Run::rows).sum();
    }
}
