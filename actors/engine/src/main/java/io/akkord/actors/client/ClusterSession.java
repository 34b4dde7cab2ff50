package io.akkord.actors.client;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.core.access.Pass;
import io.akkord.core.explain.Explanation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A session on a cluster, which also knows the graphs of others. */
public interface ClusterSession extends Session {

    /**
     * From now on graphs take the code of their program with them.
     *
     * @param caller the class that opens the session, in this thread
     */
    void sendCodeOf(Class<?> caller);

    /** From now on graphs are made for worker processes that this program has started with its class path. */
    void useChildProcesses();

    /**
     * A view of this session whose graphs get the code and the owner of that graph, even after it is deleted. It is this session
     * itself unless the cluster has the newest version. It is not to be closed.
     */
    Session withProgramOf(GraphId graph);

    /**
     * A view of this session whose requests pass the guard under another name, also on a node. It is not to be closed.
     *
     * @param pass one that {@link ClusterAdmin#identify} has accepted, because the session keeps a client for each
     */
    ClusterSession onBehalfOf(Pass pass);

    /** For operators; it ends with this session. */
    ClusterAdmin admin();

    /** Open graphs, and the last that ended. */
    CompletionStage<List<GraphStatus>> recentGraphs();

    /**
     * Asks a node to leave in good order. May be repeated, to see whether it has.
     *
     * @param node its address as {@code host:port}, or its worker's id
     * @return empty while the node is there and about to leave; the nodes that there are if it is not, or not any more;
     *     fails with {@link AkkordException} if it must not
     */
    CompletionStage<Optional<List<String>>> askToLeave(String node);

    /** Ends the graphs whose callers wait in {@code compute}; completes when that is recorded, or cannot be for now. */
    CompletionStage<Void> endCalls();

    /** Why a task of a graph ran where and when; fails with {@link GraphNotFoundException} if there is no such task. */
    CompletionStage<Explanation> explain(GraphId graph, String task);

    /** Sets the pool, the priority and the weight that the settings give this session. */
    void shareByDefault(Sharing values);
}
