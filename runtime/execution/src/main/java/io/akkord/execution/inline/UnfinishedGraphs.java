package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The graphs that an inline cluster has accepted and not ended, whether or not they have a supervisor. */
public final class UnfinishedGraphs {
    /** Whether each graph is expected to end by itself. The latest one comes last. */
    private final Map<GraphId, Boolean> graphs = new LinkedHashMap<>();

    private final Set<GraphId> withTimers = new HashSet<>();

    void update(GraphId id, GraphView state, long nextDueMillis) {
        withTimers.remove(id);
        graphs.remove(id);
        if (state.isSubmitted() && !state.isEnded()) {
            boolean isSchedule = state.schedule().isSet();
            graphs.put(
                    id,
                    state.isSealed()
                            && !isSchedule
                            && !StandingGraphs.isEntity(id.value())
                            && StandingGraphs.streamOf(id.value()).isEmpty());
            if (!isSchedule && nextDueMillis != Long.MAX_VALUE) {
                withTimers.add(id);
            }
        }
    }

    /** Graphs without a journal die with their coordinator. */
    void forgetTransient() {
        graphs.keySet().removeIf(GraphId::isTransient);
        withTimers.removeIf(GraphId::isTransient);
    }

    int count() {
        return graphs.size();
    }

    /** Whether a graph other than a schedule waits for a time. */
    boolean hasTimer() {
        return !withTimers.isEmpty();
    }

    /** The one that has changed last comes first. */
    List<GraphId> all() {
        List<GraphId> all = new ArrayList<>(graphs.keySet());
        Collections.reverse(all);
        return all;
    }

    /** Leaves out open graphs, schedules, entities and streams, which run until somebody ends them. */
    public List<GraphId> finite() {
        return graphs.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }
}
