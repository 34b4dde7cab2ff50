package io.akkord.core.load;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The graphs that wait for offers, in the order of their arrival. There is one queue for each requirement, so a free slot costs
 * nothing for the graphs that cannot use it.
 */
final class OfferQueues {
    private record Place(long ticket, int count) {}

    private final Map<Requirement, Map<ClusterLoad.Account, Place>> queues = new LinkedHashMap<>();
    private long tickets;

    /** Sets the number of offers that a graph waits for. A graph that is already waiting keeps its place. */
    void set(ClusterLoad.Account graph, Requirement requirement, int count) {
        Map<ClusterLoad.Account, Place> queue = queues.computeIfAbsent(requirement, any -> new LinkedHashMap<>());
        if (count > 0) {
            queue.merge(graph, new Place(tickets++, count), (old, fresh) -> new Place(old.ticket(), count));
        } else {
            queue.remove(graph);
        }
        if (queue.isEmpty()) {
            queues.remove(requirement);
        }
    }

    /** No slot can be free for a graph that is already waiting, or behind one that would take any offer. */
    boolean mayFindFreeSlot(ClusterLoad.Account graph, Requirement requirement) {
        Set<ClusterLoad.Account> queue =
                queues.getOrDefault(requirement, Map.of()).keySet();
        return !queue.contains(graph)
                && (queue.isEmpty() || !queue.iterator().next().acceptsAll());
    }

    /** Offers one slot to the graph that has waited longest for such a worker, and returns that graph, which moves to the end. */
    ClusterLoad.@Nullable Account offer(WorkerLoad worker) {
        Map.Entry<ClusterLoad.Account, Place> first = null;
        Offer best = null;
        for (Map.Entry<Requirement, Map<ClusterLoad.Account, Place>> queue : queues.entrySet()) {
            if (queue.getKey().isMetBy(worker.info(), worker.total())) {
                Offer offer = new Offer(worker, queue.getKey());
                Map.Entry<ClusterLoad.Account, Place> head = queue.getValue().entrySet().stream()
                        .filter(place -> place.getKey().accepts(offer))
                        .findFirst()
                        .orElse(null);
                if (head != null
                        && (first == null
                                || head.getValue().ticket() < first.getValue().ticket())) {
                    first = head;
                    best = offer;
                }
            }
        }
        return first == null
                ? null
                : serve(
                        first.getKey(),
                        Objects.requireNonNull(best),
                        first.getValue().count());
    }

    private ClusterLoad.Account serve(ClusterLoad.Account graph, Offer offer, int wanted) {
        set(graph, offer.requirement(), 0);
        set(graph, offer.requirement(), wanted - 1);
        graph.receive(offer);
        return graph;
    }
}
