package io.akkord.execution.result;

import io.akkord.api.internal.concurrent.Delays;
import io.akkord.execution.value.encoded.EncodedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The fetched results that a store keeps for other workers. Without this, a copy would go with its last local reader, often before
 * anybody could fetch it. A released copy is invisible to tasks, and is dropped instead of spilled. Safe for use by several threads.
 */
public final class RelayCopies {

    private static final int MOST_COPIES = 8;
    private static final Executor WHEN_EXPIRED = Delays.executor(10, TimeUnit.SECONDS);

    private record Offer(String graph, int task, HeldResult held) {
        boolean isOf(String otherGraph, int otherTask) {
            return task == otherTask && graph.equals(otherGraph);
        }
    }

    private final ResultStore store;

    /** The oldest is the first. */
    private final List<Offer> offers = new ArrayList<>();

    RelayCopies(ResultStore store) {
        this.store = store;
    }

    /** Keeps a result that the store holds for ten seconds, even if it is released meanwhile. */
    public synchronized void offer(String graph, int task) {
        withdraw(offer -> offer.isOf(graph, task));
        HeldResult held = store.find(graph, task);
        if (held == null) {
            return;
        }
        if (offers.size() == MOST_COPIES) {
            offers.remove(0).held().withdraw();
        }
        Offer offer = new Offer(graph, task, held);
        held.offer();
        offers.add(offer);
        WHEN_EXPIRED.execute(() -> withdraw(offer::equals));
    }

    /** As {@link ResultStore#encoded}, including the released copies. */
    public Optional<EncodedValue> encoded(String graph, int task) {
        return store.encoded(graph, task).or(() -> find(graph, task).flatMap(held -> store.encoded(graph, task, held)));
    }

    private synchronized Optional<HeldResult> find(String graph, int task) {
        return offers.stream()
                .filter(offer -> offer.isOf(graph, task))
                .map(Offer::held)
                .findFirst();
    }

    void closeGraph(String graph) {
        withdraw(offer -> offer.graph().equals(graph));
    }

    private synchronized void withdraw(Predicate<Offer> which) {
        for (int i = offers.size() - 1; i >= 0; i--) {
            if (which.test(offers.get(i))) {
                offers.remove(i).held().withdraw();
            }
        }
    }
}
