package io.akkord.core.await;

import io.akkord.api.Awaited;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.packed.PackedReader;
import io.akkord.core.packed.PackedWriter;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The truth about what has come into one graph from outside, and about its timers. Changed by events only; one writer. */
public final class WaitTable {

    private final CompiledGraph graph;
    private final Map<Integer, Long> dueMillis = new TreeMap<>();
    private final Map<Integer, Given> taken = new TreeMap<>();
    private final Map<String, Deque<Given>> signals = new TreeMap<>();
    private final Set<Long> signalIds = new TreeSet<>();
    private final TreeMap<Integer, Integer> stored = new TreeMap<>();
    private int untaken;

    public WaitTable(CompiledGraph graph) {
        this.graph = graph;
    }

    public boolean awaits(int task) {
        return graph.operation(task).kind() == OperationSpec.Kind.AWAIT;
    }

    /** Of a task that {@link #awaits}. */
    public Awaited awaited(int task) {
        return AwaitedCodec.decode(graph.literalBlock(task));
    }

    /** When the timer of a task is due; empty if none was set. */
    public Optional<Long> dueMillis(int task) {
        return Optional.ofNullable(dueMillis.get(task));
    }

    /** Whether a task has its signal or result, or has given up on it. */
    public boolean hasTaken(int task) {
        return taken.containsKey(task);
    }

    /** Whether there is a signal of this name that no task has taken. */
    public boolean hasSignal(String name) {
        return signals.containsKey(name);
    }

    public boolean hasReceived(long signalId) {
        return signalIds.contains(signalId);
    }

    public int untakenSignals() {
        return untaken;
    }

    /** Numbers and digests of the values in the checkpoint store, which are needed until the graph ends. */
    public SortedMap<Integer, Integer> stored() {
        return Collections.unmodifiableSortedMap(stored);
    }

    /** The literals that any task is run with. */
    public byte[] literals(int task) {
        byte[] own = graph.literalBlock(task);
        return awaits(task)
                ? new Arrival(dueMillis.getOrDefault(task, 0L), taken.getOrDefault(task, Given.NOTHING)).behind(own)
                : own;
    }

    /** What follows "waits", for people. */
    public String describe(int task) {
        return WaitRules.describe(awaited(task), dueMillis(task));
    }

    public void setTimers(int[] tasks, long[] due) {
        for (int i = 0; i < tasks.length; i++) {
            dueMillis.put(tasks[i], due[i]);
        }
    }

    public void receive(long id, String name, Given value) {
        signalIds.add(id);
        keep(name, value);
    }

    private void keep(String name, Given value) {
        signals.computeIfAbsent(name, any -> new ArrayDeque<>()).add(noted(value));
        untaken++;
    }

    /** The task takes the oldest signal of its name, or nothing if there is none. */
    public void takeSignal(int task) {
        taken.put(task, Given.NOTHING);
        signals.computeIfPresent(((Awaited.Signal) awaited(task)).name(), (name, kept) -> {
            taken.put(task, kept.remove());
            untaken--;
            return kept.isEmpty() ? null : kept;
        });
    }

    public void take(int task, Given value) {
        taken.put(task, noted(value));
    }

    private Given noted(Given value) {
        if (value.stored() != 0) {
            stored.put(value.stored(), value.digest());
        }
        return value;
    }

    public boolean isEmpty() {
        return dueMillis.isEmpty() && taken.isEmpty() && signalIds.isEmpty();
    }

    public void writeTo(PackedWriter out) {
        out.unsigned(dueMillis.size());
        dueMillis.forEach((task, due) -> out.unsigned(task).signed(due));
        out.unsigned(taken.size());
        taken.forEach((task, value) -> value.writeTo(out.unsigned(task)));
        out.unsigned(untaken);
        signals.forEach((name, kept) -> kept.forEach(value -> value.writeTo(out.text(name))));
        out.unsigned(signalIds.size());
        signalIds.forEach(out::fixedLong);
    }

    /** Makes an empty table the one that was written. */
    public void readFrom(PackedReader in) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            dueMillis.put(in.unsignedInt(), in.signed());
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            take(in.unsignedInt(), Given.readFrom(in));
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            keep(in.text(), Given.readFrom(in));
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            signalIds.add(in.fixedLong());
        }
    }
}
