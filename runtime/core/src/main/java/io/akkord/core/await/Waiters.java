package io.akkord.core.await;

import io.akkord.api.internal.Awaited;
import io.akkord.core.collection.IntList;
import io.akkord.core.collection.LongList;
import io.akkord.core.graph.CompiledGraph;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which waits of one graph are over. It knows who waits now, which is not part of the truth: a new life begins every wait
 * again, and the table says how far it had come.
 */
public final class Waiters {

    /** The graph's supervisor. What changes the table does so before it returns. */
    public interface Host {

        /** Whether the task has not been cancelled or otherwise ended. */
        boolean wants(int task);

        void setTimers(int[] tasks, long[] dueMillis);

        void takeSignal(int task);

        /** Asks another graph; {@link Waiters#end} is to be called when the task has taken the result, or has failed. */
        void ask(int task, Awaited.Result result);

        /** The task waits no more. */
        void release(int task);
    }

    private record Timer(long dueMillis, int task) {}

    private static final int MOST_TIMERS_AN_EVENT = 4096;

    private final WaitTable table;
    private final Host host;
    private final TreeSet<Integer> waiting = new TreeSet<>();
    private final Map<String, TreeSet<Integer>> bySignal = new HashMap<>();
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::dueMillis).thenComparingInt(Timer::task));

    public Waiters(WaitTable table, Host host) {
        this.table = table;
        this.host = host;
    }

    /**
     * Tasks whose inputs are there begin to wait; those that do already go on.
     *
     * @param runMillis when the graph was due, if it is a run of a schedule
     */
    public void begin(int[] tasks, long nowMillis, long runMillis) {
        for (int from = 0; from < tasks.length; from += MOST_TIMERS_AN_EVENT) {
            setTimers(
                    Arrays.copyOfRange(tasks, from, Math.min(tasks.length, from + MOST_TIMERS_AN_EVENT)),
                    nowMillis,
                    runMillis);
        }
        Arrays.stream(tasks).forEach(this::begin);
    }

    private void setTimers(int[] tasks, long nowMillis, long runMillis) {
        IntList set = new IntList();
        LongList times = new LongList();
        for (int task : tasks) {
            if (table.dueMillis(task).isEmpty()) {
                WaitRules.dueMillis(table.awaited(task), nowMillis, runMillis).ifPresent(due -> {
                    set.add(task);
                    times.add(due);
                });
            }
        }
        if (set.size() > 0) {
            host.setTimers(set.toArray(), times.toArray());
        }
    }

    private void begin(int task) {
        boolean isNew = waiting.add(task);
        Awaited awaited = table.awaited(task);
        if (table.hasTaken(task)) {
            end(task);
            return;
        }
        table.dueMillis(task).ifPresent(due -> timers.add(new Timer(due, task)));
        if (awaited instanceof Awaited.Signal signal) {
            bySignal.computeIfAbsent(signal.name(), any -> new TreeSet<>()).add(task);
            offer(task);
        } else if (isNew && awaited instanceof Awaited.Result result) {
            host.ask(task, result);
        }
    }

    /** Why a signal of these {@linkplain WaitRules#refusal types} is not taken; empty if it is. */
    public Optional<String> refusal(boolean ended, String name, List<String> types) {
        Optional<Awaited.Signal> taker = takers(name)
                .map(this::signalOf)
                .filter(wait -> WaitRules.fits(types, wait.type()))
                .findFirst()
                .or(() -> takers(name).map(this::signalOf).findFirst());
        return WaitRules.refusal(ended, types, taker, table.untakenSignals());
    }

    /** Gives the signals of a name that the table has to those who wait for their types, the task with the smallest number first. */
    public void deliver(String name) {
        takers(name).takeWhile(any -> table.hasSignal(name)).forEach(this::offer);
    }

    private void offer(int task) {
        if (table.hasSignalFor(signalOf(task))) {
            host.takeSignal(task);
            end(task);
        }
    }

    private Awaited.Signal signalOf(int task) {
        return (Awaited.Signal) table.awaited(task);
    }

    /** The tasks that wait for a signal of this name, found one after the other. */
    private Stream<Integer> takers(String name) {
        return Stream.iterate(takerAfter(name, -1), task -> task >= 0, task -> takerAfter(name, task));
    }

    private int takerAfter(String name, int before) {
        TreeSet<Integer> tasks = bySignal.get(name);
        if (tasks == null) {
            return -1;
        }
        Integer next = tasks.higher(before);
        while (next != null && !waits(next)) {
            tasks.remove(next);
            next = tasks.higher(next);
        }
        if (tasks.isEmpty()) {
            bySignal.remove(name);
        }
        return next == null ? -1 : next;
    }

    /** Ends the waits whose time has come. */
    public void advance(long nowMillis) {
        while (nextDueMillis() <= nowMillis) {
            int task = timers.remove().task();
            if (table.awaited(task) instanceof Awaited.Signal) {
                host.takeSignal(task);
            }
            end(task);
        }
    }

    /** When there is something to {@link #advance}; {@link Long#MAX_VALUE} for never. */
    public long nextDueMillis() {
        while (!timers.isEmpty() && !waits(timers.element().task())) {
            timers.remove();
        }
        return timers.isEmpty() ? Long.MAX_VALUE : timers.element().dueMillis();
    }

    public boolean waits(int task) {
        return waiting.contains(task) && host.wants(task);
    }

    public void end(int task) {
        if (waiting.remove(task) && host.wants(task)) {
            host.release(task);
        }
    }

    /** What the first of the tasks waits for, for people; empty if none waits. */
    public Optional<String> status(CompiledGraph graph) {
        while (!waiting.isEmpty() && !host.wants(waiting.first())) {
            waiting.pollFirst();
        }
        return Optional.ofNullable(waiting.ceiling(0))
                .map(task -> "task " + graph.key(task) + " waits " + table.describe(task));
    }
}
