package io.akkord.actors.statistics;

/**
 * The metrics of a worker at one moment.
 *
 * @param tasks that it was given and that have not ended
 * @param stuck bodies that ignore their interrupt
 * @param memoryBytes of results in memory
 * @param diskBytes of results that were spilled and are still needed
 * @param scratchBytes that operations have spilled while they ran, since the worker began
 */
public record WorkerMetrics(int busySlots, int tasks, int stuck, long memoryBytes, long diskBytes, long scratchBytes) {

    /** Of a node that has no worker, or not yet. */
    public static final WorkerMetrics NONE = new WorkerMetrics(0, 0, 0, 0, 0, 0);
}
