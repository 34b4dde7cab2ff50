package io.akkord.core.catalogue;

import io.akkord.core.allocation.Allocator;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;

/** Connects the {@link Allocator} to supervisors, to the workers and to the waking of passivated graphs. */
final class SlotAllocation {
    private final Timers timers;
    private final CatalogueHost host;
    private final GraphWaker waker;
    private final ClusterLoad loads;
    private final Allocator allocator;

    /** Changes that arrive together are read once, and none is read until a graph has made a claim. */
    private volatile boolean isOutdated = true;

    private boolean isAllocationDue;
    private boolean isInUse;

    SlotAllocation(Timers timers, CatalogueHost host, GraphWaker waker) {
        this.timers = timers;
        this.host = host;
        this.waker = waker;
        this.loads = host.loads();
        this.allocator = new Allocator(timers.wallMillis() + 1, host.pools(), waker::wakeNow);
        loads.contention().allocatorIsHere();
        waker.leaveAlone(allocator::isParked);
        loads.onCapacityChange(() -> {
            if (!isOutdated) {
                isOutdated = true;
                timers.execute(this::readWorkers);
            }
        });
    }

    private void readWorkers() {
        if (isOutdated) {
            isOutdated = false;
            allocator.workers(loads.available(), timers.nanos());
            isInUse = true;
            allocateSoon();
        }
    }

    /** All claims that are in the mailbox now are decided together. */
    private void allocateSoon() {
        if (isInUse && !isAllocationDue) {
            isAllocationDue = true;
            timers.execute(() -> {
                isAllocationDue = false;
                allocator.allocate(timers.nanos());
            });
        }
    }

    void recover() {
        allocator.recover(timers.nanos());
    }

    /** Returns false for a command that is not about slots. */
    boolean handle(CatalogueCommand command) {
        switch (command) {
            case CatalogueCommand.ClaimSlots(var claim, var replyTo) -> {
                Recipient<CatalogueReply> supervisor = replyTo;
                readWorkers();
                allocator.claim(claim, answer -> supervisor.tell(new CatalogueReply.Allocated(answer)), timers.nanos());
            }
            case CatalogueCommand.QueueGraph(var claim, var wallMillis) -> {
                readWorkers();
                unpark(claim.graph());
                waker.passivated(claim.graph(), wallMillis);
                allocator.park(claim, timers.nanos());
            }
            case CatalogueCommand.ReleaseSlots release -> release(release.graph());
            case CatalogueCommand.EnterGraph _,
                    CatalogueCommand.LeaveGraph _,
                    CatalogueCommand.GraphAwake _,
                    CatalogueCommand.GraphAsleep _,
                    CatalogueCommand.WakeLater _,
                    CatalogueCommand.GraphGone _,
                    CatalogueCommand.GraphStays _,
                    CatalogueCommand.ListGraphs _,
                    CatalogueCommand.ToArbiter _,
                    CatalogueCommand.AdmitGraph _,
                    CatalogueCommand.ReportUsage _,
                    CatalogueCommand.Local _ -> {
                return false;
            }
        }
        allocateSoon();
        return true;
    }

    /** The graph has been woken for another reason than its turn. */
    void unpark(String graph) {
        allocator.unpark(graph, timers.nanos());
    }

    void release(String graph) {
        allocator.release(graph, timers.nanos());
    }

    void eachSecond() {
        host.onPools(allocator.eachSecond(timers.nanos()));
        allocator.allocate(timers.nanos());
    }

    int usedBy(String owner) {
        return allocator.usedBy(owner);
    }
}
