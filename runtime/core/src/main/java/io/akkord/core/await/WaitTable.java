package io.akkord.core.await;

import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The truth about what has come into one graph from outside, and about its timers. Changed by events only; one writer. */
public final class WaitTable {

    /**
     * @param types of a signal, as in {@link WaitRules#fits}
     * @param run the encoded tasks of the run that a signal starts if it stays unread, or nothing
     * @param arrival orders the signals of all names
     */
    private record Value(Given given, List<String> types, byte[] run, long arrival) {
        Value starting(byte[] tasks) {
            return new Value(given, types, tasks, arrival);
        }

        Value at(long place) {
            return new Value(given, types, run, place);
        }
    }

    /** A further run recognizes the duplicates of at least so many of the latest signals. */
    public static final int REMEMBERED_SIGNALS = 4_000;

    private static final byte[] NO_RUN = {};
    private static final Value NOTHING = new Value(Given.NOTHING, List.of(), NO_RUN, 0);

    private static final int NAMED = 5;

    private final CompiledGraph graph;
    private final Map<Integer, Long> dueMillis = new TreeMap<>();
    private final Map<Integer, Value> taken = new TreeMap<>();
    private final Map<String, List<Value>> signals = new TreeMap<>();
    private final SignalIds signalIds = new SignalIds();

    private final TreeMap<Integer, Integer> stored = new TreeMap<>();
    private int untaken;
    private long arrivals;

    public WaitTable(CompiledGraph graph) {
        this.graph = graph;
    }

    public boolean awaits(int task) {
        return graph.operation(task).kind() == OperationSpec.Kind.AWAIT;
    }

    public boolean awaitsSignal(int task) {
        return awaits(task) && awaited(task) instanceof Awaited.Signal;
    }

