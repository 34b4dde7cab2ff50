package io.akkord.cluster.cli.journal;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.graph.StatusView;
import io.akkord.cluster.cli.output.Json;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.supervisor.Summaries;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What a journal says of one graph, by applying its events one by one.
 *
 * @param status as of the last event that is intact
 * @param events how many those are; 0 if the graph was deleted, and only the record of that is left
 * @param damage why there are not more
 */
public record GraphPast(GraphStatus status, long events, Optional<Damage> damage, ListedGraph listed) {

    /** All graphs of a journal but those that are deleted, by their ids. */
    public static List<GraphPast> all(GraphJournal journal) {
        List<GraphPast> all = new ArrayList<>();
        for (String graph : JournalOptions.graphs(journal)) {
            String id = JournalOptions.historyOf(graph);
            journal.readAgainIfChanged(id, () -> all.add(read(journal, id)));
        }
        all.removeIf(past -> past.events() == 0 && past.damage().isEmpty());
        return all;
    }

    public Json json() {
        return StatusView.counts(status).put("events", events).put("message", status.message());
    }

    static GraphPast read(GraphJournal journal, String persistenceId) {
        GraphState state = new GraphState();
        AtomicLong last = new AtomicLong();
        Optional<Damage> damage = journal.forEach(persistenceId, GraphEventSchema.INSTANCE, stored -> {
            state.apply(stored.event());
            last.set(stored.event() instanceof GraphEvent.GraphPruned ? 0 : stored.number());
        });
        GraphStatus status = offline(state, new GraphId(JournalOptions.graphOf(persistenceId)));
        GraphStatus shown = damage.map(found -> damaged(status, found)).orElse(status);
        return new GraphPast(
                shown,
                last.get(),
                damage,
                ListedGraph.of(Summaries.recorded(state.view(), shown), Summaries.details(state.view())));
    }

    /** The state without the advice that only a running cluster can use. */
    static GraphStatus offline(GraphState state, GraphId id) {
        return state.status(id, 1);
    }

    private static GraphStatus damaged(GraphStatus status, Damage damage) {
        return new GraphStatus(
                status.id(),
                GraphStatus.State.DAMAGED,
                status.tasks(),
                status.recorded(),
                status.dispatched(),
                status.failed(),
                status.recomputed(),
                status.attemptsLost(),
                status.epoch(),
                status.workers(),
                Optional.of(damage.message()));
    }
}
