package io.akkord.actors.worker;

import akka.actor.typed.ActorRef;
import io.akkord.api.Limit;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.worker.Links;
import io.akkord.execution.worker.WorkerEffects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The dataflow's effects: messages through the attached actor, everything else through the host. */
final class HostEffects extends WorkerEffects {

    private final WorkerHost host;

    private volatile @Nullable WorkerShell shell;

    HostEffects(WorkerHost host) {
        super(host);
        this.host = host;
    }

    @Override
    protected Links links() {
        return shell().links();
    }

    @Override
    protected Executor mailbox() {
        ActorRef<WorkerCommand> actor = shell().self();
        return action -> actor.tell(new WorkerMessage.Fetched(action));
    }

    void attach(WorkerShell attached, ActorRef<WorkerCommand> self) {
        shell = attached;
    }

    private WorkerShell shell() {
        return Objects.requireNonNull(shell, "no worker actor is attached");
    }

    /** Sends what is due; from any thread. */
    void send(PendingSend due) {
        WorkerShell attached = shell;
        if (attached != null && due != PendingSend.NOTHING) {
            attached.send(due == PendingSend.REPORT);
        }
    }

    /** Takes what other nodes have sent; for slots that wait awake. */
    void poll() {
        WorkerShell attached = shell;
        if (attached != null) {
            attached.poll();
        }
    }

    /** The slot sleeps, or has a task that takes longer than a moment. */
    void stopPolling() {
        WorkerShell attached = shell;
        if (attached != null) {
            attached.stopPolling();
        }
    }

    /** Ends the worker's actor, whose node starts anew. */
    void broken(Throwable why) {
        WorkerShell attached = shell;
        if (attached != null) {
            attached.self().tell(new WorkerMessage.Broken(why));
        }
    }

    @Override
    public boolean isPaused() {
        return host.results().isFull() || host.space().isAtLeast(SpaceLevel.NO_DISPATCH);
    }

    @Override
    public Permit permit(List<Limit> limits, Precedence precedence) {
        return host.permits()
                .client()
                .permit(limits, precedence, () -> shell().self().tell(new WorkerMessage.Flush()));
    }

    /** Has a task actor carry a run that a slot has; from any thread. */
    void carry(BodyRun run) {
        shell().carry(run);
    }

    @Override
    public List<RunningBody> running(long leastMicros) {
        List<RunningBody> running = new ArrayList<>();
        long now = System.nanoTime();
        for (BodyRun run : host.supply().assignment().runs()) {
            long micros = (now - run.beganNanos()) / 1000;
            if (!run.isReported() && run.endNanos() == 0 && micros >= leastMicros) {
                running.add(new RunningBody(run.row(), micros));
            }
        }
        return running;
    }

    @Override
    public void stop(TaskRow row) {
        for (BodyRun run : host.supply().assignment().runs()) {
            if (run.row() == row) {
                shell().stop(run, row);
            }
        }
    }

    @Override
    public void retryLater(TaskRow row, long millis) {
        shell().retryLater(row, millis);
    }

    @Override
    public void recallAll() {
        host.supply().assignment().runs().stream()
                .filter(run -> !run.isReported())
                .forEach(BodyRun::recall);
    }

    @Override
    public Duration leaveTimeout() {
        return host.settings().worker().leaveTimeout();
    }
}
