package io.akkord.simulation.sharing;

import io.akkord.api.TaskOptions;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.scenario.WorkerSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a task needs of a worker besides a slot. */
record Need(Optional<String> label, Map<String, Integer> resources) {

    static Need of(TaskOptions options) {
        return new Need(options.role(), options.resources());
    }

    /** Whether such a task could begin on a worker beside the running ones. */
    boolean fits(WorkerSpec worker, List<TaskRow> running) {
        return free(TaskOptions.SLOTS, worker, running) > 0
                && label.map(worker.labels()::contains).orElse(true)
                && resources.entrySet().stream()
                        .allMatch(wanted -> wanted.getValue() <= free(wanted.getKey(), worker, running));
    }

    boolean isLarge() {
        return resources.values().stream().anyMatch(amount -> amount > 1);
    }

    private static int free(String resource, WorkerSpec worker, List<TaskRow> running) {
        if (resource.equals(TaskOptions.SLOTS)) {
            return worker.slots()
                    - running.stream().mapToInt(row -> row.options().slots()).sum();
        }
        return worker.resources().getOrDefault(resource, 0)
                - running.stream()
                        .mapToInt(row -> row.options().resources().getOrDefault(resource, 0))
                        .sum();
    }
}
