package io.akkord.core.allocation;

/**
 * The ready tasks of one graph that wait for slots of one shape, as described by the next of them.
 *
 * @param tasks an upper bound of their number
 * @param size how much of a grant one task uses up, which is less than {@link #WHOLE} only if it is known to be short
 * @param micros the expected run time, or 0 if it is unknown
 * @param priority the task's own priority
 */
public record Want(SlotShape shape, int tasks, int size, long micros, int priority) {
    /** Slots and resources are counted in thousandths, so that many short tasks can queue for one slot. */
    public static final int WHOLE = 1000;

    /** The least that a graph counts for on a worker, which bounds the graphs that queue for one slot. */
    public static final int LEAST = 10;
}
