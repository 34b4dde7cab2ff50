package io.akkord.cluster.console.run;

import io.akkord.api.GraphId;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.graph.Answers;
import io.akkord.cluster.cli.graph.ListCommand;
import io.akkord.cluster.cli.node.NodesCommand;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.replay.HistoryVerifier;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.JournalStore;
import java.util.List;

/** A cluster, asked as any client asks it. Its coordinators hand over records, and analyse nothing. */
public record RunningCluster(ClusterAccess access) implements Source {

    @Override
    public boolean isLive() {
        return true;
    }

    @Override
    public List<Json> graphs() {
        return access.admin().describe(Answers.of(access.graphs())).stream()
                .map(ListCommand::json)
                .toList();
    }

    @Override
    public List<Json> nodes() {
        return access.admin().nodes().stream().map(NodesCommand::json).toList();
    }

    /** What does not fit the chain that was read may be another history, as after a restore: only from its first event on is it damaged. */
    @Override
    public Feed follow(GraphId graph) {
        String history = JournalOptions.historyOf(graph.value());
        JournalStore store = access.admin().journal();
        HistoryVerifier<GraphEvent> verifier = new HistoryVerifier<>(history, GraphEventSchema.INSTANCE, null);
        return each -> {
            long known = verifier.head().number();
            if (verifier.damage().isPresent()) {
                return verifier.damage();
            }
            store.refresh(history);
            store.forEachBehind(history, known, entry -> verifier.next(entry).ifPresent(each));
            if (known > 0 && (verifier.damage().isPresent() || store.highestSequenceNumber(history) < known)) {
                throw new HistoryChangedException(history, known);
            }
            return verifier.damage();
        };
    }

    /** The access is its opener's. */
    @Override
    public void close() {}
}
