package io.akkord.cluster.node;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.core.explain.Explanation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Provides a session together with cluster-wide operations, such as listing graphs and draining nodes. Implementations
 * are thread-safe.
 */
public interface ClusterAccess extends AutoCloseable {

    /** Returns the session. Call {@link #close} on this object instead of closing the session directly. */
    Session session();

    /** Requests the status of every graph that the coordinators know. */
    CompletionStage<List<GraphStatus>> graphs();

    /**
     * Asks a node to leave the cluster gracefully, as it would on a termination signal. Repeat the call to check
     * whether the node has left.
     *
     * @param node the node's address as {@code host:port}
     * @return a stage with an empty value while the node is still leaving, or with the current nodes if the node is not
     *     a member; the stage fails with {@link io.akkord.api.AkkordException} if the node is the only coordinator
     */
    CompletionStage<Optional<List<String>>> askToLeave(String node);

    /**
     * Requests an explanation of where and when a task ran, based on the coordinator's journal.
     *
     * @param task the key of the task within the graph
     */
    CompletionStage<Explanation> explain(GraphId graph, String task);

    /** Returns the administrative interface for nodes, graph conditions and the journal. */
    default ClusterAdmin admin() {
        return ((ClusterSession) session()).admin();
    }

    /** Releases the resources that were started for this object. Durable graphs are not cancelled. */
    @Override
    void close();
}
