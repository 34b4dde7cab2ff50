package io.akkord.cluster.console.run;

import io.akkord.api.GraphId;
import io.akkord.core.explain.EventSink;
import io.akkord.core.history.RunHistory;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.replay.StoredEvent;
import java.util.ArrayList;
import java.util.List;

/** What was read of one life of a graph: all its events, and its history. One thread at a time. */
public final class Run {

    private final GraphId id;
    private final RunHistory history;
    private final List<StoredEvent<GraphEvent>> events = new ArrayList<>();

    Run(GraphId id) {
        this.id = id;
        this.history = new RunHistory(id);
    }

    void add(StoredEvent<GraphEvent> stored) {
        history.accept(stored.number(), stored.wallMillis(), stored.event());
        events.add(stored);
    }

    /** Whether there is nothing but the record of a deletion. */
    boolean isEmpty() {
        return events.isEmpty() || events.get(events.size() - 1).event() instanceof GraphEvent.GraphPruned;
    }

    public GraphId id() {
        return id;
    }

    public RunHistory history() {
        return history;
    }

    /** Those of these numbers that there are; valid until the next one is added. */
    public List<StoredEvent<GraphEvent>> events(long from, long to) {
        return events.subList(index(from), Math.max(index(from), index(to + 1)));
    }

    private int index(long number) {
        return (int) Math.max(0, Math.min(events.size(), number - history.firstEvent()));
    }

    /** Gives an analysis all events up to one. */
    public <S extends EventSink> S replay(long last, S analysis) {
        events(0, last).forEach(stored -> analysis.accept(stored.number(), stored.wallMillis(), stored.event()));
        return analysis;
    }
}
