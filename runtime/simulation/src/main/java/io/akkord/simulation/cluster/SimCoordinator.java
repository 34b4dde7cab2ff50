package io.akkord.simulation.cluster;

import io.akkord.core.liveness.AwakeTime;
import io.akkord.core.liveness.LeaseTable;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToSupervisor;
import io.akkord.simulation.engine.SimProcess;
import io.akkord.simulation.engine.SimRandom;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The coordinator's process: the directory of workers, and the graph's supervisor, which has lives of its own. */
public final class SimCoordinator extends SimProcess {

    static final long LEASE = 3 * SimRandom.SECOND;
    private static final long TICK = 250 * SimRandom.MILLI;
    private static final long LOOK = 100 * SimRandom.MILLI;

    private final World world;
    private final AwakeTime awake;
    private final LeaseTable leases;
    private @Nullable SimSupervisor supervisor;
    private boolean publishing;
    private boolean passivated;

    public SimCoordinator(World world) {
        super(world.time());
        this.world = world;
        this.awake = new AwakeTime(3 * LOOK, world.time().now());
        this.leases = new LeaseTable(LEASE, 1 + world.time().now());
    }

    public void start() {
        if (!world.plan().isExact()) {
            every(LOOK, () -> awake.look(world.time().now()));
            every(TICK, this::tick);
        }
        wakeSupervisor();
    }

    /** The time by which this process judges others; in exact time nobody does. */
    long awakeTime() {
        long now = world.time().now();
        return world.plan().isExact() ? now : awake.at(now);
    }

    private void tick() {
        if (world.seams().endsLeases() && !leases.tick(awakeTime()).isEmpty()) {
            publish();
        }
    }

    /** A new life of the supervisor, from the journal. */
    private void wakeSupervisor() {
        SimSupervisor next = new SimSupervisor(world, this);
        supervisor = next;
        next.start();
        next.workers(world.seams().registered(leases.workers()), leases.leaving());
    }

    /** The supervisor ends at once, whatever it was doing; another one is started after a while. */
    void killSupervisor() {
        if (supervisor != null) {
            supervisor.end();
            supervisor = null;
            after(world.dice().nanos(200 * SimRandom.MILLI), this::wakeSupervisor);
        }
    }

    /** The graph only waits, and has no supervisor until its time comes or a signal arrives. */
    void passivate(long wakeMillis) {
        Objects.requireNonNull(supervisor).end();
        supervisor = null;
        passivated = true;
        long millis = Math.min(wakeMillis - world.time().wallMillis(), Integer.MAX_VALUE);
        after(Math.max(0, millis) * SimRandom.MILLI, this::wakeIfPassivated);
    }

    void wakeIfPassivated() {
        if (passivated) {
            passivated = false;
            wakeSupervisor();
        }
    }

    /** The present supervisor; null between two lives. */
    @Nullable
    public SimSupervisor supervisor() {
        return supervisor;
    }

    @Override
    public void die() {
        super.die();
        if (supervisor != null) {
            supervisor.end();
            supervisor = null;
        }
    }

    /** @param sentNanos when the worker sent it */
    void beat(SimWorker from, WorkerInfo worker, long sentNanos) {
        long number = worker.registration();
        if (number == 0) {
            number = leases.register(worker, awakeTime()).registration();
            publish();
        } else if (!leases.heartbeat(worker.workerId(), number, awakeTime())) {
            number = 0;
        }
        long answer = number;
        if (!from.lease().isCutOff()) {
            world.network().carry(from, () -> from.lease().registered(worker.incarnation(), answer, sentNanos));
        }
    }

    /** A worker says that it is about to leave. */
    void announced(String workerId, long registration) {
        if (leases.announce(workerId, registration)) {
            publish();
        }
    }

    /** A worker says that it leaves. */
    void left(String workerId) {
        if (leases.leave(workerId).isPresent()) {
            publish();
        }
    }

    /** Once for all that happens at the same time. */
    private void publish() {
        if (!publishing) {
            publishing = true;
            after(0, () -> {
                publishing = false;
                if (supervisor != null) {
                    supervisor.workers(world.seams().registered(leases.workers()), leases.leaving());
                }
            });
        }
    }

    void workerFrame(
            String workerId,
            long epoch,
            long registration,
            long number,
            @Nullable ToSupervisor content,
            long acknowledged) {
        if (supervisor != null) {
            supervisor.frame(workerId, epoch, registration, number, content, acknowledged);
        }
    }
}
