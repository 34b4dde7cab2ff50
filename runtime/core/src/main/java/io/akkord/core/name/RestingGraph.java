package io.akkord.core.name;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.StatusReport;
import io.akkord.core.supervisor.waits.Passivation;
import java.util.Optional;

/**
 * What the index of a journal says of a graph that has ended or is passivated, so that nobody needs to read its history.
 *
 * @param wakeMillis when a passivated graph has to be woken; 0 for one that has ended
 */
public record RestingGraph(GraphStatus status, long wakeMillis) {

    /** Empty unless the graph rests. */
    public static Optional<RestingGraph> of(GraphId id, GraphView state) {
        if (!state.isEnded() && state.passivation().isEmpty()) {
            return Optional.empty();
        }
        Optional<GraphEvent.GraphPassivated> passivation = state.passivation().filter(any -> !state.isEnded());
        Optional<String> message = StatusReport.message(state, passivation.map(GraphEvent.GraphPassivated::waitsFor));
        return Optional.of(new RestingGraph(
                StatusReport.of(state, id, 0, message),
                passivation.map(event -> Passivation.wakeMillis(event)).orElse(0L)));
    }
}
