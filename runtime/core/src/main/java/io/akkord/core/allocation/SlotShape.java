package io.akkord.core.allocation;

import io.akkord.api.StableHash;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a task occupies, and where it may run. Workers are identified by their {@linkplain #keyOf keys}.
 *
 * @param only the one worker that may run it, or {@link #ANY}
 */
public record SlotShape(Footprint footprint, Optional<String> role, long only, Set<Long> excluded) {
    public static final long ANY = 0;

    public static final SlotShape PLAIN = new SlotShape(Footprint.SLOT, Optional.empty(), ANY, Set.of());

    /** A declared step takes no slot, so it is claimed only under a quota. */
    public static final SlotShape STEP = new SlotShape(Footprint.STEP, Optional.empty(), ANY, Set.of());

    /** Returns a hash of a worker's id, which keeps the claims of graphs on thousands of workers small. */
    public static long keyOf(String workerId) {
        return workerId.chars().asLongStream().reduce(1, StableHash::draw) | 1;
    }

    /** Whether the worker could run the task if it were idle and not excluded. */
    public boolean suits(WorkerInfo worker) {
        return worker.resources().containsKey(WorkerInfo.UNRESTRICTED)
                || (footprint.slots() <= worker.slots()
                        && Load.NONE.leavesResources(worker, footprint)
                        && (role.isEmpty() || worker.roles().contains(role.get())));
    }

    public SlotShape without(Set<Long> workers) {
        if (workers.isEmpty()) {
            return this;
        }
        Set<Long> all = new TreeSet<>(excluded);
        all.addAll(workers);
        return new SlotShape(footprint, role, only, all);
    }
}
