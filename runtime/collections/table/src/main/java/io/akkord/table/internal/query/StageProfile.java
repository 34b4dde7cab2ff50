package io.akkord.table.internal.query;

import io.akkord.table.internal.stage.Stage;
import io.akkord.table.internal.stage.TaskMetrics;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** What the tasks of a stage have really done. */
public record StageProfile(Spread rowsRead, long rowsWritten, long bytesWritten, Spread nanos) {

    /** A quantity over the tasks of a stage. */
    public record Spread(long total, long median, long largest) {
        static Spread of(List<TaskMetrics> tasks, ToLongFunction<TaskMetrics> quantity) {
            long[] sorted = tasks.stream().mapToLong(quantity).sorted().toArray();
            return new Spread(Arrays.stream(sorted).sum(), sorted[sorted.length / 2], sorted[sorted.length - 1]);
        }

        String text(long divisor, String unit) {
            return String.format(
                    Locale.ROOT,
                    "%,d %s (median task %,d, largest task %,d)",
                    total / divisor,
                    unit,
                    median / divisor,
                    largest / divisor);
        }
    }

    static StageProfile of(List<TaskMetrics> tasks) {
        return new StageProfile(
                Spread.of(tasks, TaskMetrics::rowsRead),
                Spread.of(tasks, TaskMetrics::rowsWritten).total(),
                Spread.of(tasks, TaskMetrics::bytes).total(),
                Spread.of(tasks, TaskMetrics::nanos));
    }

    String text() {
        return "input: " + rowsRead.text(1, "rows") + "\noutput: " + Stage.count(rowsWritten, "row") + " in "
                + Stage.count(bytesWritten, "byte") + "\ntime: " + nanos.text(TimeUnit.MILLISECONDS.toNanos(1), "ms")
                + "\n";
    }
}
