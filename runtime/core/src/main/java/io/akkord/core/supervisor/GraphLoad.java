package io.akkord.core.supervisor;

import io.akkord.api.internal.Affinity;
import io.akkord.core.load.Load;

/** What the balancer needs of a graph's dispatch policy. Workers are identified by their numbers in the graph. */
interface GraphLoad {

    /** Returns the graph's tasks that run on a worker or are ready there. */
    Load loadOn(int worker);

    /** The worker's credit has to be computed again. */
    void touch(int worker);

    /** Returns the expected run time of a task, or a negative number if nothing is known about it. */
    long knownRunMicros(int task);

    /** Returns the expected time to fetch all inputs of a task. */
    long fetchMicros(int task);

    /** A task moves to this worker, and the later tasks of its partition follow it. */
    void rebind(Affinity partition, int worker);
}
