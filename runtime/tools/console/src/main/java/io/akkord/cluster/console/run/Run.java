package io.akkord.cluster.console.run;

import io.akkord.actors.measure.Measurement;
import io.akkord.api.GraphId;
import io.akkord.core.explain.EventSink;
import io.akkord.core.history.RunHistory;
import io.akkord.core.history.Stages;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.replay.StoredEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** What was read of one life of a graph: all its events, and its history. One thread at a time. */
public final class Run {

    private static final int BYTES_A_TASK = 300;
    private static final int BYTES_AN_EVENT = 300;

    private static final List<Stages> STAGES = ServiceLoader.load(Stages.class, Run.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    private final GraphId id;
    private final MeasurementCache measured;
    private final RunHistory history;
    private final List<StoredEvent<GraphEvent>> events = new ArrayList<>();
    private long eventBytes;

    Run(GraphId id, MeasurementCache measured) {
        this.id = id;
        this.measured = measured;
        this.history = new RunHistory(
                id,
                operation -> STAGES.stream()
                        .flatMap(known -> known.describe(operation).stream())
                        .findFirst());
    }

    /** Of the heap, about. An event is there as it was stored, and decoded. */
    long bytes() {
        return eventBytes + (long) BYTES_A_TASK * history.graph().taskCount();
    }

    /** Of all nodes and graphs, as far as they are read. */
    public List<Measurement> measurements() {
        return measured.known();
    }

    void add(StoredEvent<GraphEvent> stored) {
        history.accept(stored.number(), stored.wallMillis(), stored.event());
        events.add(stored);
        eventBytes += BYTES_AN_EVENT + 2L * stored.size();
    }

    /** Whether there is nothing but the record of a deletion. */
    boolean isEmpty() {
        return events.isEmpty() || events.getLast().event() instanceof GraphEvent.GraphPruned;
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
