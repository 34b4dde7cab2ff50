package io.akkord.cluster.http.metrics;

import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.statistics.WorkerMetrics;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.cluster.monitor.NodeStatus;
import java.util.function.Supplier;

/** What a worker runs and holds. */
final class WorkerMeters {
    private WorkerMeters() {}

    static void add(Meters meters, NodeSettings.Worker settings, NodeStatus vitals) {
        Supplier<WorkerMetrics> now =
                () -> vitals.host().map(WorkerHost::figures).orElse(WorkerMetrics.NONE);
        meters.gauge("akkord.worker.slots", "Tasks that can run at the same time.", settings::slots);
        meters.gauge(
                "akkord.worker.busy.slots",
                "Slots that run a task.",
                () -> now.get().busySlots());
        meters.gauge(
                "akkord.worker.tasks",
                "Unfinished tasks that were dispatched to this worker.",
                () -> now.get().tasks());
        meters.gauge(
                "akkord.worker.stuck.tasks",
                "Tasks that ignore their interrupt.",
                () -> now.get().stuck());
        meters.gauge(
                "akkord.worker.memory.bytes",
                "Results in memory.",
                () -> now.get().memoryBytes());
        meters.gauge(
                "akkord.worker.memory.limit.bytes",
                "Memory limit above which results spill to disk.",
                settings::memoryLimit);
        meters.gauge(
                "akkord.worker.spill.bytes",
                "Size of the results that are spilled to disk.",
                () -> now.get().diskBytes());
        meters.counter("akkord.worker.failed.tries", "Failed task attempts, whether or not they were retried.", () ->
                (double) vitals.host().map(host -> host.monitor().failedTries()).orElse(0L));
        meters.counter("akkord.worker.scratch.bytes", "Bytes that running operations have spilled to disk.", () ->
                (double) now.get().scratchBytes());
    }
}
