package io.akkord.core.await;

import io.akkord.api.Awaited;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.packed.PackedReader;
import io.akkord.core.packed.PackedWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The truth about what has come into one graph from outside, and about its timers. Changed by events only; one writer. */
public final class WaitTable {

    /** @param types of a signal, as in {@link WaitRules#fits} */
    private record Value(Given given, List<String> types) {}

    private static final Value NOTHING = new Value(Given.NOTHING, List.of());
    private static final int NAMED = 5;

    private final CompiledGraph graph;
    private final Map<Integer, Long> dueMillis = new TreeMap<>();
    private final Map<Integer, Value> taken = new TreeMap<>();
    private final Map<String, List<Value>> signals = new TreeMap<>();
    /** In the order of arrival. */
    private final Set<Long> signalIds = new LinkedHashSet<>();

    private final TreeMap<Integer, Integer> stored = new TreeMap<>();
    private int untaken;

    public WaitTable(CompiledGraph graph) {
        this.graph = graph;
    }

    public boolean awaits(int task) {
        return graph.operation(task).kind() == OperationSpec.Kind.AWAIT;
    }

    public boolean awaitsSignal(int task) {
        return awaits(task) && awaited(task) instanceof Awaited.Signal;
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

    /** Whether a task has taken a signal and has not returned it. */
    public boolean holdsSignal(int task) {
        return taken.getOrDefault(task, NOTHING).given().hasValue() && awaitsSignal(task);
    }

    /** Whether there is a signal of this name that no task has taken. */
    public boolean hasSignal(String name) {
        return signals.containsKey(name);
    }

    /** Whether there is a signal that such a wait would take. */
    public boolean hasSignalFor(Awaited.Signal wait) {
        return placeFor(wait) >= 0;
    }

    private int placeFor(Awaited.Signal wait) {
        List<Value> kept = signals.getOrDefault(wait.name(), List.of());
        return IntStream.range(0, kept.size())
                .filter(place -> WaitRules.fits(kept.get(place).types(), wait.type()))
                .findFirst()
                .orElse(-1);
    }

    public boolean hasReceived(long signalId) {
        return signalIds.contains(signalId);
    }

    public int untakenSignals() {
        return untaken;
    }

    /** Names the signals that no task has taken, for people; empty if there are none. */
    public Optional<String> unreadSignals() {
        if (untaken == 0) {
            return Optional.empty();
        }
        String names = signals.entrySet().stream()
                .limit(NAMED)
                .map(each ->
                        "\"" + each.getKey() + "\"" + typeOf(each.getValue().get(0)))
                .collect(Collectors.joining(", "));
        return Optional.of((untaken == 1 ? "1 signal has" : untaken + " signals have") + " not been read: " + names
                + (signals.size() > NAMED ? " and others" : ""));
    }

    private static String typeOf(Value signal) {
        return signal.types().isEmpty() ? "" : " (" + signal.types().get(0) + ")";
    }

    /** Numbers and digests of the values in the checkpoint store, which are needed until the graph ends. */
    public SortedMap<Integer, Integer> stored() {
        return Collections.unmodifiableSortedMap(stored);
    }

    /** The literals that any task is run with. */
    public byte[] literals(int task) {
        byte[] own = graph.literalBlock(task);
        return awaits(task)
                ? new Arrival(
                                dueMillis.getOrDefault(task, 0L),
                                taken.getOrDefault(task, NOTHING).given())
                        .behind(own)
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

    /** @param types as in {@link WaitRules#fits} */
    public void receive(long id, String name, Given value, List<String> types) {
        signalIds.add(id);
        keptAs(name).add(new Value(noted(value), types));
    }

    /** The signals of a name, to which one is about to be added. */
    private List<Value> keptAs(String name) {
        untaken++;
        return signals.computeIfAbsent(name, any -> new ArrayList<>());
    }

    /** The task takes the oldest signal of its name and type, or nothing if there is none. */
    public void takeSignal(int task) {
        Awaited.Signal wait = (Awaited.Signal) awaited(task);
        int place = placeFor(wait);
        taken.put(task, NOTHING);
        if (place >= 0) {
            signals.computeIfPresent(wait.name(), (name, kept) -> {
                taken.put(task, kept.remove(place));
                untaken--;
                return kept.isEmpty() ? null : kept;
            });
        }
    }

    /** The signal that a task {@linkplain #holdsSignal holds} is the oldest of its name again. */
    public void returnSignal(int task) {
        keptAs(((Awaited.Signal) awaited(task)).name()).add(0, Objects.requireNonNull(taken.remove(task)));
    }

    public void take(int task, Given value) {
        taken.put(task, new Value(noted(value), List.of()));
    }

    /** The graph needs this value until it ends, although no task has taken it. */
    public void keep(Given value) {
        noted(value);
    }

    /** The ids of all signals, the oldest first. */
    public List<Long> signalIds() {
        return List.copyOf(signalIds);
    }

    /** Returns the table of a next run that remembers these ids and has no signals yet. */
    public WaitTable successor(Collection<Long> ids) {
        WaitTable next = new WaitTable(graph);
        next.signalIds.addAll(ids);
        return next;
    }

    /** Gives the next run the signals that these waits hold, followed by those that no task has taken. */
    public void passOn(int[] waits, WaitTable next) {
        for (int task : waits) {
            if (holdsSignal(task)) {
                next.keptAs(((Awaited.Signal) awaited(task)).name()).add(Objects.requireNonNull(taken.get(task)));
            }
        }
        signals.forEach((name, kept) -> kept.forEach(value -> next.keptAs(name).add(value)));
    }

    /** Gives the next run the unread signals of a name. Those that were stored outside of the journal are gone when a graph has ended. */
    public void passOnUnread(String name, WaitTable next) {
        Optional.ofNullable(signals.get(name)).ifPresent(kept -> kept.stream()
                .filter(value -> value.given().stored() == 0)
                .forEach(value -> next.keptAs(name).add(value)));
    }

    /** Adds a signal that the runtime sends itself. */
    public void give(String name, Given value) {
        keptAs(name).add(new Value(noted(value), List.of()));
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

    /** @param typed whether the format has the types of signals */
    public void writeTo(PackedWriter out, boolean typed) {
        out.unsigned(dueMillis.size());
        dueMillis.forEach((task, due) -> out.unsigned(task).signed(due));
        out.unsigned(taken.size());
        taken.forEach((task, value) -> write(out.unsigned(task), value, typed));
        out.unsigned(untaken);
        signals.forEach((name, kept) -> kept.forEach(value -> write(out.text(name), value, typed)));
        out.unsigned(signalIds.size());
        signalIds.forEach(out::fixedLong);
    }

    private static void write(PackedWriter out, Value value, boolean typed) {
        value.given().writeTo(out);
        if (typed) {
            out.unsigned(value.types().size());
            value.types().forEach(out::text);
        }
    }

    /** Makes an empty table the one that was written. */
    public void readFrom(PackedReader in, boolean typed) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            dueMillis.put(in.unsignedInt(), in.signed());
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            taken.put(in.unsignedInt(), read(in, typed));
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            keptAs(in.text()).add(read(in, typed));
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            signalIds.add(in.fixedLong());
        }
    }

    private Value read(PackedReader in, boolean typed) {
        Given given = noted(Given.readFrom(in));
        return new Value(
                given,
                Stream.generate(in::text).limit(typed ? in.unsignedInt() : 0).toList());
    }
}
