package io.akkord.actors.entity;

import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.ChainPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the held events of supervisors that have stopped, usually because a commit failed. The worker of this process has acted on
 * them, so the next supervisor of the graph commits them first. It also lets tasks, requests and a node that closes wait for
 * the commit of held events. Safe for use by several threads.
 */
public final class UncommittedEvents {

    /**
     * The events of one graph.
     *
     * @param after where the history ended before these events
     * @param attempts where the history ends if one of the unconfirmed commits, which all begin with these events, has succeeded
     */
    public record Entry(ChainPosition after, List<GraphEvent> events, List<ChainPosition> attempts) {}

    /** The commit that a graph owes, and a way to ask its supervisor for it. */
    private record Commit(CompletableFuture<Boolean> succeeded, Runnable request) {}

    private static final long CLOSING_SECONDS = 5;

    private final Map<GraphId, Entry> entries = new ConcurrentHashMap<>();

    private final Map<GraphId, Commit> owed = new ConcurrentHashMap<>();

    /** The owed commits that may contain results of impure tasks, and that {@link #commitResults} has not asked for yet. */
    private final Map<GraphId, Commit> unrequested = new ConcurrentHashMap<>();

    private final Consumer<GraphId> worker;
    private CompletableFuture<Boolean> requested = CompletableFuture.completedFuture(true);
    private int holders;
    private @Nullable CompletableFuture<Void> closing;

    /** @param worker drops all that the worker of this process has of a graph */
    public UncommittedEvents(Consumer<GraphId> worker) {
        this.worker = worker;
    }

    /** The events can no longer be committed, so nothing that the worker has derived from them may be adopted. */
    public void lost(GraphId graph) {
        worker.accept(graph);
        settle(graph, false);
    }

    /** No supervisor can continue the graph, so any events that its last one has left are lost. */
    public void abandon(GraphId graph) {
        remove(graph).ifPresent(left -> lost(graph));
    }

    /** The graph was deleted. */
    public void forget(GraphId graph) {
        entries.remove(graph);
        settle(graph, false);
    }

    /** The journal has all events that the graph has held so far. */
    public void committed(GraphId graph) {
        settle(graph, true);
    }

    private void settle(GraphId graph, boolean succeeded) {
        Commit commit = owed.remove(graph);
        if (commit != null) {
            unrequested.remove(graph, commit);
            commit.succeeded().complete(succeeded);
        }
    }

    /**
     * Has the events that a graph holds committed, and waits for that, if necessary until a later supervisor succeeds.
     *
     * @throws CancellationException if they will never be committed
     */
    public void awaitCommit(GraphId graph) {
        Commit commit = owed.get(graph);
        if (commit == null) {
            return;
        }
        commit.request().run();
        if (!Results.await(commit.succeeded())) {
            throw new CancellationException("the journal of graph " + graph + " has changed while this task ran");
        }
    }

    /** Has all results that are held now committed. Completes when that is over, with false if one of them is lost. */
    public synchronized CompletionStage<Boolean> commitResults() {
        if (requested.isDone()) {
            requested = CompletableFuture.completedFuture(true);
        }
        for (Commit commit : unrequested.values()) {
            commit.request().run();
            requested = requested.thenCombine(commit.succeeded(), Boolean::logicalAnd);
        }
        unrequested.clear();
        return requested;
    }

    /** The graphs whose held events wait for a new supervisor. */
    public List<GraphId> unattended() {
        return List.copyOf(entries.keySet());
    }

    /**
     * Counts a supervisor that begins to hold events; false if it may not, because the node closes.
     *
     * @param isNew whether the graph has committed nothing yet, in which case only pure tasks have run
     * @param request asks it to commit them now
     */
    public synchronized boolean beginHolding(GraphId graph, boolean isNew, Runnable request) {
        if (closing != null) {
            return false;
        }
        holders++;
        Commit commit = owed.computeIfAbsent(graph, any -> new Commit(new CompletableFuture<>(), request));
        if (!isNew) {
            unrequested.put(graph, commit);
        }
        return true;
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
                    : Delays.completeOnTimeout(new CompletableFuture<Void>(), null, CLOSING_SECONDS, TimeUnit.SECONDS);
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
