package io.akkord.core.supervisor;

import io.akkord.core.allocation.Allocator;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether a graph may give a worker more tasks. Workers are known by their places in {@link LiveCandidates}. */
final class WorkerCredit {
    /** A lone worker may queue at least this many tasks per slot, because no other worker could take them. */
    private static final int LONE_WORKER_TASKS = 1024;

    /** The horizon and the window are divided by this to give the margin between {@link #hasRoom} and {@link #takesMore}. */
    private static final int MARGIN_DIVISOR = 8;

    private final SchedulerSettings settings;
    private final WorkLedger ledger;
    private List<WorkerSession> live = List.of();
    private int[] workers = {};
    private int[] slots = {};
    private Neighbours.Worker[] others = {};
    private boolean followsLoad;

    /** While this is set, grants are the only credit. */
    private @Nullable GrantedSlots grants;

    WorkerCredit(SchedulerSettings settings, WorkLedger ledger) {
        this.settings = settings;
        this.ledger = ledger;
    }

    void reset(List<WorkerSession> live, int[] workers, int[] slots, Neighbours.Worker[] others) {
        this.live = live;
        this.workers = workers;
        this.slots = slots;
        this.others = others;
    }

    void followLoad(boolean strategyFollowsLoad) {
        followsLoad = strategyFollowsLoad;
    }

    void ration(@Nullable GrantedSlots slotsGranted) {
        grants = slotsGranted;
    }

    Load ownLoad(int candidate) {
        return ledger.load(workers[candidate]).minus(live.get(candidate).polling);
    }

    private int ready(int candidate) {
        return ledger.ready(workers[candidate]);
    }

    /** Whether a further task would begin at once, given the tasks of all graphs. */
    boolean isFree(int candidate, Footprint footprint) {
        if (!mayWaitWithoutSlot(candidate)) {
            return ready(candidate) + others[candidate].tasks() < slots[candidate];
        }
        WorkerInfo worker = live.get(candidate).info;
        Load all = others[candidate].load().plus(ownLoad(candidate));
        return all.threads(worker, false) + footprint.threadsOn(worker) <= slots[candidate]
                && all.leavesResources(worker, footprint);
    }

    private boolean mayWaitWithoutSlot(int candidate) {
        return ledger.hasResources() || !live.get(candidate).polling.parts().isEmpty();
    }

    /** A graph keeps a ready task for each slot on a worker that other graphs fill, too, since it would never get its turn otherwise. */
    private boolean lacksShare(int candidate) {
        return ready(candidate) < slots[candidate] && !others[candidate].isAvoided() && !isOverfull(candidate);
    }

    /** Hundreds of graphs that each queue tasks on every worker of a large cluster would exhaust their coordinator. */
    private boolean isOverfull(int candidate) {
        return followsLoad && workers.length >= Allocator.LARGE_CLUSTER && others[candidate].tasks() > slots[candidate];
    }

    /** Whether the worker could gain credit when other graphs leave it. */
    boolean dependsOnNeighbours(int candidate) {
        return others[candidate].isAvoided()
                || isOverfull(candidate)
                || (!lacksShare(candidate) && mayWaitWithoutSlot(candidate));
    }

    /** Answers for the tasks of one set of workers. The only worker of a set is never avoided. */
    boolean hasIdleSlot(int candidate, boolean isOnlyMember, boolean isFree) {
        boolean lacksShare = isOnlyMember ? ready(candidate) < slots[candidate] : lacksShare(candidate);
        return grants != null ? grants.hasSlot(candidate) : lacksShare || (followsLoad && isFree);
    }

    boolean hasIdleSlot(int candidate) {
        return hasIdleSlot(candidate, false, isFree(candidate, Footprint.SLOT));
    }

    /** Whether the worker needs more queued tasks. */
    boolean hasRoom(int candidate) {
        return isShort(candidate, settings.horizonMicros())
                && ledger.inFlight(workers[candidate]) < settings.window() - settings.window() / MARGIN_DIVISOR;
    }

    /** Whether the worker accepts a task while another needs one. The margin keeps neighbouring tasks together. */
    boolean takesMore(int candidate) {
        return isShort(candidate, settings.horizonMicros() + settings.horizonMicros() / MARGIN_DIVISOR)
                && ledger.inFlight(workers[candidate]) < settings.window();
    }

    private boolean isShort(int candidate, long micros) {
        if (grants != null) {
            return grants.hasRoom(candidate);
        }
        if ((followsLoad && others[candidate].isDoubted()) || isOverfull(candidate)) {
            return false;
        }
        int worker = workers[candidate];
        return ledger.micros(worker) < slots[candidate] * micros
                || (workers.length == 1 && ledger.inFlight(worker) < slots[candidate] * LONE_WORKER_TASKS);
    }
}
