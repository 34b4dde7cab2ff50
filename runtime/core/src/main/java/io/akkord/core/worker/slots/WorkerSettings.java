package io.akkord.core.worker.slots;

import io.akkord.core.load.GraphOrdering;
import java.util.Map;

/**
 * Limits of a worker's dataflow.
 *
 * @param slots tasks that run at the same time
 * @param stepThreads declared steps that run at the same time outside of the slots; with 0 they need slots
 * @param resources named counters that tasks may occupy
 * @param unrecordedLimit completions that may wait for the journal before nothing new is started
 * @param unrecordedBytes as above, in bytes of inline results
 * @param graphOrdering which graph's tasks run first
 */
public record WorkerSettings(
        int slots,
        int stepThreads,
        Map<String, Integer> resources,
        int unrecordedLimit,
        long unrecordedBytes,
        GraphOrdering graphOrdering) {

    /** With a fair share for each graph, and without threads for steps. */
    public WorkerSettings(int slots, Map<String, Integer> resources, int unrecordedLimit, long unrecordedBytes) {
        this(slots, 0, resources, unrecordedLimit, unrecordedBytes, GraphOrdering.FAIR_SHARE);
    }
}
