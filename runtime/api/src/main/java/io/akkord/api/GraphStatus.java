package io.akkord.api;

import java.util.Optional;

/**
 * What is known of a graph at one moment. Counts are of scheduled tasks: a fused chain counts once.
 *
 * @param tasks tasks in all
 * @param recorded tasks whose completion the journal holds
 * @param dispatched tasks that are with a worker, running or waiting
 * @param failed tasks that failed or were cancelled, and those that do not run because of them
 * @param recomputed results that were lost with their worker and made again
 * @param attemptsLost attempts that ended with their worker
 * @param epoch lives of the supervisor so far
 * @param workers live workers
 * @param message why the graph failed, was cancelled, waits or is damaged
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

    /** Where a graph stands. Journals hold the position of a constant: new ones go to the end. */
    public enum State {
        /** Parts are still arriving. */
        SUBMITTING,
        /** Tasks run, or wait for workers. */
        RUNNING,
        /** An open graph with nothing to do at the moment. */
        IDLE,
        /** Every requested output is durable, but for futures that were cancelled. */
        COMPLETED,
        /** At least one task failed and nothing more can run. */
        FAILED,
        /** Cancelled by a client, or because its client's lease ran out. */
        CANCELLED,
        /** The journal cannot be trusted; nothing runs until it is repaired. */
        DAMAGED,
        /** The graph is there, and did not answer in time, so that nothing else is known; it may well run. */
        NOT_ANSWERING;

        public boolean isFinal() {
            return this == COMPLETED || this == FAILED || this == CANCELLED || this == DAMAGED;
        }
    }
}
