package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Slice;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Each task of a broadcast join builds its own hash table, because DuckDB shares none between statements. So a task
 * probes it with several adjacent partitions, as long as the columns that it needs of them fit one task and
 * no slot of a worker is left idle.
 */
final class ProbeSide {
    /** Rows may be expensive however narrow they are, so the loss of parallelism is bounded. */
    private static final int MOST_PARTITIONS = 4;

    private static final int FEWEST_TASKS = 2;

    private ProbeSide() {}

    /** @param joinedRows how many rows the join is expected to give */
    static Fragment coalesced(Stages stages, Fragment probe, double joinedRows) {
        if (!stages.isAdaptive() || !isPlainScan(probe)) {
            return probe;
        }
        // This is infinite if the rows depend on how they are partitioned, or are expensive to read.
        double bytes = Math.max(probe.rereadBytes(), probe.bytes() * Math.max(1, joinedRows / probe.rows()));
        int fewest = Math.max(Math.max(FEWEST_TASKS, stages.slots()), 1 + (probe.partitions() - 1) / MOST_PARTITIONS);
        return IntStream.range(fewest, probe.partitions())
                .filter(tasks -> stages.fitsOneTask(bytes / tasks))
                .mapToObj(tasks -> probe.withInputs(input -> input.inSlices(slices(probe.partitions(), tasks)))
                        .spread(Partitioning.over(tasks)))
                .findFirst()
                .orElse(probe);
    }

    private static boolean isPlainScan(Fragment probe) {
        // Rows that depend on the number of their task must stay there.
        if (probe.inputs().size() != 1
                || probe.from().contains("getvariable('partition')")
                || !probe.spread().keys().isEmpty()) {
            return false;
        }
        Input input = probe.inputs().getFirst();
        return input.share() == Input.Share.PARTITION
                && input.slices().isEmpty()
                && input.readers() == probe.partitions()
                && (!input.origin().isStage() || probe.isCertain());
    }

    private static List<Slice> slices(long partitions, int tasks) {
        return IntStream.range(0, tasks)
                .mapToObj(task -> Slice.of(
                        (int) (partitions * task / tasks), (int) (partitions * (task + 1) / tasks), IntStream.of(0)))
                .toList();
    }
}
