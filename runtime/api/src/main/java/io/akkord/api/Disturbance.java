package io.akkord.api;

/** Lists what a sweep does to a program at one of its points. */
@Experimental
public enum Disturbance {
    /** The worker at the point crashes, and a new one starts two seconds later. */
    WORKER_CRASH,
    /** The coordinator crashes, and a new one starts two seconds later. */
    COORDINATOR_CRASH,
    /** The workers, the coordinator and the program crash, and all start again. */
    TOTAL_CRASH,
    /** A write happens, but the writer gets an I/O error instead of the answer. */
    LOST_ANSWER,
    /** The journal, store, file system or service at the point is unavailable to all nodes for ten seconds. */
    OUTAGE,
    /** Like {@link #OUTAGE}, but only for the node at the point. */
    NODE_OUTAGE,
    /** An operator cancels the graph at the point. */
    CANCELLATION,
    /** Everything restarts with the next version of the program. */
    DEPLOY,
    /**
     * The workers restart with a release that lacks a class, and are rolled back after ten seconds. Meanwhile the replay of a method
     * throws {@link NoClassDefFoundError} just before the last call that it had reached.
     */
    BROKEN_DEPLOY,
    /** The program starts a second time, and runs as far as it can before the task at the point continues. */
    SECOND_RUN,
    /** A reader starts, and runs as far as it can before the task at the point continues. */
    READER
}