    public boolean awaitsSignal(int task, String name) {
        return awaits(task)
                && awaited(task) instanceof Awaited.Signal wait
                && wait.name().equals(name);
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

    /** Orders the waits that {@linkplain #holdsSignal hold a signal} by its arrival. */
    public long arrivalOf(int task) {
        return taken.getOrDefault(task, NOTHING).arrival();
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

    /** Refuses a signal with an unknown id if it may repeat one that was delivered and forgotten. */
    public Optional<String> refusalOfRepetition(List<String> types, long wallMillis) {
        long age = SignalTries.ageOf(types);
        return age >= 0 && signalIds.mayHaveForgotten(wallMillis - age)
                ? Optional.of("the request has had no answer for " + age / 1000
                        + " s, and the graph no longer knows whether it was delivered, so it was not delivered again;"
                        + " check the workflow's state, and give an idempotency key to make repetitions safe")
                : Optional.empty();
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
                        "\"" + each.getKey() + "\"" + typeOf(each.getValue().getFirst()))
                .collect(Collectors.joining(", "));
        return Optional.of((untaken == 1 ? "1 signal has" : untaken + " signals have") + " not been read: " + names
                + (signals.size() > NAMED ? " and others" : ""));
    }

    private static String typeOf(Value signal) {
        return signal.types().isEmpty() ? "" : " (" + signal.types().getFirst() + ")";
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
        keptAs(name).add(valueOf(value, types));
    }

    /** A further run need not remember this signal for ever, if its sender has said so by its types. */
    public void mayForget(long id, List<String> types, long wallMillis) {
        if (SignalTries.isForgettable(types)) {
            signalIds.mayForget(id, wallMillis);
        }
    }

    /** The latest signal of this name starts a run with these tasks if it stays unread. */
    public void requestRun(String name, byte[] tasks) {
        List<Value> kept = Objects.requireNonNull(signals.get(name));
        kept.set(kept.size() - 1, kept.getLast().starting(tasks));
    }

    /** Returns the tasks of the run that an unread signal asks for. */
    public Optional<byte[]> requestedRun() {
        if (signals.isEmpty()) {
            return Optional.empty();
        }
        return signals.values().stream()
                .flatMap(List::stream)
                .map(Value::run)
                .filter(run -> run.length > 0)
                .findFirst();
    }

    /** The {@linkplain #requestedRun requested run} begins, and its signal starts no further one. */
    public void grantRun() {
        for (List<Value> kept : signals.values()) {
            for (int place = 0; place < kept.size(); place++) {
                if (kept.get(place).run().length > 0) {
                    kept.set(place, kept.get(place).starting(NO_RUN));
                    return;
                }
            }
        }
    }

    /** The signals of a name, to which one is about to be added. */
    private List<Value> keptAs(String name) {
        untaken++;
        return signals.computeIfAbsent(name, any -> new ArrayList<>());
    }

    /** The task takes the oldest signal of its name and type, if there is one. */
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

    private LongStream unreadArrivals() {
        return signals.values().stream().flatMap(List::stream).mapToLong(Value::arrival);
    }

    /** The signal that a task {@linkplain #holdsSignal holds} is the oldest of its name again. */
    public void returnSignal(int task) {
        Value value = Objects.requireNonNull(taken.remove(task));
        List<Value> kept = keptAs(((Awaited.Signal) awaited(task)).name());
        // It may overtake an older signal of another type.
        long arrival = kept.isEmpty()
                ? value.arrival()
                : Math.min(value.arrival(), kept.getFirst().arrival());
        kept.add(0, value.at(arrival));
    }

    public void take(int task, Given value) {
        taken.put(task, valueOf(value, List.of()));
    }

    /** The graph needs this value until it ends, although no task has taken it. */
    public void keep(Given value) {
        noted(value);
    }

    /** Returns the table of a next run, which remembers the ids of signals and has no signals yet. */
    public WaitTable successor() {
        WaitTable next = new WaitTable(graph);
        next.arrivals = arrivals;
        signalIds.passOn(next.signalIds, REMEMBERED_SIGNALS + untaken + 1);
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
        Optional.ofNullable(signals.get(name))
                .ifPresent(kept -> kept.stream()
                        .filter(value -> value.given().stored() == 0)
                        .forEach(value -> next.keptAs(name).add(value)));
    }

    /** Adds a signal that the runtime sends itself. */
    public void give(String name, Given value) {
        keptAs(name).add(valueOf(value, List.of()));
    }

    private Value valueOf(Given given, List<String> types) {
        return new Value(noted(given), types, NO_RUN, arrivals++);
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
        long[] order = LongStream.concat(
                        unreadArrivals(),
                        taken.keySet().stream().filter(this::holdsSignal).mapToLong(this::arrivalOf))
                .sorted()
                .toArray();
        out.unsigned(taken.size());
        taken.forEach(
                (task, value) -> write(out.unsigned(task), holdsSignal(task) ? ranked(value, order) : value.at(0)));
        out.unsigned(untaken);

        signals.entrySet().stream()
                .flatMap(named -> named.getValue().stream().map(value -> Map.entry(named.getKey(), value)))
                .sorted(Comparator.comparingLong(named -> named.getValue().arrival()))
                .forEach(named -> write(out.text(named.getKey()), ranked(named.getValue(), order)));
        signalIds.writeTo(out);
    }

    /** Only the order is stored, because the numbers depend on the snapshot from which a state was restored. */
    private static Value ranked(Value value, long[] order) {
        return value.at(Arrays.binarySearch(order, value.arrival()));
    }

    private static void write(PackedWriter out, Value value) {
        value.given().writeTo(out);
        out.unsigned(value.types().size());
        value.types().forEach(out::text);
        out.bytes(value.run()).unsigned(value.arrival());
    }

    /** Makes an empty table the one that was written. */
    public void readFrom(PackedReader in) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            dueMillis.put(in.unsignedInt(), in.signed());
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            int task = in.unsignedInt();
            if (task >= graph.taskCount()) {
                throw new IllegalArgumentException("a value is held by task " + task + " of " + graph.taskCount());
            }
            taken.put(task, read(in));
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            keptAs(in.text()).add(read(in));
        }
        signalIds.readFrom(in);
    }

    private Value read(PackedReader in) {
        Given given = noted(Given.readFrom(in));
        List<String> types = Stream.generate(in::text).limit(in.unsignedInt()).toList();
        Value value = new Value(given, types, in.bytes(), in.unsigned());
        arrivals = Math.max(arrivals, value.arrival() + 1);
        return value;
    }
}
