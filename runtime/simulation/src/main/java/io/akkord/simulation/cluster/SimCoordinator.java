package io.akkord.simulation.cluster;

import io.akkord.core.lease.WorkerRegistry;
import io.akkord.core.liveness.AwakeTime;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.host.SupervisorSettings;
import io.akkord.simulation.engine.SimProcess;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.SimTimers;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The coordinator's process, with the production registry and catalogue. A command for the graph starts its supervisor. */
public final class SimCoordinator extends SimProcess implements WorkerRegistry.Port {
    static final String ADDRESS = "coordinator";
    static final long LEASE = 3 * SimRandom.SECOND;
    private static final long LOOK = 100 * SimRandom.MILLI;

    private final World world;
    private final long uid;
    private final AwakeTime awake;
    private final SupervisorSettings settings;
    private final WorkerRegistry registry;
    private final WorkerRotation rotation = new WorkerRotation();
    private final SimCatalogue catalogue;
    private Roster roster;
    private @Nullable SimSupervisor supervisor;
    private boolean isPublishing;

    public SimCoordinator(World world) {
        super(world.time());
        boolean isLively = !world.plan().isExact();
        this.world = world;
        this.uid = 1 + world.time().now();
        this.awake = new AwakeTime(3 * LOOK, world.time().now());
        this.settings = world.plan().supervisorSettings(ADDRESS);
        this.registry = new WorkerRegistry(
                new WorkerRegistry.Settings(ADDRESS, uid, Duration.ofNanos(LEASE), uid),
                new SimTimers(
                        world.time(),
                        this,
                        this::awakeTime,
                        isLively && world.seams().endsLeases()),
                this);
        this.roster = registry.roster();
        this.catalogue =
                new SimCatalogue(world, new SimTimers(world.time(), this, this::awakeTime, isLively), this::tell);
    }

    public void start() {
        if (!world.plan().isExact()) {
            every(LOOK, () -> awake.look(world.time().now()));
        }
        catalogue.start();
    }

    /** The time by which this process judges others; in exact time nobody does. */
    long awakeTime() {
        long now = world.time().now();
        return world.plan().isExact() ? now : awake.at(now);
    }

    public void tell(GraphCommand command) {
        SimTrace.log(world, () -> "the graph receives " + command.getClass().getSimpleName());
        if (supervisor == null) {
            supervisor = new SimSupervisor(world, this);
        }
        supervisor.deliver(command);
    }

    /** A frame also reaches the successor of its addressee, which has to reject it. */
    void workerFrame(Recipient<GraphCommand> addressee, LocalWorkerFrame frame) {
        if (supervisor != null
                && (frame.number() != GraphCommand.WorkerFrame.OBEYS_ANOTHER || addressee.equals(supervisor.self()))) {
            supervisor.deliver(world.seams().arrives(ADDRESS, frame));
        }
    }

    /** Often a question starts the next supervisor before the catalogue does. */
    void killSupervisor() {
        if (supervisor != null) {
            world.wakeUps().disturbed(world.time().wallMillis());
            supervisor.crash();
            if (world.dice().chance(0.6)) {
                after(world.dice().nanos(100 * SimRandom.MILLI), world.requests()::askAnything);
            }
        }
    }

    void supervisorStopped(List<GraphCommand> unhandled) {
        supervisor = null;
        after(0, () -> unhandled.forEach(this::tell));
    }

    @Override
    public void die() {
        super.die();
        killSupervisor();
    }

    /** The supervisor hears once of all changes that happen at the same time. */
    @Override
    public void publish(Roster changed) {
        if (!isPublishing) {
            isPublishing = true;
            after(0, () -> {
                isPublishing = false;
                roster = world.seams().published(registry.roster());
                if (supervisor != null) {
                    supervisor.workers().rosterChanged();
                }
            });
        }
    }

    @Override
    public boolean isRefusedBy(WorkerInfo worker) {
        return world.deaths().isProven(worker.workerId());
    }

    @Override
    public List<WorkerDeath> earlierDeaths() {
        return world.deaths().known();
    }

    /** Returns null while the graph has no supervisor. */
    public @Nullable SimSupervisor supervisor() {
        return supervisor;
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

    WorkerRotation rotation() {
        return rotation;
    }

    SimCatalogue catalogue() {
        return catalogue;
    }
}
