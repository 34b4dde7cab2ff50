package io.akkord.execution.inline.store;

import io.akkord.api.GraphId;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The encoded events of one graph, which are numbered from 1. */
final class MemoryHistory {
    /** @param resting empty unless the graph is passivated or has ended */
    record IndexEntry(boolean isSubmitted, Optional<RestingGraph> resting) {}

    private final GraphId id;
    private final EventCodec codec;
    private final List<Object> events = new ArrayList<>();
    private long firstNumber = 1;
    private @Nullable IndexEntry entry;

    MemoryHistory(GraphId id, EventCodec codec) {
        this.id = id;
        this.codec = codec;
    }

    void append(List<Object> encoded) {
        events.addAll(encoded);
        entry = null;
    }

    GraphEvent event(long number) {
        return codec.decode(events.get(Math.toIntExact(number - firstNumber)));
    }

    void cutBefore(long number) {
        if (number > firstNumber) {
            events.subList(0, Math.toIntExact(number - firstNumber)).clear();
            firstNumber = number;
        }
    }

    GraphState replay() {
        GraphState state = new GraphState();
        events.forEach(event -> state.apply(codec.decode(event)));
        return state;
    }

    /** The entry is derived on demand, because it is rarely needed unless the coordinator crashes. */
    IndexEntry indexEntry() {
        if (entry == null) {
            GraphView state = replay().view();
            entry = new IndexEntry(state.isSubmitted(), RestingGraph.of(id, state));
        }
        return entry;
    }
}
