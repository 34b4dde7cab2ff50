package io.akkord.core.supervisor.host;

import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.Route;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.WorkerCommand;

/** How a supervisor finds and reaches workers. */
public interface WorkerAccess {
    /** @param isLocal whether messages reach the worker as objects */
    record Connection(Route<WorkerCommand> route, boolean isLocal) {}

    /** What the directory last published, so that the first decision of a graph need not wait for an answer. */
    Roster roster();

    WorkerRotation rotation();

    /** Returns the load that all graphs put on the workers. */
    ClusterLoad loads();

    /** Whether the catalogue hands out the slots of these workers. */
    default boolean hasAllocator() {
        return false;
    }

    /** Has the command sent to the supervisor after each change of the roster, until the supervisor stops. */
    void onChange(GraphCommand command);

    /** Whether the worker's process is proven to be gone, so that nobody needs to wait for it. */
    boolean isKnownDead(String workerId);

    Connection connect(WorkerInfo worker);

    LinkCodecs codecs();

    /** A worker reports that it obeys another supervisor of the graph, which has this epoch. */
    default void obeysAnother(long epoch) {}
}
