package io.akkord.cluster.console.run;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.view.SessionView;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.graph.StreamListEntry;
import io.akkord.cluster.cli.node.NodesCommand;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.node.ForwardingSession;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.replay.HistoryVerifier;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.JournalStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A cluster, asked as any client asks it. Its coordinators hand over records, and analyse nothing. */
public final class RunningCluster implements GraphSource {

    private final Supplier<ClusterSession> session;

    private final MeasurementCache measured =
            new MeasurementCache((file, offset) -> admin().measurements(file, offset));

    /** @param session asked at every call */
    public RunningCluster(Supplier<ClusterSession> session) {
        this.session = session;
    }

    /** @throws SettingsException if the session has no cluster, not even one in this process */
    public static RunningCluster of(Session session) {
        Session inner = SessionView.unwrap(session);
        while (inner instanceof ForwardingSession forwarding) {
            inner = SessionView.unwrap(forwarding.inner());
        }
        if (inner instanceof ClusterSession cluster) {
            return new RunningCluster(() -> cluster);
        }
        throw new SettingsException(
                "this session keeps no journal that a console could show; use Akkord.local() or Akkord.connect()");
    }

    private ClusterAdmin admin() {
        return session.get().admin();
    }

    @Override
    public Optional<ClusterSession> session() {
        return Optional.of(session.get());
    }

    @Override
    public GraphPage search(GraphQuery query, String cursor, int limit) {
        return admin().search(query, cursor, limit);
    }

    @Override
    public Optional<StreamListEntry> stream(String name, List<GraphStatus> rounds) {
        return StreamListEntry.of(name, session.get(), () -> rounds);
    }

    @Override
    public Optional<byte[]> storedResult(GraphId graph, int task) {
        return admin().storedResult(graph, task);
    }

    @Override
    public List<Json> nodes() {
        return admin().nodes().stream().map(NodesCommand::json).toList();
    }

    @Override
    public long version(GraphId graph) {
        return admin().journal().highestSequenceNumber(JournalOptions.historyOf(graph.value()));
    }

    @Override
    public MeasurementCache measured() {
        return measured;
    }

    /** What does not fit the chain that was read may be another history, as after a restore: only from its first event on is it damaged. */
    @Override
    public Feed follow(GraphId graph) {
        String history = JournalOptions.historyOf(graph.value());
        JournalStore store = admin().journal();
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

    /** The session is its opener's. */
    @Override
    public void close() {}
}
