package io.akkord.core.name;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.graph.Provenance;
import io.akkord.core.supervisor.Passivation;
import io.akkord.core.supervisor.Summaries;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.StatusReport;
import java.util.List;
import java.util.Optional;

/**
 * What the index of a journal says of a graph that has ended or is passivated, so that nobody needs to read its history.
 *
 * @param wakeMillis when a passivated graph has to be woken; 0 for any other
 * @param endedMillis 0 unless it has ended
 * @param provenance empty if its client has not said
 */
public record RestingGraph(
        GraphStatus status,
        long wakeMillis,
        long endedMillis,
        Optional<Provenance> provenance,
        ListedGraph.Details details) {

    /** Empty unless the graph rests. */
    public static Optional<RestingGraph> of(GraphId id, GraphView state) {
        return state.isEnded() || state.passivation().isPresent() ? Optional.of(asItIs(id, state)) : Optional.empty();
    }

    /** Whether the graph was passivated while it waited for a slot. */
    public boolean isQueued() {
        return wakeMillis < Passivation.QUEUED;
    }

    /** The same for any graph that has no supervisor. */
    public static RestingGraph asItIs(GraphId id, GraphView state) {
        Optional<GraphEvent.GraphPassivated> passivation = state.passivation().filter(any -> !state.isEnded());
        Optional<String> message = StatusReport.message(state, passivation.map(GraphEvent.GraphPassivated::waitsFor));
        return new RestingGraph(
                StatusReport.of(state, id, 0, message),
                passivation.map(event -> Passivation.wakeMillis(event)).orElse(0L),
                state.endedMillis(),
                Summaries.provenance(state),
                Summaries.details(state));
    }

    /**
     * The graph as an operator sees it, without the time of its submission.
     *
     * @param pause why the graph does not go on if it has not ended; empty if it goes on when it is due
     */
    public GraphSummary summary(String coordinator, Optional<String> pause) {
        Condition condition =
                pause.isPresent() || status.attribute(GraphStatus.PAUSED_SINCE).isPresent()
                        ? Condition.PAUSED
                        : Condition.WAITING;
        return new GraphSummary(
                pause.filter(any -> !status.state().isFinal())
                        .map(this::pausedBy)
                        .orElse(status),
                status.state() == GraphStatus.State.RUNNING ? condition : Condition.NONE,
                provenance,
                0,
                endedMillis,
                coordinator,
                List.of());
    }

    /** As {@link #summary}, for a search. */
    public ListedGraph listed(String coordinator, Optional<String> pause) {
        return ListedGraph.of(summary(coordinator, pause), details);
    }

    private GraphStatus pausedBy(String pause) {
        return new GraphStatus(
                status.id(),
                status.state(),
                status.tasks(),
                status.recorded(),
                status.dispatched(),
                status.failed(),
                status.recomputed(),
                status.attemptsLost(),
                status.epoch(),
                status.workers(),
                Optional.of(pause + status.message().map(own -> "; " + own).orElse("")),
                status.attributes().without(GraphStatus.RETRYING_SINCE));
    }
}
