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
        meters.gauge("akkord.worker.busy.slots", "Slots that run a task.", () -> now.get()
                .busySlots());
        meters.gauge("akkord.worker.tasks", "Tasks that are here and have not ended.", () -> now.get()
                .tasks());
        meters.gauge("akkord.worker.stuck.tasks", "Tasks that ignore their interrupt.", () -> now.get()
                .stuck());
        meters.gauge("akkord.worker.memory.bytes", "Results in memory.", () -> now.get()
                .memoryBytes());
        meters.gauge(
                "akkord.worker.memory.limit.bytes", "Results in memory above which they spill.", settings::memoryLimit);
        meters.gauge("akkord.worker.spill.bytes", "Results that lie spilled on disk.", () -> now.get()
                .diskBytes());
        meters.counter(
                "akkord.worker.failed.tries",
                "Tries of tasks that have failed, whether or not they were retried.",
                () -> (double)
                        vitals.host().map(host -> host.monitor().failedTries()).orElse(0L));
        meters.counter("akkord.worker.scratch.bytes", "What operations have spilled while they ran.", () ->
                (double) now.get().scratchBytes());
    }
}
