package io.akkord.actors.node;

import io.akkord.actors.access.AccessPolicy;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.allocation.Pools;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.space.SpaceLimits;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.space.SpaceGauge;
import io.akkord.execution.transfer.PortRange;
import io.akkord.persistence.store.JournalBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Everything that a node's actors need to know, read and checked at start. Defaults and allowed ranges stand in
 * {@code reference.conf}.
 *
 * @param allow what may run here: entries {@code package.*}, {@code Class}, or {@code Class#method(signature)}
 */
public record NodeSettings(
        Coordinator coordinator,
        Worker worker,
        Transfer transfer,
        Storage storage,
        List<String> allow,
        Code code,
        AccessPolicy access) {

    /** The roles of nodes, as members of the cluster have them. */
    public static final String COORDINATOR = "coordinator";

    public static final String WORKER = "worker";

    /** So long after the end of a graph its bodies may still run. */
    public Duration untilBodiesEnd() {
        return coordinator.lease().plus(worker.interruptGrace());
    }

    /**
     * What becomes of the code that programs send.
     *
     * @param stores whether a coordinator takes it
     * @param runs whether a worker does
     * @param kept directory of a worker's copies
     */
    public record Code(boolean stores, boolean runs, Path kept) {}

    /**
     * Settings of supervisors and the worker directory.
     *
     * @param lease a worker without a heartbeat for this long is lost
     * @param adoptionGrace how long a new supervisor waits for workers that its journal names, before it takes them as
     *     lost
     * @param window dispatched and unfinished tasks a worker may have
     * @param scheduling what decides where and when tasks go
     * @param clientLease an open graph without its client for this long is cancelled
     * @param lockLease a process that is silent for this long loses its locks and its places of limits
     * @param snapshotEvery events between snapshots
     * @param keepEvents events of a graph under way that stay at least; 0 for all
     * @param retention which graphs that have ended are kept
     */
    public record Coordinator(
            Duration lease,
            Duration adoptionGrace,
            int window,
            Scheduling scheduling,
            Duration clientLease,
            Duration lockLease,
            int snapshotEvery,
            int keepEvents,
            RetentionPolicy retention,
            Pools pools,
            AdmissionPolicy admission) {}

    /**
     * What decides where and when tasks go.
     *
     * @param horizon expected work ahead of each slot
     * @param unsatisfiableAfter a task that no worker may run fails after so long
     * @param priorityAgeing waiting that outweighs one point of priority under the ordering {@code PRIORITY}
     * @param bandwidth bytes a second that the network between two workers is taken to carry
     * @param rootMemoryPercent share of the workers' memory that results may fill before tasks without inputs stand back
     * @param executingDeaths at so many deaths of its worker's process while it runs, a task is not run again
     * @param acceptsChangedCode whether a graph takes changed code without an operator
     */
    public record Scheduling(
            Duration horizon,
            Duration unsatisfiableAfter,
            Duration priorityAgeing,
            long bandwidth,
            int rootMemoryPercent,
            int executingDeaths,
            boolean acceptsChangedCode) {}

    /**
     * Settings of a worker.
     *
     * @param slots tasks that run at the same time
     * @param stepThreads declared steps that run at the same time outside of the slots
     * @param resources named counters that tasks may ask for
     * @param labels what it has beside its roles; tasks may ask for either
     * @param graphOrdering which graph's tasks run first
     * @param heartbeat pause between two heartbeats
     * @param orphanAfter without an answer from any coordinator for this long, the worker starts its actor system anew
     * @param orphanTimeout without a coordinator for this long, the worker's process ends
     * @param leaveTimeout how long a worker that is told to end waits for its tasks, and for others to take its results
     * @param interruptGrace how long an interrupted body may take to come back before its slot is replaced
     * @param stuckLimit at so many bodies that do not come back the worker leaves
     * @param waitingLimit so many bodies keep a thread while they wait for other tasks
     * @param inlineLimit results up to this many bytes travel in messages and the journal
     * @param unrecordedLimit completions that may wait for the journal before nothing new is started
     * @param unrecordedBytes as above, in bytes of inline results
     * @param memoryLimit bytes of results kept in memory before they spill to disk
     * @param workingMemory bytes that running operations may fill before they spill
     * @param allowedFiles absolute folders and URLs that collections may reach; {@code *} for all
     * @param runTasks false for a worker that acknowledges tasks without running them, to measure everything else
     * @param captureOutput whether it keeps what tasks print
     */
    public record Worker(
            int slots,
            int stepThreads,
            Map<String, Integer> resources,
            Set<String> labels,
            GraphOrdering graphOrdering,
            Duration heartbeat,
            Duration orphanAfter,
            Duration orphanTimeout,
            Duration leaveTimeout,
            Duration interruptGrace,
            int stuckLimit,
            int waitingLimit,
            int inlineLimit,
            int unrecordedLimit,
            long unrecordedBytes,
            long memoryLimit,
            long workingMemory,
            List<String> allowedFiles,
            boolean runTasks,
            boolean captureOutput) {

        public Worker {
            resources.keySet().forEach(name -> UnicodeText.requireWellFormed("the worker's resource", name));
            labels.forEach(name -> UnicodeText.requireWellFormed("the worker's label", name));
        }
    }

    /**
     * The channel on which large results travel between nodes.
     *
     * @param host address to listen on; loopback unless TLS is on
     * @param port 0 for any free one of the range
     * @param range of all ports of the node that no setting names
     * @param handshake begins each connection, in both directions
     */
    public record Transfer(String host, int port, PortRange range, Handshake handshake) {

        /** Why its port is not to be had, and what to do. */
        public String cannotListen(IOException why) {
            return "akkord.transfer: cannot listen on " + host + (port == 0 ? "" : ":" + port) + ": " + why.getMessage()
                    + "; " + range.remedy("akkord.transfer.port", port);
        }
    }

    /**
     * Where things are kept.
     *
     * @param backend what keeps the journal and the snapshots of coordinators
     * @param journal directory of a LevelDB journal
     * @param snapshots directory of the snapshots beside it
     * @param checkpoints directory or bucket that all nodes share
     * @param spill directory of one worker
     * @param executing directory of this machine with the files that say what its workers execute
     * @param limits what to do when their disks fill
     * @param bytesPerSecond how fast results are stored durably, to choose which are
     */
    public record Storage(
            JournalBackend backend,
            Path journal,
            Path snapshots,
            StoreLocation checkpoints,
            Path spill,
            Path executing,
            SpaceLimits limits,
            long bytesPerSecond) {

        /** The space of the disks of these directories, and of the checkpoints unless they are in a bucket. */
        public SpaceGauge spaceBeside(Path... directories) {
            List<Path> all = Stream.concat(Stream.of(directories), checkpoints.directory().stream())
                    .toList();
            return all.isEmpty() ? SpaceGauge.unlimited() : SpaceGauge.of(all, limits);
        }

        /** The space of where coordinators write on this machine. */
        public SpaceGauge coordinatorSpace() {
            return backend.isShared()
                    ? spaceBeside()
                    : spaceBeside(journal, snapshots)
                            .withBallast(journal.resolveSibling(journal.getFileName() + "-ballast"));
        }

        /** On a coordinator's disk, spilling must also leave what it needs to admit new graphs. */
        public DiskReserve spillReserve() {
            boolean isShared = Stream.concat(Stream.of(journal, snapshots), checkpoints.directory().stream())
                    .anyMatch(directory -> SpaceGauge.mayShareDisk(directory, spill));
            long needed = isShared ? limits.admission() : limits.dispatch();
            return new DiskReserve(spill, needed + Math.max(needed / 4, limits.dispatch()), limits.dispatch());
        }
    }
}
