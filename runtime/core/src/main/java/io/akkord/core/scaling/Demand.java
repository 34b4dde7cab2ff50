package io.akkord.core.scaling;

/**
 * What one graph has for workers to do.
 *
 * @param workMicros expected run time of all its tasks that have not ended, times their slots
 * @param runnable the slots of those that could run at this moment
 */
public record Demand(long workMicros, int runnable) {
    public static final Demand NONE = new Demand(0, 0);
}
