package io.akkord.simulation.cluster;

import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.liveness.SleeplessTime;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.CoreInspector;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.link.PeerLinks;
import io.akkord.core.worker.slots.WorkerSettings;
import io.akkord.simulation.engine.SimProcess;
import io.akkord.simulation.engine.SimRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A worker's process: the core, slots and results, and the actor system around them, which may start anew. */
public final class SimWorker extends SimProcess {

    static final Map<String, Integer> RESOURCES = Map.of("memory", 3);
    private static final int TICKS_A_SECOND = 10;
    /** Completions gather over some flushes. */
    private static final int FLUSHES_WITH_A_SILENT_ONE = 4;

    private final World world;
    private final int number;
    private final String id;
    private final SimPort port;
    private final WorkerCore core;
    private final boolean upgraded;
    private final SleeplessTime sleepless;
    private final LeaseTimes leases = new LeaseTimes(this::leaseNanos);
    private final Map<String, Long> epochs = new HashMap<>();
    private long incarnation;
    private SimLeaseHolder lease;
    private SimWorkerLinks links;
    private boolean isCutOff;

    private boolean flushAsked;
    private @Nullable Runnable whenLeft;
    private long ticks;
    private long flushes;

    SimWorker(World world, int number) {
        super(world.time());
        this.world = world;
        this.number = number;
        this.upgraded = world.code().isUpgraded();
        this.id = "worker-" + number;
        this.port = new SimPort(world, this);
        this.sleepless = new SleeplessTime(world.time().now(), world.time().wallMillis());
        this.lease = new SimLeaseHolder(world, this, leases);
        this.links = new SimWorkerLinks(world, this, epochs, leases);
        WorkerSettings settings = new WorkerSettings(
                world.plan().cluster().slots(), RESOURCES, world.plan().unrecordedLimit(), 1 << 20);
        this.core = new WorkerCore(settings, world.seams().port(port));
    }

    @Override
    public void die() {
        world.deaths().died(this, port.running(0));
        super.die();
        if (world.plan().isOneProcess()) {
            Optional.ofNullable(world.coordinator()).ifPresent(SimCoordinator::killSupervisor);
            world.held().lost();
            Optional.ofNullable(world.workflow())
                    .ifPresent(rules -> rules.signals().forgetGivenAhead());
        }
    }

    /** Whether it runs the graph with the new code. */
    boolean isUpgraded() {
        return world.code().isUpgraded(upgraded, port.operations());
    }

    void start() {
        startSystem();
        if (!world.plan().isExact()) {

            every(100 * SimRandom.MILLI, this::tick);
        }
    }

    /** The actor system starts anew: links and everything in its mailboxes are gone. */
    void startSystem() {
        incarnation = world.time().now() + 1;
        SimTrace.log(world, () -> id + " starts its system");
        lease.crash();
        lease = new SimLeaseHolder(world, this, leases);
        links = new SimWorkerLinks(world, this, epochs, leases);
        flushAsked = false;
        core.reattached();
        actorAfter(world.delay(20 * SimRandom.MILLI, 0), lease::findCoordinator);
    }

    /** It is told to leave: it says so, and ends when it may. */
    void leave(Runnable left) {
        whenLeft = left;
        lease.client.announceLeave();
    }

    boolean isLeaving() {
        return whenLeft != null;
    }

    /** Whether a supervisor knows it. */
    boolean isLinked() {
        return !links.supervisors.isEmpty();
    }

    private void leaveIfItMay() {
        Runnable left = whenLeft;
        if (left != null && isLinked() && core.mayLeave()) {
            SimTrace.log(world, () -> id + " leaves");
            if (!CoreInspector.hasGraph(core, World.GRAPH)) {
                world.journal().rules().leftUnheard(id);
            }
            lease.client.stop();
            die();
            left.run();
        }
    }

    /** Its place in the list of all workers. */
    int number() {
        return number;
    }

    String id() {
        return id;
    }

    long incarnation() {
        return incarnation;
    }

    /** While it is cut off, nothing passes between this worker and the coordinator. */
    void cutOff(boolean value) {
        isCutOff = value;
    }

    boolean isCutOff() {
        return isCutOff;
    }

    /** The monotonic clock stands while the machine sleeps, but not while only the worker is stopped. */
    long leaseNanos() {
        long monotonic =
                world.plan().machinesSleep() ? awakeNanos() : world.time().now();
        return world.seams().leaseTime(sleepless, monotonic, world.time().wallMillis());
    }

    void forgetGraph(String graph) {
        epochs.remove(graph);
        leases.forget(graph);
    }

    /** Whether its lease has certainly not ended. */
    boolean isCounted() {
        return world.plan().isExact() || world.seams().trusts(leases);
    }

    public SimPort port() {
        return port;
    }

    public WorkerCore core() {
        return core;
    }

    PeerLinks peers() {
        return links.peers;
    }

    /** To the present actor, if it is still the one when the time comes. */
    void actorAfter(long nanos, Runnable action) {
        long to = incarnation;
        after(nanos, () -> {
            if (incarnation == to) {
                action.run();
                askFlush();
            }
        });
    }

    /** To whichever actor is there when the time comes. */
    void hostAfter(long nanos, Runnable action) {
        after(nanos, () -> {
            action.run();
            askFlush();
        });
    }

    /** What gathers in a burst of arrivals is sent at its end. */
    void askFlush() {
        if (!flushAsked) {
            flushAsked = true;
            long to = incarnation;
            after(world.delay(20 * SimRandom.MICRO, 0), () -> {
                if (incarnation == to) {
                    flush();
                }
            });
        }
    }

    private void flush() {
        flushAsked = false;
        if (world.plan().isExact() || ++flushes % FLUSHES_WITH_A_SILENT_ONE != 0) {
            core.report();
        }
        core.flush();
        port.slots().fill();
        links.peers.flush(awakeNanos());
        links.supervisors.flush(world.time().now());
    }

    private void tick() {
        core.settle();
        if (++ticks % TICKS_A_SECOND == 0) {
            core.reportExecuting();
        }
        leaveIfItMay();
        core.report();
        lease.findCoordinator();
        links.peers.tick(awakeNanos());
        links.supervisors.tick(world.time().now());
        askFlush();
    }

    /** Sends a frame to this worker. A peer's frame also reaches a later actor system, which has to reject it. */
    void send(long toIncarnation, WorkerCommand command) {
        WorkerCommand frame = SimWorkerLinks.local(command);
        if (world.seams().sends(id, frame)) {
            world.network().carry(this, () -> {
                if (toIncarnation == incarnation || frame instanceof LocalPeerFrame) {
                    links.receive(world.seams().arrives(id, frame));
                    askFlush();
                }
            });
        }
    }

    void toSupervisor(ToSupervisor message) {
        SimTrace.log(world, () -> id + " says " + SimTrace.show(message));
        ToSupervisor said = world.seams().reported(id, message);
        if (said != null) {
            world.noteMessage(said);
            links.supervisors.send(World.GRAPH, said);
        }
    }

    boolean hasRoomToSupervisor() {
        return links.supervisors.hasRoom(World.GRAPH);
    }

    @Override
    public String toString() {
        return id + (isAlive() ? isFrozen() ? " frozen " : " " : " dead ") + CoreInspector.describe(core) + "running "
                + core.running() + ", epochs " + epochs;
    }
}
