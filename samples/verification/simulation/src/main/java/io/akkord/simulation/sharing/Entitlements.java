package io.akkord.simulation.sharing;

import io.akkord.core.allocation.Pool;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Checks;
import io.akkord.simulation.check.Invariant;
import java.util.HashMap;
import java.util.Map;

/** Judges from the {@link Ledger} when a quota, a reservation or the order of its pool gives a graph no right to a slot. */
final class Entitlements {
    private final SharingScenario scenario;
    private final Ledger ledger;

    /** By owner, when free slots were last kept from it for a good reason. */
    private final Map<String, Long> heldBack = new HashMap<>();

    private long largeTaskWaited = Long.MIN_VALUE;

    Entitlements(SharingScenario scenario, Ledger ledger) {
        this.scenario = scenario;
        this.ledger = ledger;
    }

    /** @param isUndisturbed whether no fault has happened so far, after which an attempt that was given up could still run */
    void look(long now, boolean isUndisturbed) {
        Map<String, Integer> used = new HashMap<>();
        Map<String, Integer> bodies = new HashMap<>();
        ledger.open().forEach(graph -> used.put(graph.job.owner(), 0));
        int free = 0;
        for (WorkerLedger worker : ledger.workers()) {
            free += worker.freeSlots();
            for (TaskRow row : worker.running) {
                used.merge(ledger.ownerOf(row), row.options().slots(), Integer::sum);
                bodies.merge(ledger.ownerOf(row), 1, Integer::sum);
            }
        }
        largeTaskWaited = ledger.open().stream().anyMatch(GraphLedger::awaitsLargeTask) ? now : largeTaskWaited;
        for (Map.Entry<String, Integer> use : used.entrySet()) {
            int quota = scenario.quotas.getOrDefault(use.getKey(), Integer.MAX_VALUE);
            Checks.require(
                    Invariant.QUOTA_IS_KEPT,
                    !isUndisturbed || use.getValue() <= quota || bodies.getOrDefault(use.getKey(), 0) == 1,
                    () -> use.getKey() + " uses " + use.getValue() + " slots, and the quota is " + quota);
            int reserved = reservedFrom(use.getKey(), used);
            if (use.getValue() >= quota || (reserved > 0 && free <= reserved)) {
                heldBack.put(use.getKey(), now);
            }
        }
    }

    private int reservedFrom(String owner, Map<String, Integer> used) {
        return scenario.pools.entrySet().stream()
                .filter(pool -> !pool.getKey().equals(owner))
                .mapToInt(pool -> Math.max(0, pool.getValue().reservedSlots() - used.getOrDefault(pool.getKey(), 0)))
                .sum();
    }

    /** A reservation for a large task excuses idle slots, but no starvation. */
    boolean mayHaveReserved(long since) {
        return largeTaskWaited >= since;
    }

    boolean wasHeldBack(GraphLedger graph, long since) {
        return heldBack.getOrDefault(graph.job.owner(), Long.MIN_VALUE) >= since;
    }

    /** Whether the graph's pool is using slots, and an older graph or the user's own order may rightly have them. */
    boolean yieldsWithinPool(GraphLedger graph) {
        boolean isOrdered = scenario.pools
                .getOrDefault(graph.job.owner(), Pool.DEFAULT)
                .ordering()
                .isPresent();
        return ledger.open().stream()
                .anyMatch(other -> other.job.owner().equals(graph.job.owner())
                        && other.isRunning()
                        && (isOrdered
                                || other.submitted <= graph.submitted
                                || other.job.priority() > graph.job.priority()));
    }
}
