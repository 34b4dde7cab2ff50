package io.akkord.core.admin;

import java.time.Instant;
import java.util.List;

/**
 * The tasks of a graph that are being retried or that wait for something outside of it. Times are milliseconds since 1970.
 *
 * @param retrying at most {@link #LIMIT} tasks, beginning with the one that has been failing longest
 * @param waiting at most {@link #LIMIT} tasks. Each signal comes once before any comes twice
 */
public record PendingTasks(List<Retrying> retrying, int retryingCount, List<Waiting> waiting, int waitingCount) {
    public static final int LIMIT = 30;
    public static final PendingTasks NONE = new PendingTasks(List.of(), 0, List.of(), 0);

    /**
     * A task whose last recorded try has failed.
     *
     * @param exception the class and message of what that try threw
     * @param nextTryMillis 0 if the next try is under way
     */
    public record Retrying(
            int task,
            String key,
            int failedTries,
            int maxTries,
            String exception,
            long sinceMillis,
            long nextTryMillis) {
        /** What follows the task's name in a sentence. */
        public String describe() {
            String limit = maxTries == Integer.MAX_VALUE ? " of unlimited" : " of " + maxTries;
            return "has failed " + failedTries + limit + " attempts, most recently with " + exception
                    + "; the next attempt is "
                    + (nextTryMillis == 0 ? "in progress" : "due at " + Instant.ofEpochMilli(nextTryMillis));
        }
    }

    /**
     * A task that waits for a signal, a time or another graph.
     *
     * @param description what follows "waits" in a sentence
     * @param signal the name of the signal, or the empty text
     * @param type the class of the signal's value, or the empty text
     */
    public record Waiting(int task, String key, String description, String signal, String type) {}
}
