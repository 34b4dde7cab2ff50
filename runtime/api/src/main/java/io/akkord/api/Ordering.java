package io.akkord.api;

/**
 * Determines which ready task runs first, both on the coordinator and on each worker. Except with {@link #PRIORITY}, a
 * task's own priority strictly takes precedence over the ordering.
 *
 * <p>Expected run times come from {@link TaskOptions#withExpectedRun}, or else from earlier runs of the operation.
 * Journals store the ordinal of a constant, so the order of the constants is fixed.
 */
public enum Ordering {
    /**
     * Prefers the task with the longest expected path to the end of the graph (its b-level). This ordering is the
     * default.
     */
    CRITICAL_PATH,
    /** Runs tasks in the order in which they became ready. */
    FIFO,
    /** Prefers the task with the shortest expected run time. */
    SHORTEST_JOB,
    /** Prefers the task with the least expected work on its shortest path to an end of the graph. */
    SHORTEST_REMAINING,
    /** Prefers the task with the highest priority, and raises priorities with waiting time so that no task starves. */
    PRIORITY,
    /** Finishes one branch of the graph before starting another, so that intermediate results are released early. */
    DEPTH_FIRST
}
