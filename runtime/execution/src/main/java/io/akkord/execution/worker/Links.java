package io.akkord.execution.worker;

import io.akkord.core.link.TickPace;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.link.PeerLinks;
import io.akkord.core.worker.link.SupervisorLinks;
import io.akkord.core.worker.link.WorkerNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a worker's core to its links. Any thread may call it. It works under the worker's lock, and sends frames
 * after releasing that lock.
 */
public final class Links {

    public static final Duration TICK = Duration.ofSeconds(1).dividedBy(TickPace.TICKS_A_SECOND);

    /** A graph is forgotten if its supervisor opens no link for this long, although its coordinator is there. */
    public static final Duration ABANDONED = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(Links.class);

    private final Worker worker;
    private final WorkerCore core;
    private final SupervisorLinks supervisors;
    private final PeerLinks peers;
    private final Queue<Runnable> leaving = new ConcurrentLinkedQueue<>();

    /** Whether the ticks have stopped. It is set under the worker's lock, and cleared after a frame was taken. */
    private final AtomicBoolean isAsleep = new AtomicBoolean();

    private final long abandonedNanos;
    private long ticks;

    public Links(Worker worker, long incarnation, WorkerNetwork network, Duration abandoned) {
        this.abandonedNanos = abandoned.toNanos();
        this.worker = worker;
        this.core = worker.core();
        this.supervisors = new SupervisorLinks(
                worker.workerId(), worker.epochs(), worker.leases(), network, leaving::add, this::deliver);
        this.peers = new PeerLinks(worker.workerId(), incarnation, network, leaving::add, core::received);
    }

    /** Takes a frame; {@link #flush} is to follow when no other one waits. False if the message is no frame. */
    public boolean take(WorkerCommand message) {
        switch (message) {
            case LocalSupervisorFrame frame -> worker.locked(() -> receive(frame));
            case LocalPeerFrame frame -> worker.locked(() -> peers.receive(frame, worker.awakeNanos()));
            case WorkerCommand.SupervisorFrame frame -> worker.locked(() -> receive(LocalSupervisorFrame.of(frame)));
            case WorkerCommand.PeerFrame frame ->
                worker.locked(() -> peers.receive(LocalPeerFrame.of(frame), worker.awakeNanos()));
            case WorkerCommand.Local _ -> {
                return false;
            }
        }
        return true;
    }

    private void receive(LocalSupervisorFrame frame) {
        if (!worker.unrecordedRows().holds(frame, supervisors.isNew(frame), this)) {
            supervisors.receive(frame, worker.nanos());
        }
    }

    /** Runs under the worker's lock. The first frame is the one for which the rows were checked. */
    void receiveHeld(List<LocalSupervisorFrame> frames, boolean areRowsLost) {
        if (worker.links() != this) {
            return;
        }
        LocalSupervisorFrame first = frames.getFirst();
        if (areRowsLost && supervisors.isNew(first)) {
            core.discard(first.graph());
            LOG.warn(
                    "graph {}: the database no longer has a result that was not recorded yet, so this worker gives up its attempts",
                    first.graph());
        }
        supervisors.receive(first, worker.nanos());
        frames.stream().skip(1).forEach(this::receive);
    }

    private void deliver(String graph, ToWorker message) {
        worker.unrecordedRows().heard(graph, message);
        core.received(graph, message);
        // The core drops a graph before it opens another branch.
        worker.trustedResults().heard(graph, message);
    }

    /** Sends what has gathered after a burst of messages. Completions are included only if {@code report} is set. */
    public void flush(boolean report) {
        worker.locked(() -> {
            if (report) {
                core.report();
            }
            core.flush();
            long now = worker.nanos();
            supervisors.flush(now);
            peers.flush(worker.awakeAt(now));
        });
        leave();
    }

    /**
     * Does the periodic work, and is to be followed by {@link #flush}.
     *
     * @return false if the worker is idle, and needs no further {@link #TICK} until it {@linkplain #wakes wakes}
     */
    public boolean tick(boolean maySleep) {
        boolean[] sleeps = new boolean[1];
        worker.locked(() -> {
            if (++ticks % TickPace.TICKS_A_SECOND == 0) {
                core.reportExecuting();
                sleeps[0] = maySleep && worker.epochs().isEmpty() && supervisors.isEmpty() && peers.isIdle();
                isAsleep.set(sleeps[0]);
            }
            supervisors.tick(worker.nanos());
            peers.tick(worker.awakeNanos());
            supervisors.abandoned(abandonedNanos, worker.awakeNanos()).forEach(this::abandon);
        });
        leave();
        return !sleeps[0];
    }

    /** Returns whether the ticks had stopped, in which case the caller starts them again. Call it after each frame. */
    public boolean wakes() {
        return isAsleep.get() && isAsleep.compareAndSet(true, false);
    }

    private void abandon(String graph) {
        core.received(graph, new ToWorker.CloseGraph());
        worker.forgetGraph(graph);
        LOG.warn("graph {} no longer has a supervisor; this worker discards its tasks and results", graph);
    }

    private void leave() {
        for (Runnable frame = leaving.poll(); frame != null; frame = leaving.poll()) {
            frame.run();
        }
    }

    /** Links under a registration are void. */
    public void registrationEnded(long registration) {
        worker.locked(() -> supervisors.registrationEnded(registration, worker.awakeNanos()));
    }

    void toSupervisor(String graph, ToSupervisor message) {
        supervisors.send(graph, message);
    }

    /** See {@link SupervisorLinks#isAnswered}. */
    boolean isAnswered(String graph, SupervisorLinks.Probe probe) {
        boolean[] isAnswered = new boolean[1];
        worker.locked(() -> isAnswered[0] = supervisors.isAnswered(graph, probe));
        return isAnswered[0];
    }

    boolean hasRoomToSupervisor(String graph) {
        return supervisors.hasRoom(graph);
    }

    void toPeer(String workerId, ToPeer message) {
        peers.send(workerId, message);
    }

    void knowPeers(List<WorkerAddress> addresses) {
        peers.know(addresses);
    }

    /** Ids of workers that do not answer. */
    List<String> unanswered() {
        return peers.unanswered(worker.awakeNanos());
    }

    @Nullable
    WorkerAddress peer(String workerId) {
        return peers.address(workerId);
    }
}
