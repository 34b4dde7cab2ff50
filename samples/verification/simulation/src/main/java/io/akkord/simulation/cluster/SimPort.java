package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.Limit;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerPort;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Value;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.store.SimResultStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A worker's effects: slots, result store, fetches. What outlives its actor system. */
public final class SimPort implements WorkerPort {

    /** How long a fetch from somebody who does not answer takes to fail on the average; three times as long at most. */
    private static final long PATIENCE = 2 * SimRandom.SECOND;

    private final SimCluster cluster;
    private final SimWorker worker;
    private final SimSlots slots;
    private final SimResultStore results;
    private final Map<String, List<OperationSpec>> operationTables = new HashMap<>();

    SimPort(SimCluster cluster, SimWorker worker) {
        this.cluster = cluster;
        this.worker = worker;
        this.results = new SimResultStore(
                cluster.plan().cluster().memoryBytes(), cluster.plan().inlineLimit());
        this.slots = new SimSlots(cluster, worker, this);
    }

    public SimResultStore results() {
        return results;
    }

    private int key(String graph, int task) {
        return cluster.world(graph).key(task);
    }

    List<OperationSpec> operations(String graph) {
        return operationTables.getOrDefault(graph, List.of());
    }

    OperationSpec operation(String graph, int row) {
        List<OperationSpec> operations = operations(graph);
        require(
                Invariant.TASK_IS_WHOLE,
                row < operations.size(),
                () -> "operation " + row + " is not defined at " + worker.id());
        return operations.get(row);
    }

    @Override
    public void toSupervisor(String graph, ToSupervisor message) {
        worker.toSupervisor(graph, message);
    }

    @Override
    public boolean hasRoomToSupervisor(String graph) {
        return worker.hasRoomToSupervisor(graph);
    }

    @Override
    public long nanos() {
        return cluster.time().now();
    }

    @Override
    public boolean isPaused() {
        return results.isFull();
    }

    @Override
    public Map<String, String> storeWaits() {
        return slots.storeWaits();
    }

    @Override
    public boolean isCounted(String graph) {
        return worker.isCounted(graph);
    }

    @Override
    public void keep(String graph, int task, @Nullable Object result, long size) {
        results.put(key(graph, task), (Value) Objects.requireNonNull(result));
    }

    @Override
    public Permit permit(List<Limit> limits, Precedence precedence) {
        return cluster.limit().ask(worker, limits.getFirst());
    }

    @Override
    public void toPeer(String workerId, ToPeer message) {
        if (message instanceof ToPeer.Push push) {
            Arrays.stream(push.tasks())
                    .filter(task -> task >= 0)
                    .forEach(task -> cluster.transfers()
                            .countMessage(cluster.world(push.graph()).tasks().bytes(task)));
        }
        worker.peers().send(workerId, message);
    }

    @Override
    public Set<String> unreachable() {
        return new TreeSet<>(worker.peers().unanswered(worker.awakeNanos()));
    }

    @Override
    public void knowPeers(List<WorkerAddress> peers) {
        worker.peers().know(peers);
    }

    @Override
    public long[] defineOperations(String graph, int first, List<OperationSpec> more) {
        List<OperationSpec> operations = operationTables.computeIfAbsent(graph, any -> new ArrayList<>());
        require(
                Invariant.TASK_IS_WHOLE,
                first <= operations.size(),
                () -> "operations from " + first + " follow " + operations.size());
        operations
                .subList(first, Math.min(operations.size(), first + more.size()))
                .clear();
        operations.addAll(first, more);
        return more.stream()
                .mapToLong(spec -> SimCode.present(spec, worker.isUpgraded(cluster.world(graph))))
                .toArray();
    }

    SimSlots slots() {
        return slots;
    }

    @Override
    public List<RunningBody> running(long leastMicros) {
        return slots.running(leastMicros);
    }

    @Override
    public void stop(TaskRow row) {
        slots.stop(row);
    }

    @Override
    public void retryLater(TaskRow row, long millis) {
        worker.actorAfter(millis * SimRandom.MILLI, () -> worker.core().retry(row));
    }

