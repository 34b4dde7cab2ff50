package io.akkord.core.supervisor.host;

import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.Decision;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Supervisor} without an actor, for the simulator and inline sessions. Like the actor, it hands over one command at a
 * time, and none during a commit.
 */
public final class SupervisorMailbox implements Recipient<GraphCommand>, Timers {
    /** Stores what the supervisor decides. */
    public interface Owner {
        /** Appends events to the journal. If that fails or remains unconfirmed, the owner calls {@link SupervisorMailbox#stop} instead. */
        void commit(List<GraphEvent> events, Runnable confirmed);

        /** Whether the owner has handled the command itself, as it does for pruning and for pruned names. */
        boolean intercepts(GraphCommand command);

        /** @param unhandled the commands of other senders that were still in the mailbox */
        void stopped(List<GraphCommand> unhandled);
    }

    private final Timers process;
    private final Owner owner;
    private final Deque<GraphCommand> commands = new ArrayDeque<>();
    private @Nullable Supervisor supervisor;
    private boolean isScheduled;
    private boolean isCommitting;

    public SupervisorMailbox(Timers process, Owner owner) {
        this.process = process;
        this.owner = owner;
    }

    /** Starts a supervisor whose host uses this mailbox as its address and as its timers. */
    public void start(Supervisor hosted) {
        supervisor = hosted;
        hosted.start();
    }

    public boolean isCommitting() {
        return isCommitting;
    }

    @Override
    public void tell(GraphCommand command) {
        if (supervisor != null) {
            commands.add(command);
            schedule();
        }
    }

    private void schedule() {
        if (!isScheduled && !isCommitting && !commands.isEmpty()) {
            isScheduled = true;
            process.execute(this::drain);
        }
    }

    private void drain() {
        for (int left = commands.size(); left > 0 && supervisor != null && !isCommitting; left--) {
            handle(supervisor, commands.remove());
        }
        isScheduled = false;
        schedule();
    }

    private void handle(Supervisor live, GraphCommand command) {
        if (command instanceof SupervisorMessage.Expire) {
            if (!owner.intercepts(command)) {
                stop();
            }
            return;
        }
        Optional<Decision> required = live.commitRequiredBy(command);
        if (required.isPresent()) {
            commands.addFirst(command);
            commit(live, required.get());
        } else if (!owner.intercepts(command)) {
            Supervisor.Outcome outcome = live.receive(command);
            if (outcome == Supervisor.Outcome.DECIDE) {
                live.decide().ifPresent(decision -> commit(live, decision));
            } else if (outcome == Supervisor.Outcome.STOP) {
                commands.addFirst(command);
                stop();
            }
        }
    }

    private void commit(Supervisor live, Decision decision) {
        isCommitting = true;
        owner.commit(decision.events(), () -> {
            if (supervisor != null) {
                isCommitting = false;
                live.committed(decision.events());
                live.carryOut(decision);
                schedule();
            }
        });
    }

    /** Stops the supervisor while its process lives on. */
    public void stop() {
        Supervisor live = supervisor;
        if (live != null) {
            supervisor = null;
            live.stop();
            List<GraphCommand> unhandled = commands.stream()
                    .filter(command ->
                            !(command instanceof GraphCommand.Local || command instanceof GraphCommand.WorkerFrame))
                    .toList();
            commands.clear();
            owner.stopped(unhandled);
        }
    }

    @Override
    public long wallMillis() {
        return process.wallMillis();
    }

    @Override
    public long nanos() {
        return process.nanos();
    }

    @Override
    public void execute(Runnable action) {
        tell(new SupervisorMessage.Action(action));
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
        return new Scheduled(action, due -> process.after(delay, due));
    }

    @Override
    public Timer at(long wallMillis, Runnable action) {
        return new Scheduled(action, due -> process.at(wallMillis, due));
    }

    /** A timer that can also be cancelled while its action waits in the mailbox. */
    private final class Scheduled implements Timer {
        private final Timer ofProcess;
        private boolean isCancelled;

        Scheduled(Runnable action, Function<Runnable, Timer> start) {
            this.ofProcess = start.apply(() -> execute(() -> {
                if (!isCancelled) {
                    action.run();
                }
            }));
        }

        @Override
        public void cancel() {
            isCancelled = true;
            ofProcess.cancel();
        }
    }
}
