package io.akkord.api;

import java.util.Optional;

/**
 * What is known of one task at one moment. A fused chain is one task.
 *
 * @param key the user's key, or the operation with the task's number
 * @param node address of the worker that has it now, to run it; empty if none has
 */
public record TaskStatus(String key, State state, Optional<String> node) {
    /** Where a task stands. */
    public enum State {
        /** For inputs, or for a worker. */
        WAITING,
        /** It is with a worker, and waits there or has only just begun. */
        DISPATCHED,
        /** Its worker has told that the operation runs; of short ones it does not. */
        RUNNING,
        /** Its completion is recorded. */
        COMPLETED,
        /** It has failed itself. */
        FAILED,
        /** Its future was cancelled. */
        CANCELLED,
        /** It does not run: what it needs has failed or was cancelled, nothing needs it any more, or the graph has ended. */
        SKIPPED
    }
}
