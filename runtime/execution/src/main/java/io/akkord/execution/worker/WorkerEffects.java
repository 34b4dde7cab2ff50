package io.akkord.execution.worker;

import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.worker.state.WorkerPort;
import io.akkord.execution.instance.GatedTasks;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.result.ResultStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Carries out the instructions of a worker's core that concern links, inputs and results. */
public abstract class WorkerEffects implements WorkerPort, GatedTasks.Host {
    private final Worker worker;
    private final InputFetches fetches;

    protected WorkerEffects(Worker worker) {
        this.worker = worker;
        this.fetches = new InputFetches(worker);
    }

    protected abstract Links links();

    /** Returns an executor that runs an action later under the worker's lock, and then flushes the links. */
    protected abstract Executor mailbox();

    @Override
    public void toSupervisor(String graph, ToSupervisor message) {
        links().toSupervisor(graph, message);
    }

    @Override
    public boolean hasRoomToSupervisor(String graph) {
        return links().hasRoomToSupervisor(graph);
    }

    @Override
    public long nanos() {
        return worker.nanos();
    }

    @Override
    public boolean isCounted(String graph) {
        return worker.leases().isCertain(graph);
    }

    @Override
    public void toPeer(String workerId, ToPeer message) {
        links().toPeer(workerId, message);
    }

    @Override
    public Set<String> unreachable() {
        Set<String> all = fetches.notReached();
        all.addAll(links().unanswered());
        return all;
    }

    @Override
    public void knowPeers(List<WorkerAddress> peers) {
        links().knowPeers(peers);
    }

    @Override
    public long[] defineOperations(String graph, int first, List<OperationSpec> operations) {
        if (operations.isEmpty()) {
            // The first row, which decides on the graph's classes, is still to come.
            return new long[0];
        }
        return worker.openBodies(graph, operations.getFirst().program()).define(first, operations);
    }

    @Override
    public List<LambdaCandidate> candidates(String graph, int operation) {
        return worker.bodies(graph)
                .map(bodies -> bodies.code().resolver().candidates(bodies.spec(operation)))
                .orElse(List.of());
    }

    @Override
    public Map<String, String> storeWaits() {
        return worker.storeWaits().reasons();
    }

    @Override
    public void fetch(String graph, int task, int[] parts, String workerId) {
        WorkerAddress from = links().peer(workerId);
        if (from == null) {
            mailbox().execute(fetches.unavailable(graph, task, "worker " + workerId + " is not known"));
        } else {
            fetches.report(graph, fetches.fetch(from, graph, task, parts), mailbox());
        }
    }

    @Override
    public void fetchParts(String graph, int[] tasks, int[][] parts, String workerId) {
        WorkerAddress from = links().peer(workerId);
        if (from == null) {
            WorkerPort.super.fetchParts(graph, tasks, parts, workerId);
        } else {
            fetches.report(graph, fetches.fetchParts(from, graph, tasks, parts), mailbox());
        }
    }

    @Override
    public void readCheckpoint(String graph, int task, int[] parts) {
        fetches.report(graph, fetches.readCheckpoint(graph, task, parts), mailbox());
    }

    @Override
    public void store(String graph, int task, byte[] value) {
        worker.results().putEncoded(graph, task, value);
    }

    /** Larger ones were put there by their slots, as that may take a disk. */
    @Override
    public void keep(String graph, int task, @Nullable Object result, long size) {
        if (size < ResultStore.SMALL_BYTES) {
            worker.results().putSmall(graph, task, (ResultSnapshot) Objects.requireNonNull(result), size);
        }
    }

    @Override
    public byte @Nullable [] smallResult(String graph, int task) {
        return worker.results().bytesUpTo(graph, task, worker.inlineLimit()).orElse(null);
    }

    @Override
    public void release(String graph, int[] tasks) {
        if (worker.bodies(graph).isPresent()) {
            worker.results().release(graph, tasks);
        } else {
            // A body that ended late has opened the graph again.
            worker.results().closeGraph(graph);
        }
    }

    @Override
    public void releasePart(String graph, int task, int part) {
        if (worker.bodies(graph).isPresent()) {
            worker.results().parts().release(graph, task, part);
        } else {
            worker.results().closeGraph(graph);
        }
    }

    @Override
    public void dropGraph(String graph) {
        fetches.drop(graph);
        worker.dropGraph(graph);
    }

    @Override
    public void closeGraph(String graph) {
        fetches.drop(graph);
        worker.forgetGraph(graph);
    }

    @Override
    public void locked(Runnable change) {
        worker.locked(change);
    }

    @Override
    public Duration interruptGrace() {
        return worker.interruptGrace();
    }
}
