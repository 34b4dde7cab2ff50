package io.akkord.core.allocation;

/**
 * What the graphs of one pool take and wait for at one moment.
 *
 * @param slots the slots that their tasks occupy
 * @param queuedGraphs the graphs that wait for a slot and have none
 * @param passivatedSlots the slots for the ready tasks of those queued graphs that have no supervisor
 * @param passivatedMicros the expected work of these graphs, as far as those slots could do it in the time that the autoscaler usually aims at
 */
public record PoolUse(
        String pool, Pool settings, double slots, int queuedGraphs, long passivatedSlots, long passivatedMicros) {

    public double unusedReserve() {
        return Math.max(0, settings.reservedSlots() - slots);
    }
}
