package io.akkord.core.allocation;

/**
 * What decides a graph's place in the order.
 *
 * @param quota the slots that all graphs of the owner may use together, or 0 for no limit
 * @param addsTaskPriority whether the priority of the graph's next task counts beside that of the graph
 */
public record Entitlement(
        String owner,
        int quota,
        String pool,
        int priority,
        boolean addsTaskPriority,
        int weight,
        long submittedMillis) {}
