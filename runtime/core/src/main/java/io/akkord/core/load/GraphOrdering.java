package io.akkord.core.load;

/** The order among the graphs of one pool that have the same priority. */
public enum GraphOrdering {
    /** Small graphs run in the order of their submission, and the others share the slots by their weights. */
    FAIR_SHARE,
    /** The graph that was submitted first. */
    FIFO,
    /** The graph whose next task is expected to be the shortest. */
    SHORTEST_JOB,
    /** The graph with the least expected work left. */
    SHORTEST_REMAINING,
    /** As {@link #FIFO}, but the priority of a graph's next task is added to that of the graph. */
    PRIORITY
}
