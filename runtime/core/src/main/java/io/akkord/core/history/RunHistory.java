package io.akkord.core.history;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.explain.EventSink;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.supervisor.Summaries;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.WorkerTable;
import java.util.ArrayList;
import java.util.List;

/** One life of a graph, from its events. A moment costs time in proportion to the tasks, however many events lie before it. */
public final class RunHistory implements EventSink {

    private record Entry(long wallMillis, GraphStatus status, String word, int changes) {}

    /**
     * The graph after an event.
     *
     * @param phases of each task that it had by then, as ordinals of {@link Phase}
     */
    public record Moment(long event, long wallMillis, GraphStatus status, String word, byte[] phases) {}

    private final GraphId id;
    private final GraphState past = new GraphState();
    private final GraphView state = past.view();
    private final PhaseLog phases = new PhaseLog(state);
    private final Shape shape;
    private final Runs runs = new Runs();
    private final List<Entry> entries = new ArrayList<>();
    private long first;

    public RunHistory(GraphId id, Stages stages) {
        this.id = id;
        this.shape = new Shape(state, stages);
    }

    @Override
    public void accept(long number, long wallMillis, GraphEvent event) {
        first = entries.isEmpty() ? number : first;
        past.apply(event);
        shape.grow();
        runs.accept(number, wallMillis, event);
        GraphStatus status = past.status(id, 1);
        entries.add(
                new Entry(wallMillis, status, Summaries.recorded(state, status).word(), phases.after(event)));
    }

    /** Above 1 if older events were deleted; 0 if there is none. */
    public long firstEvent() {
        return first;
    }

    /** Below the first if there is none. */
    public long lastEvent() {
        return first + entries.size() - 1;
    }

    /** @param event from the first to the last */
    public Moment after(long event) {
        Entry entry = entries.get(Math.toIntExact(event - first));
        return new Moment(
                event,
                entry.wallMillis(),
                entry.status(),
                entry.word(),
                phases.replay(entry.changes(), entry.status().tasks()));
    }

    /** For people. */
    public String describe(Runs.Mark mark) {
        return switch (mark.kind()) {
            case TASK_FAILED -> "task " + graph().key(mark.subject()) + " failed";
            case TRY_FAILED -> "an attempt of " + graph().key(mark.subject()) + " failed";
            case WORKER_LOST -> "the worker at " + workers().node(mark.subject()) + " was lost";
            case EPOCH_BEGAN -> "epoch " + mark.subject() + " began";
        };
    }

    /** By the last event, as are all that follow. */
    public CompiledGraph graph() {
        return state.graph();
    }

    public GraphView state() {
        return state;
    }

    public WorkerTable workers() {
        return state.workers();
    }

    public Shape shape() {
        return shape;
    }

    public Runs runs() {
        return runs;
    }
}
