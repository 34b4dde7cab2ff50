package io.akkord.simulation.cluster;

import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.liveness.SleeplessTime;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.load.LoadByCoordinator;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.CoreInspector;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.link.PeerLinks;
import io.akkord.core.worker.slots.WorkerSettings;
import io.akkord.simulation.engine.SimProcess;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.Plan;
import io.akkord.simulation.scenario.WorkerSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A worker's process: the core, slots and results, and the actor system around them, which may start anew. */
public final class SimWorker extends SimProcess {

    private static final int TICKS_A_SECOND = 10;
    /** Completions gather over some flushes. */
    private static final int FLUSHES_WITH_A_SILENT_ONE = 4;

    private final SimCluster cluster;
    private final int number;
    private final String id;
    private final WorkerSpec spec;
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
    private long occupiedUntil;
    private long ticks;
    private long flushes;

    SimWorker(SimCluster cluster, int number, WorkerSpec spec) {
        super(cluster.time());
        this.cluster = cluster;
        this.number = number;
        this.spec = spec;
        this.upgraded = cluster.worlds().stream().anyMatch(world -> world.code().isUpgraded());
        this.id = "worker-" + number;
        this.port = new SimPort(cluster, this);
        this.sleepless = new SleeplessTime(cluster.time().now(), cluster.time().wallMillis());
        this.lease = new SimLeaseHolder(cluster, this, leases);
        this.links = new SimWorkerLinks(cluster, this, epochs, leases);
        WorkerSettings settings = new WorkerSettings(
                spec.slots(), spec.resources(), cluster.plan().unrecordedLimit(), 1 << 20);
        this.core = new WorkerCore(settings, cluster.seams().port(port));
    }

    @Override
    public void die() {
        cluster.deaths().died(this, port.running(0));
        super.die();
        if (cluster.plan().isOneProcess()) {
            World world = cluster.world(World.GRAPH);
            world.killSupervisor();
            world.held().lost();
            Optional.ofNullable(world.workflow())
                    .ifPresent(rules -> rules.signals().forgetGivenAhead());
        }
    }

    /** Whether it runs the graph with the new code. */
    boolean isUpgraded(World world) {
        return world.code().isUpgraded(upgraded, port.operations(world.name()));
    }

    /** The bodies that begin from now on take this many times as long. */
    public void slowDown(int factor) {
        port.slots().slowDown(factor);
    }

    /** The bodies that begin from now on throw at once. */
    public void breakDown() {
        port.slots().breakDown();
    }

    /** No task begins for this time, as if the tasks of another coordinator had all slots. */
    void occupyFor(long nanos) {
        occupiedUntil = cluster.time().now() + nanos;
    }

    boolean isOccupied() {
        return cluster.time().now() < occupiedUntil;
    }

    WorkerSpec spec() {
        return spec;
    }

    void start() {
        startSystem();
        if (!cluster.plan().isExact()) {

            every(100 * SimRandom.MILLI, this::tick);
        }
    }

    /** The actor system starts anew: links and everything in its mailboxes are gone. */
    void startSystem() {
        incarnation = cluster.time().now() + 1;
        SimTrace.log(cluster, () -> id + " starts its system");
        lease.crash();
        lease = new SimLeaseHolder(cluster, this, leases);
        links = new SimWorkerLinks(cluster, this, epochs, leases);
        flushAsked = false;
        core.reattached();
        actorAfter(cluster.delay(20 * SimRandom.MILLI, 0), lease::findCoordinators);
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
            SimTrace.log(cluster, () -> id + " leaves");
            cluster.worlds().stream()
                    .filter(world -> !CoreInspector.hasGraph(core, world.name()))
                    .forEach(world -> world.journal().rules().leftUnheard(id));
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
                cluster.plan().machinesSleep() ? awakeNanos() : cluster.time().now();
        return cluster.seams().leaseTime(sleepless, monotonic, cluster.time().wallMillis());
    }

    void forgetGraph(String graph) {
        epochs.remove(graph);
        leases.forget(graph);
    }

    /** Whether its lease has certainly not ended. */
    boolean isCounted(String graph) {
        return cluster.plan().isExact() || cluster.seams().trusts(leases, graph);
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
            after(cluster.delay(20 * SimRandom.MICRO, 0), () -> {
                if (incarnation == to) {
                    flush();
                }
            });
        }
    }

    private void flush() {
        flushAsked = false;
        if (cluster.plan().pace() != Plan.Pace.LIVELY || ++flushes % FLUSHES_WITH_A_SILENT_ONE != 0) {
            core.report();
        }
        core.flush();
        port.slots().fill();
        links.peers.flush(awakeNanos());
        links.supervisors.flush(cluster.time().now());
    }

    private void tick() {
        core.settle();
        if (++ticks % TICKS_A_SECOND == 0) {
            core.reportExecuting();
        }
        LoadByCoordinator load = core.surveyLoad(leases::registrationOf);
        lease.measured(
                isOccupied() && !load.equals(LoadByCoordinator.NONE)
                        ? new LoadByCoordinator(
                                Map.of(LoadByCoordinator.NOBODY, Load.NONE.plus(Footprint.SLOT, spec.slots())))
                        : load);
        leaveIfItMay();
        core.report();
        lease.findCoordinators();
        links.peers.tick(awakeNanos());
        links.supervisors.tick(cluster.time().now());
        askFlush();
    }

    /** Sends a frame to this worker. A peer's frame also reaches a later actor system, which has to reject it. */
    void send(long toIncarnation, WorkerCommand command) {
        WorkerCommand frame = SimWorkerLinks.local(command);
        if (cluster.seams().sends(id, frame)) {
            cluster.network().carry(this, () -> {
                if (toIncarnation == incarnation || frame instanceof LocalPeerFrame) {
                    links.receive(cluster.seams().arrives(id, frame));
                    askFlush();
                }
            });
        }
    }

    void toSupervisor(String graph, ToSupervisor message) {
        SimTrace.log(cluster, graph, () -> id + " says " + SimTrace.show(message));
        ToSupervisor said = cluster.seams().reported(id, message);
        if (said != null) {
            cluster.noteMessage(said);
            links.supervisors.send(graph, said);
        }
    }

    boolean hasRoomToSupervisor(String graph) {
        return links.supervisors.hasRoom(graph);
    }

    @Override
    public String toString() {
        return id + (isAlive() ? isFrozen() ? " frozen " : " " : " dead ") + CoreInspector.describe(core) + "running "
                + core.running() + ", epochs " + epochs;
    }
}
