package io.akkord.simulation.sharing;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.engine.SimRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks against the {@link Ledger} that no slot idles, that no graph starves, and that all graphs end. */
final class SharingRules {

    private static final long MOST_IDLE = SimRandom.SECOND;
    private static final int MOST_SECONDS_PASSED_OVER = 60;
    private static final long MOST_WITHOUT_PROGRESS = 120 * SimRandom.SECOND;

    private final Ledger ledger;

    private final Entitlements entitlements;
    private long excusedUntil;
    private long nextSecond;

    /** The largest total weight of the graphs that were open together. */
    private long mostWeight;

    SharingRules(Ledger ledger, Entitlements entitlements) {
        this.entitlements = entitlements;
        this.ledger = ledger;
    }

    /** Slots may idle until this time, because the cluster recovers from a fault. */
    void excuseUntil(long nanos) {
        excusedUntil = Math.max(excusedUntil, nanos);
    }

    /** Must be called many times a second. */
    void check(long now) {
        entitlements.look(now, excusedUntil == 0);
        if (now - MOST_IDLE > excusedUntil && !entitlements.mayHaveReserved(now - MOST_IDLE)) {
            ledger.open().stream()
                    .filter(graph -> graph.job.followsLoad() && !entitlements.wasHeldBack(graph, now - MOST_IDLE))
                    .forEach(graph -> checkIdleSlots(graph, now - MOST_IDLE));
        }
        if (now >= nextSecond) {
            nextSecond = now + SimRandom.SECOND;
            mostWeight = Math.max(
                    mostWeight,
                    ledger.open().stream()
                            .mapToLong(graph -> graph.job.options().weight())
                            .sum());
            ledger.open().stream()
                    .filter(graph -> !graph.isRunning() && !graph.waiting().isEmpty())
                    .filter(graph ->
                            !entitlements.wasHeldBack(graph, now - MOST_IDLE) && !entitlements.yieldsWithinPool(graph))
                    .forEach(graph -> checkStarvation(graph, now));
            ledger.workers().forEach(WorkerLedger::forgetServed);
            checkProgress(now);
        }
    }

    /** One task must have waited, and one worker must have had room for it, for the whole time. */
    private void checkIdleSlots(GraphLedger graph, long since) {
        Set<Need> seen = new HashSet<>();
        for (GraphLedger.Waiting waiting : graph.waiting()) {
            if (waiting.since() <= since && seen.add(waiting.need())) {
                for (WorkerLedger worker : ledger.workers()) {
                    require(
                            Invariant.NO_SLOT_IDLES,
                            !worker.hasHadRoom(waiting.need(), since),
                            () -> "a slot of worker-" + worker.number + " has idled for a second while task "
                                    + waiting.task() + " of " + graph.name + " could use it");
                }
            }
        }
    }

    /**
     * Waiting behind older or running work is not starvation, however long it takes. A worker passes a graph over only
     * if it leaves room for the graph's oldest ready task unused, or gives it to a graph that came after that task.
     */
    private void checkStarvation(GraphLedger graph, long now) {
        GraphLedger.Waiting oldest = graph.waiting().iterator().next();
        List<WorkerLedger> suitable = ledger.workers().stream()
                .filter(worker -> worker.suits(oldest.need()))
                .toList();
        for (WorkerLedger worker : suitable) {
            if (worker.hasHadRoom(oldest.need(), now - SimRandom.SECOND)
                    || worker.hasServedLater(oldest.need(), oldest.since())) {
                graph.passedOver.merge(worker.number, 1, Integer::sum);
            }
        }
        int seconds = suitable.stream()
                .mapToInt(worker -> graph.passedOver.getOrDefault(worker.number, 0))
                .min()
                .orElse(0);
        require(
                Invariant.NO_GRAPH_STARVES,
                seconds < MOST_SECONDS_PASSED_OVER + graph.secondsOwed(mostWeight),
                () -> "every worker that could run task " + oldest.task() + " of " + graph.name
                        + " has passed the graph over for " + seconds + " s");
    }

    private void checkProgress(long now) {
        require(
                Invariant.GRAPH_ENDS,
                now - ledger.lastProgress() < MOST_WITHOUT_PROGRESS
                        || ledger.open().isEmpty()
                        || ledger.open().stream().anyMatch(GraphLedger::isRunning),
                () -> "nothing runs any more, and " + ledger.open().iterator().next().name + " has not ended");
    }
}
