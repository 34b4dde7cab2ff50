package io.akkord.core.allocation;

import java.util.List;

/**
 * What a graph uses and needs.
 *
 * @param quotaOnly its declared steps and its pausing tasks, which count against a quota but occupy no slots
 * @param wants empty while the graph dispatches without grants
 * @param waits whether tasks wait for slots although the graph dispatches without grants
 * @param quick whether its tasks are so short that a worker always has several of them queued
 * @param workMicros the run time of its completed tasks, of which only the growth matters
 * @param remainingMicros the expected run time of its unfinished tasks
 */
public record SlotUsage(
        List<Holding> holdings,
        int quotaOnly,
        List<Want> wants,
        boolean waits,
        boolean quick,
        long workMicros,
        long remainingMicros) {
    public static final SlotUsage NONE = new SlotUsage(List.of(), 0, List.of(), false, false, 0, 0);
}
