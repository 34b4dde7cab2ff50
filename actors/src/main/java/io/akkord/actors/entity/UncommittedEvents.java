package io.akkord.actors.entity;

import java.util.concurrent.ConcurrentHashMap;
import java.util.Map;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.api.GraphId;
import java.util.Optional;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;
/**
 * Keeps the held events of supervisors that have stopped, usually because a commit failed. The worker of this process has acted on
 * them, so the next supervisor of the graph commits them first. Safe for use by several threads.
 */
public final class UncommittedEvents {

    /**
     * The events of one graph.
     *
     * @param life the incarnation of the graph
     * @param after where the history ended before these events
     * @param attempts where the history ends if one of the unconfirmed commits, which all begin with these events, has succeeded
     */
    public record Entry(long life, ChainPosition after, List<GraphEvent> events, List<ChainPosition> attempts) {}

    private final Map<GraphId, Entry> entries = new ConcurrentHashMap<>();

    public void put(GraphId graph, Entry entry) { entries.put(graph, entry); }

    public Optional<Entry> remove(GraphId graph) { return Optional.ofNullable(entries.remove(graph)); }
}
