package io.akkord.core.worker.dataflow;

import io.akkord.core.message.ToPeer;
import io.akkord.core.worker.state.HolderStamp;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.WorkerGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What other workers want of graphs that this one has not been told of. A peer may hear sooner that this worker will make
 * something than this worker does; it asks once. What is for a graph that is over is kept for ten minutes, in vain.
 */
public final class EarlySubscriptions {

    private static final long KEPT_NANOS = 600_000_000_000L;

    private record Early(String from, int[] tasks, long nanos) {}

    private final TreeMap<String, List<Early>> byGraph = new TreeMap<>();

    public void add(String graph, String from, int[] tasks, long nowNanos) {
        byGraph.values().removeIf(all -> nowNanos - all.getLast().nanos() > KEPT_NANOS);
        byGraph.computeIfAbsent(graph, id -> new ArrayList<>()).add(new Early(from, tasks, nowNanos));
    }

    /** A graph begins anew. Its open subscriptions are kept, because they may come from peers that heard of that sooner. */
    public void keepFrom(WorkerGraph dropped, long nowNanos) {
        for (LocalTask local : dropped.all(each -> each.subscribers != null)) {
            Objects.requireNonNull(local.subscribers)
                    .forEach(peer -> add(dropped.id, peer.workerId, new int[] {local.task}, nowNanos));
        }
    }

    /** The graph is here now. Subscriptions to a later beginning of it go on waiting. */
    public void moveTo(Subscriptions subscriptions, WorkerGraph graph) {
        List<Early> all = byGraph.remove(graph.id);
        if (all != null) {
            for (Early early : all) {
                if (HolderStamp.fits(graph, early.from(), new ToPeer.Subscribe(graph.id, early.tasks()))) {
                    subscriptions.add(graph, early.from(), early.tasks());
                } else {
                    add(graph.id, early.from(), early.tasks(), early.nanos());
                }
            }
        }
    }
}
