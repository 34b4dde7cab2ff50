package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.Payload;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.supervisor.host.SupervisorMessage;
import io.akkord.core.supervisor.host.WorkerAccess;
import io.akkord.simulation.check.Invariant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects one supervisor to the registry of workers and to the network. */
final class SimWorkerAccess implements WorkerAccess {
    private final World world;
    private final SimCoordinator home;
    private final Recipient<GraphCommand> mailbox;
    private @Nullable GraphCommand onChange;

    SimWorkerAccess(World world, SimCoordinator home, Recipient<GraphCommand> mailbox) {
        this.world = world;
        this.home = home;
        this.mailbox = mailbox;
        // A supervisor subscribes in its first tick, and exact time has no ticks.
        this.onChange = world.plan().isExact() ? new SupervisorMessage.ExternalReply(() -> {}) : null;
    }

    void rosterChanged() {
        if (onChange != null) {
            mailbox.tell(onChange);
        }
    }

    @Override
    public void onChange(GraphCommand command) {
        onChange = command;
    }

    @Override
    public Roster roster() {
        return home.roster();
    }

    @Override
    public boolean hasAllocator() {
        return true;
    }

    @Override
    public ClusterLoad loads() {
        return home.loads();
    }

    @Override
    public WorkerRotation rotation() {
        return home.rotation();
    }

    @Override
    public boolean isKnownDead(String workerId) {
        return world.cluster().deaths().isProven(workerId);
    }

    @Override
    public LinkCodecs codecs() {
        return LinkCodecs.NONE;
    }

    @Override
    public WorkerAccess.Connection connect(WorkerInfo info) {
        SimWorker worker = Objects.requireNonNull(world.cluster().worker(info.workerId()));
        return new WorkerAccess.Connection(
                frame -> {
                    check(frame);
                    if (!worker.isCutOff()) {
                        worker.send(info.incarnation(), frame);
                    }
                },
                true);
    }

    private void check(WorkerCommand command) {
        if (command instanceof LocalSupervisorFrame frame) {
            switch (frame.payload()) {
                case Payload.Whole(var message) -> checkMessage(message);
                case Payload.Several(var messages) -> messages.forEach(this::checkMessage);
                case Payload.Piece _ -> {}
            }
        }
    }

    private void checkMessage(Object message) {
        if (message instanceof ToWorker.Recorded recorded) {
            for (int task : recorded.tasks()) {
                require(
                        Invariant.COMMITTED_BEFORE_TOLD,
                        world.journal().rules().isRecorded(task) || world.held().hasCompletion(task),
                        () -> "task " + task + " is acknowledged before it is recorded");
            }
        }
    }
}
