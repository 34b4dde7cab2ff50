package io.akkord.actors.membership;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.load.WorkerHealth;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.execution.clock.AwakeClock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the directory of this node last published, for whoever cannot wait for an answer. Safe for use by several threads. */
public final class LatestWorkers {

    private record LocalWorker(String path, ActorRef<WorkerCommand> actor) {}

    private volatile @Nullable LocalWorker local;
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

    /** Counts the registered workers that are excluded from some operation. */
    public int excluded() {
        Set<String> ids = loads.health().exclusions(AwakeClock.nanoTime()).stream()
                .map(WorkerHealth.Exclusion::workerId)
                .collect(Collectors.toSet());
        return (int) latest.workers().stream()
                .filter(worker -> ids.contains(worker.workerId()))
                .count();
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

    /** Akka caches only remote paths, and every graph of a local session asks for the same one. */
    public ActorRef<WorkerCommand> actorOf(WorkerInfo worker, ActorSystem<?> system) {
        LocalWorker known = local;
        if (known != null && known.path().equals(worker.path())) {
            return known.actor();
        }
        ActorRef<WorkerCommand> actor = ActorRefResolver.get(system).resolveActorRef(worker.path());
        if (system.address().hasLocalScope()) {
            local = new LocalWorker(worker.path(), actor);
        }
        return actor;
    }
}
