package io.akkord.actors.entity;

import io.akkord.api.GraphId;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.ChainPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the held events of supervisors that have stopped, usually because a commit failed. The worker of this process has acted on
 * them, so the next supervisor of the graph commits them first. It also lets a node that closes wait for the events that living
 * supervisors hold. Safe for use by several threads.
 */
public final class UncommittedEvents {

    /**
     * The events of one graph.
     *
     * @param after where the history ended before these events
     * @param attempts where the history ends if one of the unconfirmed commits, which all begin with these events, has succeeded
     */
    public record Entry(ChainPosition after, List<GraphEvent> events, List<ChainPosition> attempts) {}

    private static final long CLOSING_SECONDS = 5;

    private final Map<GraphId, Entry> entries = new ConcurrentHashMap<>();

    private final Consumer<GraphId> worker;
    private int holders;
    private @Nullable CompletableFuture<Void> closing;

    /** @param worker drops all that the worker of this process has of a graph */
    public UncommittedEvents(Consumer<GraphId> worker) {
        this.worker = worker;
    }

    /** The events can no longer be committed, so nothing that the worker has derived from them may be adopted. */
    public void lost(GraphId graph) {
        worker.accept(graph);
    }

    /** Counts a supervisor that begins to hold events; false if it may not, because the node closes. */
    public synchronized boolean beginHolding() {
        holders += closing == null ? 1 : 0;
        return closing == null;
    }

    public synchronized void endHolding() {
        if (--holders == 0 && closing != null) {
            closing.complete(null);
        }
    }

    /** No further events are held until {@link #reopen}. Completes when those that are held are committed, or cannot be for now. */
    public synchronized CompletionStage<Void> close() {
        if (closing == null) {
            closing = holders == 0
                    ? CompletableFuture.allOf()
                    : new CompletableFuture<Void>().completeOnTimeout(null, CLOSING_SECONDS, TimeUnit.SECONDS);
        }
        return closing;
    }

    public synchronized void reopen() {
        closing = null;
    }

    public void put(GraphId graph, Entry entry) {
        entries.put(graph, entry);
    }

    public Optional<Entry> remove(GraphId graph) {
        return Optional.ofNullable(entries.remove(graph));
    }
}
