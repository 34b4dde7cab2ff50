package io.akkord.core.load;

import io.akkord.api.TaskOptions;
import io.akkord.core.liveness.WorkerInfo;
import java.util.Map;
import java.util.TreeMap;

/** What a task occupies while it runs: slots or a thread for declared steps, and named resources. */
public record Footprint(boolean step, Map<String, Integer> resources) {
    public static final Footprint SLOT = new Footprint(false, Map.of());
    public static final Footprint STEP = new Footprint(true, Map.of());

    public static Footprint of(boolean isStep, TaskOptions options) {
        if (options.resources().isEmpty()) {
            return isStep ? STEP : SLOT;
        }
        return new Footprint(isStep && options.slots() == 1, options.resources());
    }

    /** Returns the slots or step threads that the task takes on a worker. An inline worker runs a task of any size. */
    public int threadsOn(WorkerInfo worker) {
        int threads = Math.max(1, slots());
        return threads > worker.slots() && worker.resources().containsKey(WorkerInfo.UNRESTRICTED)
                ? worker.slots()
                : threads;
    }

    /** Returns the number of slots that the task occupies. */
    public int slots() {
        return step ? 0 : resources.getOrDefault(TaskOptions.SLOTS, 1);
    }

    /** Returns the resources without the entry that stands for several slots. */
    public Map<String, Integer> namedResources() {
        if (!resources.containsKey(TaskOptions.SLOTS)) {
            return resources;
        }
        Map<String, Integer> named = new TreeMap<>(resources);
        named.remove(TaskOptions.SLOTS);
        return named;
    }
}
