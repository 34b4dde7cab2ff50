package io.akkord.api;

import java.time.Instant;
import java.util.Objects;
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
 * @param attributes further facts for programs, such as {@link #PAUSED_SINCE}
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
        Optional<String> message,
        Attributes attributes) {

    /** Tells, to the second, when an operator paused the graph. It is not set once the graph has resumed or ended. */
    public static final Attributes.Key<Instant> PAUSED_SINCE = new Attributes.Key<>("paused-since", Instant::parse);

    /**
     * Tells, to the second, when the first retry was recorded of the task that has been failing longest. It is not set
     * if no task is being retried or the graph is paused.
     */
    public static final Attributes.Key<Instant> RETRYING_SINCE = new Attributes.Key<>("retrying-since", Instant::parse);

    /**
     * Tells the number of the present run under the graph's name, from 2 on. It is not set in the first run.
     *
     * @see Session#continueAsNew
     */
    public static final Attributes.Key<Long> RUN = new Attributes.Key<>("run", Long::valueOf);

    /** Tells the pool that was chosen for the graph. Without one, the graph is in the pool of its owner. */
    public static final Attributes.Key<String> POOL = new Attributes.Key<>("pool", name -> name);

    /** Tells the graph's priority. It is not set for the default of 0. */
    public static final Attributes.Key<Integer> PRIORITY = new Attributes.Key<>("priority", Integer::valueOf);

    /** Tells the graph's weight. It is not set for the default of 1. */
    public static final Attributes.Key<Integer> WEIGHT = new Attributes.Key<>("weight", Integer::valueOf);

    /** Treats missing attributes, as in JSON without that member, as none. */
    public GraphStatus {
        attributes = Objects.requireNonNullElse(attributes, Attributes.NONE);
    }

    /** Creates a status without attributes. */
    public GraphStatus(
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
        this(
                id,
                state,
                tasks,
                recorded,
                dispatched,
                failed,
                recomputed,
                attemptsLost,
                epoch,
                workers,
                message,
                Attributes.NONE);
    }

    /** Returns the value of an attribute, or empty if it is not set. */
    public <T> Optional<T> attribute(Attributes.Key<T> key) {
        return attributes.get(key);
    }

    /** Returns a copy with other attributes. */
    public GraphStatus withAttributes(Attributes others) {
        return new GraphStatus(
                id,
                state,
                tasks,
                recorded,
                dispatched,
                failed,
                recomputed,
                attemptsLost,
                epoch,
                workers,
                message,
                others);
    }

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
