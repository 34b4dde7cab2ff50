package io.akkord.core.load;

import io.akkord.core.liveness.WorkerInfo;
import java.util.Optional;

/**
 * What a waiting task needs of a worker that is to take it over.
 *
 * @param stepThreads the number of declared steps that a worker is assumed to run at once
 */
public record Requirement(Footprint footprint, Optional<String> role, int stepThreads) {

    /** Returns whether the task would begin at once on a worker with this load. */
    boolean isMetBy(WorkerInfo worker, Load load) {
        return load.threads(worker, footprint.step())
                        <= (footprint.step() ? stepThreads : worker.slots()) - footprint.threadsOn(worker)
                && load.leavesResources(worker, footprint)
                && (role.isEmpty() || worker.roles().contains(role.get()));
    }
}
