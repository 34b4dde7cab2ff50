package io.akkord.actors.worker;

import akka.actor.typed.ActorRef;
import io.akkord.api.Limit;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerPort;
import io.akkord.execution.instance.GatedTasks;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.result.ResultStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The dataflow's effects: messages through the attached actor, everything else through the host. */
final class HostEffects implements WorkerPort, GatedTasks.Host {

    private final WorkerHost host;
    private final InputFetches fetches;

    private volatile @Nullable WorkerShell shell;

    HostEffects(WorkerHost host) {
        this.host = host;
        this.fetches = new InputFetches(host);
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
    public void toSupervisor(String graph, ToSupervisor message) {
        shell().links().toSupervisor(graph, message);
    }

    @Override
    public boolean hasRoomToSupervisor(String graph) {
        return shell().links().hasRoomToSupervisor(graph);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public boolean isPaused() {
        return host.results().isFull() || host.space().isAtLeast(SpaceLevel.NO_DISPATCH);
    }

    @Override
    public boolean isCounted(String graph) {
        return host.leases().isCertain(graph);
    }

    @Override
    public Permit permit(List<Limit> limits, Precedence precedence) {
        return host.permits().client().permit(limits, precedence, () -> shell().self()
                .tell(new WorkerMessage.Flush()));
    }

    @Override
    public void toPeer(String workerId, ToPeer message) {
        shell().links().toPeer(workerId, message);
    }

    @Override
    public Set<String> unreachable() {
        Set<String> all = fetches.notReached();
        all.addAll(shell().links().unanswered());
        return all;
    }

    @Override
    public void knowPeers(List<WorkerAddress> peers) {
        shell().links().knowPeers(peers);
    }

    @Override
    public long[] defineOperations(String graph, int first, List<OperationSpec> operations) {
        if (operations.isEmpty()) {
            // The first row, which decides on the graph's classes, is still to come.
            return new long[0];
        }
        return host.openBodies(graph, operations.get(0).program()).define(first, operations);
    }

    @Override
    public void useVersion(String graph, int version) {
        host.bodies(graph).ifPresent(bodies -> bodies.useVersion(version));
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
    public Map<String, String> storeWaits() {
        return host.storeWaits().reasons();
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
    public void fetch(String graph, int task, int[] parts, String workerId) {
        WorkerAddress from = shell().links().peer(workerId);
        if (from == null) {
            shell().self()
                    .tell(new WorkerMessage.InputUnavailable(graph, task, "worker " + workerId + " is not known"));
        } else {
            fetches.fetch(from, graph, task, parts).thenAccept(shell().self()::tell);
        }
    }

    @Override
    public void fetchParts(String graph, int[] tasks, int[][] parts, String workerId) {
        WorkerAddress from = shell().links().peer(workerId);
        if (from == null) {
            WorkerPort.super.fetchParts(graph, tasks, parts, workerId);
        } else {
            fetches.fetchParts(from, graph, tasks, parts).thenAccept(shell().self()::tell);
        }
    }

    @Override
    public void readCheckpoint(String graph, int task, int[] parts) {
        fetches.readCheckpoint(graph, task, parts).thenAccept(shell().self()::tell);
    }

    @Override
    public void store(String graph, int task, byte[] value) {
        host.results().putEncoded(graph, task, value);
    }

    /** Larger ones were put there by their slots, as that may take a disk. */
    @Override
    public void keep(String graph, int task, @Nullable Object result, long size) {
        if (size < ResultStore.SMALL_BYTES) {
            host.results().putSmall(graph, task, (ResultSnapshot) Objects.requireNonNull(result), size);
        }
    }

    @Override
    public byte @Nullable [] smallResult(String graph, int task) {
        return host.results()
                .bytesUpTo(graph, task, host.settings().worker().inlineLimit())
                .orElse(null);
    }

    @Override
    public void release(String graph, int[] tasks) {
        if (host.bodies(graph).isPresent()) {
            host.results().release(graph, tasks);
        } else {
            // A body that ended late has opened the graph again.
            host.results().closeGraph(graph);
        }
    }

    @Override
    public void releasePart(String graph, int task, int part) {
        if (host.bodies(graph).isPresent()) {
            host.results().parts().release(graph, task, part);
        } else {
            host.results().closeGraph(graph);
        }
    }

    @Override
    public void dropGraph(String graph) {
        host.dropGraph(graph);
    }

    @Override
    public void closeGraph(String graph) {
        host.forgetGraph(graph);
    }

    @Override
    public void locked(Runnable change) {
        host.locked(change);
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

    @Override
    public Duration interruptGrace() {
        return host.settings().worker().interruptGrace();
    }
}
