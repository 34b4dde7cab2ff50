package io.akkord.simulation.cluster;

import io.akkord.core.lease.WorkerRegistry;
import io.akkord.core.liveness.AwakeTime;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.supervisor.host.SupervisorSettings;
import io.akkord.simulation.engine.SimProcess;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.SimTimers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A coordinator's process, with the production registry and, on the first one, the catalogue. A command for a graph starts its supervisor. */
public final class SimCoordinator extends SimProcess implements WorkerRegistry.Port {
    /** Keeps the registrations of different coordinators apart, since a worker knows them only by their numbers. */
    private static final long UID_STRIDE = 1L << 50;

    static final long LEASE = 3 * SimRandom.SECOND;
    private static final long LOOK = 100 * SimRandom.MILLI;

    private final SimCluster cluster;
    private final int number;
    private final String address;
    private final long uid;
    private final AwakeTime awake;
    private final SupervisorSettings settings;
    private final WorkerRegistry registry;
    private final WorkerRotation rotation = new WorkerRotation();
    private final ClusterLoad loads = new ClusterLoad();
    private final @Nullable SimCatalogue catalogue;
    private final Map<World, SimSupervisor> supervisors = new LinkedHashMap<>();
    private Roster roster;
    private boolean isPublishing;

    SimCoordinator(SimCluster cluster, int number) {
        super(cluster.time());
        boolean isLively = !cluster.plan().isExact();
        this.cluster = cluster;
        this.number = number;
        this.address = number == 0 ? "coordinator" : "coordinator-" + number;
        this.uid = number * UID_STRIDE + 1 + cluster.time().now();
        this.awake = new AwakeTime(3 * LOOK, cluster.time().now());
        this.settings = cluster.plan().supervisorSettings(address, cluster.users(), cluster.pools());
        this.registry = new WorkerRegistry(
                new WorkerRegistry.Settings(address, uid, Duration.ofNanos(LEASE), uid),
                new SimTimers(
                        cluster.time(),
                        this,
                        this::awakeTime,
                        isLively && cluster.seams().endsLeases()),
                loads,
                this);
        this.roster = registry.roster();
        this.catalogue = number > 0
                ? null
                : new SimCatalogue(cluster, new SimTimers(cluster.time(), this, this::awakeTime, isLively), loads);
    }

    void start() {
        if (!cluster.plan().isExact()) {
            every(LOOK, () -> awake.look(cluster.time().now()));
        }
        if (catalogue != null) {
            catalogue.start();
        }
    }

    /** The time by which this process judges others; in exact time nobody does. */
    long awakeTime() {
        long now = cluster.time().now();
        return cluster.plan().isExact() ? now : awake.at(now);
    }

    public void tell(World world, GraphCommand command) {
        SimTrace.log(world, () -> "the graph receives " + command.getClass().getSimpleName());
        SimSupervisor supervisor = supervisors.get(world);
        if (supervisor == null) {
            supervisor = new SimSupervisor(world, this);
            supervisors.put(world, supervisor);
        }
        supervisor.deliver(command);
    }

    /** A frame also reaches the successor of its addressee, which has to reject it. */
    void workerFrame(SimSupervisor.Address addressee, LocalWorkerFrame frame) {
        SimSupervisor supervisor = supervisors.get(addressee.world());
        if (supervisor != null
                && (frame.number() != GraphCommand.WorkerFrame.OBEYS_ANOTHER || addressee.equals(supervisor.self()))) {
            supervisor.deliver(cluster.seams().arrives(address, frame));
        }
    }

    /** Often a question starts the next supervisor before the catalogue does. */
    void killSupervisor(World world) {
        SimSupervisor supervisor = supervisors.get(world);
        if (supervisor != null) {
            world.wakeUps().disturbed(cluster.time().wallMillis());
            supervisor.crash();
            if (cluster.dice().chance(0.6)) {
                after(cluster.dice().nanos(100 * SimRandom.MILLI), world.requests()::askAnything);
            }
        }
    }

    void supervisorStopped(World world, List<GraphCommand> unhandled) {
        supervisors.remove(world);
        after(0, () -> unhandled.forEach(command -> tell(world, command)));
    }

    @Override
    public void die() {
        super.die();
        List.copyOf(supervisors.keySet()).forEach(this::killSupervisor);
        cluster.coordinators().remove(number);
    }

    /** Each supervisor hears once of all changes that happen at the same time. */
    @Override
    public void publish(Roster changed) {
        if (!isPublishing) {
            isPublishing = true;
            after(0, () -> {
                isPublishing = false;
                roster = cluster.seams().published(registry.roster());
                List.copyOf(supervisors.values())
                        .forEach(supervisor -> supervisor.workers().rosterChanged());
            });
        }
    }

    @Override
    public boolean isRefusedBy(WorkerInfo worker) {
        return cluster.deaths().isProven(worker.workerId());
    }

    @Override
    public List<WorkerDeath> earlierDeaths() {
        return cluster.deaths().known();
    }

    /** Returns null while the graph has no supervisor. */
    @Nullable
    SimSupervisor supervisor(World world) {
        return supervisors.get(world);
    }

    String address() {
        return address;
    }

    long uid() {
        return uid;
    }

    SupervisorSettings settings() {
        return settings;
    }

    WorkerRegistry registry() {
        return registry;
    }

    Roster roster() {
        return roster;
    }

    ClusterLoad loads() {
        return loads;
    }

    WorkerRotation rotation() {
        return rotation;
    }

    @Nullable
    SimCatalogue catalogue() {
        return catalogue;
    }
}
