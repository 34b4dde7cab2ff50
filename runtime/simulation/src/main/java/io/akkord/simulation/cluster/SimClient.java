package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.SubmissionReply;
import io.akkord.core.supervisor.status.StateInspector;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.engine.SimRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client that sends everything again until it is answered: the graph in parts, its extensions, the seal. */
public final class SimClient {

    private static final long PATIENCE = 300 * SimRandom.MILLI;
    private static final int PART_BYTES = 300;

    private final World world;
    private final boolean open;
    private int segment;
    private List<byte[]> parts = List.of();
    private long digest;
    private boolean sealed;
    private long request;
    private @Nullable SimSupervisor watched;
    private long quietSince;

    public SimClient(World world) {
        this.world = world;
        this.open = world.tasks().segments().size() > 1;
    }

    public void start() {
        load();
        // A local session is handed out when its worker has registered.
        if (world.plan().isOneProcess()) {
            world.time().after(100 * SimRandom.MILLI, () -> next(0));
        } else {
            next(0);
        }
        if (open && world.plan().changesFutures()) {
            new SimFutures(world, this::supervisor).start();
        }
        if (world.plan().cancelled()) {
            world.time().after(world.dice().nanos(SimRandom.SECOND), this::cancel);
        }
    }

    private void load() {
        byte[] encoded = SegmentCodec.encode(world.tasks().segments().get(segment));
        parts = SegmentCodec.parts(encoded, PART_BYTES);
        digest = SegmentCodec.digest(encoded);
    }

    private boolean hasEnded() {
        return world.journal().rules().outcome() != null;
    }

    /** Sends one part or the closing; if no answer comes, begins with the first part again. */
    private void next(int index) {
        if (hasEnded()) {
            return;
        }
        long mine = ++request;
        world.time().after(PATIENCE, () -> {
            if (request == mine) {
                next(0);
            }
        });
        SimSupervisor supervisor = supervisor();
        if (supervisor == null) {
            return;
        }
        if (world.plan().isOneProcess() && !open && index == 0) {
            supervisor.tell(() -> call(supervisor, mine));
        } else if (index < parts.size()) {
            supervisor.tell(() -> {
                int wanted = supervisor.scheduler().part(segment, index, parts.get(index));
                answer(supervisor, mine, () -> next(Math.min(wanted, parts.size())));
            });
        } else {
            supervisor.tell(() -> {
                SubmissionReply reception = close(supervisor.scheduler());
                answer(supervisor, mine, () -> closed(reception));
            });
        }
    }

    /** Sends the whole graph at once, as a caller does that waits for the result. */
    private void call(SimSupervisor supervisor, long toRequest) {
        for (int index = 0; index < parts.size(); index++) {
            supervisor.scheduler().part(0, index, parts.get(index));
        }
        SubmissionReply reception = close(supervisor.scheduler());
        supervisor.afterNextCommit(reply(toRequest, () -> closed(reception)));
    }

    private SubmissionReply close(GraphScheduler scheduler) {
        return segment == 0
                ? scheduler.submit(
                        parts.size(),
                        digest,
                        world.plan().options(),
                        open,
                        world.time().wallMillis(),
                        0)
                : scheduler.extend(segment, parts.size(), digest);
    }

    private void answer(SimSupervisor supervisor, long toRequest, Runnable then) {
        supervisor.afterRecord(reply(toRequest, then));
    }

    private Runnable reply(long toRequest, Runnable then) {
        return () -> world.time().after(world.dice().nanos(SimRandom.MILLI), () -> {
            if (request == toRequest) {
                then.run();
            }
        });
    }

    private void closed(SubmissionReply reception) {
        if (reception instanceof SubmissionReply.Refused refused) {
            require(
                    Invariant.NO_TASK_IS_LOST,
                    hasEnded() || refused.why().contains("parts have arrived"),
                    () -> "refused: " + refused.why());
            next(0);
            return;
        }
        if (reception instanceof SubmissionReply.Wanted wanted) {
            next(wanted.part());
            return;
        }
        segment++;
        request++;
        boolean more = segment < world.tasks().segments().size();
        if (more) {
            load();
            world.time().after(world.dice().nanos(300 * SimRandom.MILLI), () -> next(0));
        } else if (open) {
            world.time().after(world.dice().nanos(SimRandom.SECOND), this::seal);
        }
    }

    /** Once nothing goes wrong any more, waits until nothing is left to do, looks what is still held, and seals. */
    private void seal() {
        if (sealed || hasEnded()) {
            return;
        }
        world.time().after(PATIENCE, this::seal);
        SimSupervisor supervisor = supervisor();
        boolean quiet = supervisor != null
                && supervisor == watched
                && world.isSettled()
                && new StateInspector(supervisor.state()).isQuiet();
        watched = supervisor;
        quietSince = quiet ? quietSince : world.time().now();
        if (supervisor == null || supervisor.isCommitting()) {
            return;
        }
        if (world.plan().seed() % 2 == 0) {
            if (world.time().now() - quietSince < 8 * SimRandom.SECOND) {
                return;
            }
            FinalChecks.checkNothingUnneeded(world, supervisor.state());
        }
        supervisor.tell(() -> {
            SimFutures.wantAll(supervisor.scheduler());
            supervisor.scheduler().seal(segment - 1);
            supervisor.afterRecord(() -> sealed = true);
        });
    }

    private void cancel() {
        if (hasEnded()) {
            return;
        }
        SimSupervisor supervisor = supervisor();
        if (supervisor != null) {
            supervisor.tell(() -> supervisor
                    .scheduler()
                    .interventions()
                    .cancel("not needed any more", world.time().wallMillis()));
        }
        world.time().after(PATIENCE, this::cancel);
    }

    private @Nullable SimSupervisor supervisor() {
        SimCoordinator coordinator = world.coordinator();
        return coordinator == null || coordinator.isFrozen() ? null : coordinator.supervisor();
    }
}
