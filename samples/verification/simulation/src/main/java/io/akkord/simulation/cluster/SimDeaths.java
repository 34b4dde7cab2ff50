package io.akkord.simulation.cluster;

import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.simulation.engine.SimRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * The files in which workers note what they execute. A coordinator on the same machine reads one as soon as it wonders; else
 * the worker's successor tells what it found, a while later; and now and then nobody comes by.
 */
final class SimDeaths {

    private final SimCluster cluster;
    private final List<WorkerDeath> known = new ArrayList<>();

    SimDeaths(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** A worker's process ends while it runs these bodies. By dice of their own if nothing is deadly. */
    void died(SimWorker worker, List<RunningBody> bodies) {
        WorkerDeath death = new WorkerDeath(
                worker.id(),
                "killed",
                bodies.size(),
                cluster.time().wallMillis(),
                bodies.stream().map(body -> body.row().graphId()).toList(),
                bodies.stream().mapToInt(body -> body.row().task()).toArray(),
                bodies.stream().mapToInt(body -> body.row().attempt()).toArray());
        SimRandom dice = new SimRandom(cluster.plan().seed() * 31 + worker.number());
        if (!dice.chance(0.1)) {
            cluster.time().after(dice.chance(0.5) ? 0 : dice.nanos(2 * SimRandom.SECOND), () -> tell(death));
        }
    }

    private void tell(WorkerDeath death) {
        known.add(death);
        for (SimCoordinator coordinator : cluster.coordinators().values()) {
            coordinator.happen(() -> coordinator.registry().receive(new DirectoryCommand.FoundDead(List.of(death))));
        }
    }

    /** Whether a coordinator can see that the worker's process is gone. */
    boolean isProven(String workerId) {
        SimWorker worker = cluster.worker(workerId);
        return cluster.plan().troubles().deathsKnown() && worker != null && !worker.isAlive();
    }

    /** What a coordinator knows by now. */
    List<WorkerDeath> known() {
        return List.copyOf(known);
    }
}