    /** Over a channel of its own; the answer is a message to the actor that asked, and dies with it. */
    @Override
    public void fetch(String graph, int task, int[] parts, String workerId) {
        cluster.time()
                .after(
                        cluster.delay(
                                2 * SimRandom.MILLI, cluster.plan().cluster().latencyNanos()),
                        () -> {
                            SimWorker peer = cluster.worker(workerId);
                            boolean reached = peer != null
                                    && peer.isAlive()
                                    && !peer.isFrozen()
                                    && !cluster.partings().isBetween(worker.id(), workerId)
                                    && !cluster.network().losesTransfer();
                            Value found = !reached || peer == null
                                    ? null
                                    : peer.port().results().get(key(graph, task));
                            if (found == null || peer == null) {
                                answer(reached ? SimRandom.MILLI : PATIENCE, graph, task, parts, null);
                            } else {
                                transfer(peer, graph, task, parts, found);
                            }
                        });
    }

    private void transfer(SimWorker peer, String graph, int task, int[] parts, Value found) {
        long bytes = parts.length == 0
                ? found.bytes()
                : parts.length * part(graph, task, found, 0).bytes();
        cluster.transfers().begin(peer.number(), worker.number(), bytes, () -> {
            boolean whole = peer.isAlive();
            answer(whole ? SimRandom.MILLI : PATIENCE, graph, task, parts, whole ? found : null);
        });
    }

    private void answer(long mean, String graph, int task, int[] parts, @Nullable Value found) {
        long nanos = Math.min(cluster.delay(mean, cluster.plan().cluster().latencyNanos()), 3 * PATIENCE);
        worker.actorAfter(nanos, () -> fetched(graph, task, parts, found));
    }

    private void fetched(String graph, int task, int[] parts, @Nullable Value found) {
        if (found == null) {
            worker.core().unavailable(graph, task);
        } else if (parts.length > 0) {
            Arrays.stream(parts)
                    .forEach(part -> results.putPart(key(graph, task), part, part(graph, task, found, part)));
            worker.core().partsArrived(graph, task, parts);
        } else {
            results.put(key(graph, task), found);
            worker.core().arrived(graph, task, found.bytes());
        }
    }

    @Override
    public void readCheckpoint(String graph, int task, int[] parts) {
        answer(
                2 * SimRandom.MILLI,
                graph,
                task,
                parts,
                cluster.world(graph).checkpoints().load(task));
    }

    @Override
    public void store(String graph, int task, byte[] value) {
        results.put(
                key(graph, task),
                new Value(Value.number(value), cluster.world(graph).tasks().bytes(task)));
    }

    @Override
    public byte @Nullable [] smallResult(String graph, int task) {
        Value found = results.get(key(graph, task));
        return found == null || found.bytes() > cluster.plan().inlineLimit()
                ? null
                : found.encode(cluster.world(graph).tasks().encodedBytes(task));
    }

    @Override
    public void release(String graph, int[] tasks) {
        for (int task : tasks) {
            results.remove(key(graph, task));
        }
    }

    @Override
    public void releasePart(String graph, int task, int part) {
        results.removePart(key(graph, task), part);
    }

    /** What a body finds of a part, or of the {@link PartColumn#WHOLE}. */
    @Nullable
    Value read(String graph, int task, int part) {
        Value whole = results.get(key(graph, task));
        return whole == null ? results.getPart(key(graph, task), part) : part(graph, task, whole, part);
    }

    Value part(String graph, int task, Value whole, int part) {
        return part == PartColumn.WHOLE
                ? whole
                : whole.part(
                        PartColumn.index(part), cluster.world(graph).tasks().partCount(task));
    }

    @Override
    public void dropGraph(String graph) {
        World world = cluster.world(graph);
        results.clear(world.key(0), world.key(world.tasks().size()));
        operationTables.remove(graph);
    }

    @Override
    public void closeGraph(String graph) {
        dropGraph(graph);
        worker.forgetGraph(graph);
    }

    Failure failure(TaskRow row, String why) {
        return Failure.of("sim.Failure", why + " " + row.task());
    }
}
