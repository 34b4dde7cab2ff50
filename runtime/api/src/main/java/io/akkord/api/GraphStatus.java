package io.akkord.api;

import java.util.Optional;

/**
 * Describes the progress of a graph at one point in time. A fused chain of tasks counts as one task.
 *
 * @param id the id of the graph
 * @param state the lifecycle state of the graph
 * @param tasks the total number of tasks
 * @param recorded the number of tasks whose completion is in the journal
 * @param dispatched the number of tasks that are running or queued on a worker
 * @param failed the number of tasks that failed or were cancelled, including tasks that were skipped as a consequence
 * @param recomputed the number of results that were lost with a worker and computed again
 * @param attemptsLost the number of attempts that ended because their worker was lost
 * @param epoch the number of incarnations of the graph's supervisor so far
 * @param workers the number of live workers
 * @param message the reason why the graph failed, was cancelled, is waiting or is damaged
 */
public record GraphStatus(
        GraphId id,
        State state,
        int tasks,
        int recorded,
        int dispatched,
        int failed,
        int recomputed,
        int attemptsLost,
        long epoch,
        int workers,
        Optional<String> message) {

    /**
     * Lists the lifecycle states of a graph. Journals store the ordinal of a constant, so the order of the constants is
     * fixed.
     */
    public enum State {
        /** The coordinator is still receiving the graph from the client. */
        SUBMITTING,
        /** The graph has tasks that are running or waiting. */
        RUNNING,
        /** The graph is open for more tasks and currently has no work. */
        IDLE,
        /** Every requested output is durable, except for cancelled futures. */
        COMPLETED,
        /** At least one task has failed, and no other task can run. */
        FAILED,
        /** A client cancelled the graph, or the lease of the graph's client expired. */
        CANCELLED,
        /** The graph's journal is damaged, and no task runs until the journal is repaired. */
        DAMAGED,
        /** The graph exists but did not report its status in time. It may still be running. */
        NOT_ANSWERING;

        /** Returns whether the graph has stopped because it is completed, failed, cancelled or damaged. */
        public boolean isFinal() {
            return this == COMPLETED || this == FAILED || this == CANCELLED || this == DAMAGED;
        }
    }
}
