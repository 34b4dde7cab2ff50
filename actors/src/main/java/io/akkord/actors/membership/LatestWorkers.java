package io.akkord.actors.membership;

import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.load.ClusterLoad;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** What the directory of this node last published, for whoever cannot wait for an answer. Safe for use by several threads. */
public final class LatestWorkers {

    private volatile Roster latest = new Roster(0, List.of(), Set.of(), List.of(), List.of());
    private final AtomicLong lost = new AtomicLong();
    private final WorkerRotation rotation = new WorkerRotation();
    private final ClusterLoad loads = new ClusterLoad();

    public ClusterLoad loads() {
        return loads;
    }

    /** The order in which the graphs of this coordinator see the workers. */
    public WorkerRotation rotation() {
        return rotation;
    }

    /** How many workers' leases have run out; those that left in good order do not count. */
    public long lost() {
        return lost.get();
    }

    void countLost() {
        lost.incrementAndGet();
    }

    public Roster get() {
        return latest;
    }

    void set(Roster now) {
        latest = now;
    }
}
