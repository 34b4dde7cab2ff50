package io.akkord.execution.inline.store;

import io.akkord.api.GraphId;
import io.akkord.core.coordination.Arbiter;
import io.akkord.core.coordination.CoordinationEvent;
import io.akkord.core.coordination.CoordinationState;
import io.akkord.core.name.NameRecord;
import io.akkord.core.name.PrunedGraph;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.Stragglers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.InlineBatch;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Everything that survives the crash of an inline coordinator: the histories, their index and the records of pruned names. */
public final class MemoryJournal {
    /** Keeps names for as long as a journal on disk does, but fewer histories. */
    public static final RetentionPolicy DEFAULT_RETENTION = new RetentionPolicy(100, Long.MAX_VALUE);

    private static final int RECENT_EPOCHS = 4096;

    private record PrunedName(NameRecord record, PrunedGraph replies) {}

    private final EventCodec codec;
    private final RetentionPolicy retention;

    /** In the order of their last commits, which tells the order of their ends even while the clock stands still. */
    private final Map<GraphId, MemoryHistory> histories = new LinkedHashMap<>();

    private final Map<GraphId, PrunedName> names = new LinkedHashMap<>();

    /** The last epochs of the graphs that were pruned most recently. */
    private final Map<GraphId, Long> recentEpochs = new LinkedHashMap<>();

    /** The last epochs of pruned graphs whose end a worker may have missed. */
    private final Map<GraphId, Long> tombstones = new HashMap<>();

    private final List<CoordinationEvent> coordination = new ArrayList<>();

    private long timeline;

    public MemoryJournal(EventCodec codec, RetentionPolicy retention) {
        this.codec = codec;
        this.retention = retention;
    }

    /** Commits events that this journal's codec has encoded. */
    public void append(GraphId graph, List<Object> encodedEvents) {
        if (!encodedEvents.isEmpty()) {
            MemoryHistory history =
                    Objects.requireNonNullElseGet(histories.remove(graph), () -> new MemoryHistory(graph, codec));
            history.append(encodedEvents);
            histories.put(graph, history);
        }
    }

    /** Returns a new copy of a graph's state. Without a history it is empty, but continues the epochs of a deleted predecessor. */
    public GraphState replay(GraphId graph) {
        if (histories.containsKey(graph)) {
            return history(graph).replay();
        }
        GraphState state = new GraphState();
        long epoch = Math.max(recentEpochs.getOrDefault(graph, 0L), tombstones.getOrDefault(graph, 0L));
        if (epoch > 0) {
            state.apply(new GraphEvent.GraphPruned(0, epoch, 0));
        }
        return state;
    }

    /** Begins another timeline without histories. The caller appends the commits that have survived. */
    public void failOver() {
        histories.clear();
        timeline++;
    }

    public long timeline() {
        return timeline;
    }

    /** Reads an event. The first one of each graph has the number 1. */
    public GraphEvent event(GraphId graph, long number) {
        return history(graph).event(number);
    }

    /** Deletes the events that a compaction has replaced. The others keep their numbers. */
    public void cutBefore(GraphId graph, long number) {
        history(graph).cutBefore(number);
    }

    private MemoryHistory history(GraphId graph) {
        return Objects.requireNonNull(histories.get(graph), () -> "graph " + graph + " has no history");
    }

    /** Deletes a history, and keeps a record of the graph if a user has named it. The caller deletes its checkpoints. */
    public void prune(GraphId graph, GraphView endedState, long wallMillis) {
        if (!histories.containsKey(graph)) {
            return;
        }
        if (NameRecord.isDue(graph, endedState, retention, wallMillis)) {
            NameRecord.Draft draft = NameRecord.draft(graph, endedState);
            Map<Integer, byte[]> values = new HashMap<>();
            draft.wanted()
                    .values()
                    .forEach(place ->
                            InlineBatch.of(event(graph, place.eventNumber())).collect(Set.of(place.task()), values));
            names.put(graph, new PrunedName(draft.with(values), new PrunedGraph()));
        }
        histories.remove(graph);
        rememberEpoch(graph, endedState);
    }

    private void rememberEpoch(GraphId graph, GraphView state) {
        if (state.life() != 0 && Stragglers.mayHoldGraph(state)) {
            tombstones.put(graph, state.epoch());
        }
        recentEpochs.remove(graph);
        recentEpochs.put(graph, state.epoch());
        if (recentEpochs.size() > RECENT_EPOCHS) {
            recentEpochs.remove(recentEpochs.keySet().iterator().next());
        }
    }

    /** Answers a client's command from the record of a pruned name. If the result is empty, the command is for a supervisor. */
    public Optional<ClientReply> answerIfPruned(GraphId graph, GraphCommand command, long wallMillis) {
        PrunedName name = names.get(graph);
        if (name == null
                || histories.containsKey(graph)
                || !(command instanceof GraphCommand.OfClient)
                || PrunedGraph.submitsWithoutName(graph, command)) {
            return Optional.empty();
        }
        if (!retention.protectsName(name.record().endedMillis(), wallMillis)) {
            freeName(graph);
            return Optional.empty();
        }
        return Optional.of(name.replies().answer(name.record(), command));
    }

    void freeName(GraphId graph) {
        names.remove(graph);
    }

    /** Names are pruned roughly in the order of their ends, so the search stops at the first one that has not expired. */
    int expireNames(long beforeMillis, int limit) {
        List<GraphId> expired = names.entrySet().stream()
                .takeWhile(name -> name.getValue().record().endedMillis() < beforeMillis)
                .limit(limit)
                .map(Map.Entry::getKey)
                .toList();
        expired.forEach(this::freeName);
        return expired.size();
    }

    RetentionPolicy retention() {
        return retention;
    }

    /** Returns the graphs of the index in the order of their last commits. */
    List<GraphId> graphs() {
        return histories.keySet().stream()
                .filter(graph ->
                        !graph.isTransient() && history(graph).indexEntry().isSubmitted())
                .toList();
    }

    Optional<RestingGraph> resting(GraphId graph) {
        return Optional.ofNullable(histories.get(graph))
                .flatMap(history -> history.indexEntry().resting());
    }

    void appendCoordination(Arbiter.Ruling ruling) {
        if (ruling.restates()) {
            coordination.clear();
        }
        coordination.addAll(ruling.events());
    }

    CoordinationState replayCoordination() {
        CoordinationState state = new CoordinationState();
        coordination.forEach(state::apply);
        return state;
    }
}
