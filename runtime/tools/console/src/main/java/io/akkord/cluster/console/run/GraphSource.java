package io.akkord.cluster.console.run;

import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.graph.StreamListEntry;
import io.akkord.cluster.cli.output.Json;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.StoredEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The journal or cluster from which the console reads graphs. Safe for use by several threads, which may wait. */
public interface GraphSource extends GraphPage.Source, AutoCloseable {

    /** The events of one graph, verified, from the first on. For one thread at a time. */
    interface Feed {

        /**
         * Hands over those that have come since the last call.
         *
         * @throws io.akkord.persistence.store.HistoryChangedException if they do not follow those before: a new feed begins anew
         */
        Optional<Damage> readOn(Consumer<StoredEvent<GraphEvent>> each);
    }

    /** The session on the cluster; empty for a closed journal. */
    Optional<ClusterSession> session();

    /** Whether more may come. */
    default boolean isLive() {
        return session().isPresent();
    }

    /** The state of the stream with these rounds, of which the oldest comes first. It is empty if they cannot be read now. */
    Optional<StreamListEntry> stream(String name, List<GraphStatus> rounds);

    /** An encoded result from the checkpoint store; empty if it is not there intact. */
    Optional<byte[]> storedResult(GraphId graph, int task);

    /** As {@code akkord nodes --json}; none of a closed journal. */
    List<Json> nodes();

    Feed follow(GraphId graph);

    /** Changes when a feed of the graph has something new; it reads no event. */
    long version(GraphId graph);

    MeasurementCache measured();

    @Override
    void close();
}
