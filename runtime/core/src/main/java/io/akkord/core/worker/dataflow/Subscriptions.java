package io.akkord.core.worker.dataflow;

import io.akkord.core.collection.SmallList;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.PeerOutbox;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import org.jspecify.annotations.Nullable;

/** How results go to the workers that asked for them: small ones are pushed, of larger ones they are told. */
public final class Subscriptions {

    private final WorkerPort port;
    private boolean news;

    public Subscriptions(WorkerPort port) {
        this.port = port;
    }

    /** A worker wants results: now, or as soon as they may be used. */
    public void add(WorkerGraph graph, String workerId, int[] tasks) {
        PeerOutbox outbox = graph.peer(workerId);
        for (int task : tasks) {
            if (task < 0) {
                continue;
            }
            LocalTask local = graph.of(task);
            if (local.isUsable()) {
                give(outbox, local, port.smallResult(graph.id, task));
            } else if (local.subscribers == null) {
                local.subscribers = new SmallList<>();
                local.subscribers.add(outbox);
            } else if (!local.subscribers.contains(outbox)) {
                local.subscribers.add(outbox);
            }
        }
    }

    /** A result of this worker may be used. */
    public void serve(WorkerGraph graph, LocalTask local) {
        SmallList<PeerOutbox> subscribed = local.subscribers;
        if (subscribed != null) {
            local.subscribers = null;
            news = true;
            graph.markDirty();
            byte[] small = port.smallResult(graph.id, local.task);
            subscribed.forEach(outbox -> {
                graph.stir(outbox);
                give(outbox, local, small);
            });
        }
    }

    private static void give(PeerOutbox outbox, LocalTask local, byte @Nullable [] small) {
        if (small != null) {
            outbox.push(local.task, small);
        } else {
            outbox.notice(local.task, local.size);
        }
    }

    /** Whether a result was served since this was last asked. */
    public boolean takeNews() {
        boolean found = news;
        news = false;
        return found;
    }

    public void flush(WorkerGraph graph) {
        graph.drainPeers(outbox -> outbox.drain(graph).forEach(message -> port.toPeer(outbox.workerId, message)));
    }
}
