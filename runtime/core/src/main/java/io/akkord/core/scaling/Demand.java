package io.akkord.core.scaling;

/**
 * What one graph has for workers to do.
 *
 * @param workMicros expected run time of all its tasks that have not ended
 * @param runnable how many of them could run at this moment, if there were slots for all
 */
public record Demand(long workMicros, int runnable) {
    public static final Demand NONE = new Demand(0, 0);
}
