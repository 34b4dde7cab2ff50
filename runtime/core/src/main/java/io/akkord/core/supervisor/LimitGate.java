package io.akkord.core.supervisor;

import io.akkord.api.Limit;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets as many tasks with limits go to workers as keep the slots busy, for each list of limits. A task that waits there takes no credit, so
 * without this gate a million would follow it. Policy, not truth: a new life begins to count anew.
 *
 * <p>Each task may have limits of its own, so there is also a bound for all together. Each call has its own, as those that have passed may
 * wait for the places of its caller; and it widens while nothing moves, as they may wait for anything else.
 */
final class LimitGate implements Gate {

    private static final int TASKS_A_SLOT = 2;

    /** Declared steps run outside of the slots, so this many more of them pass. */
    private static final int STEPS_A_WORKER = 256;

    private static final int LINES_AT_ONCE = 32;
    private static final long SECOND = 1_000_000_000L;

    /** At most so many tasks of a line pass out of turn, because those that have passed have a lower priority. */
    private static final int MOST_OUT_OF_TURN = 256;

    private record Waiter(int task, int priority, long arrival) {
        static final Comparator<Waiter> ORDER =
                Comparator.comparingInt(Waiter::priority).reversed().thenComparingLong(Waiter::arrival);
    }

    /** The tasks with the same limits. */
    private static class Line {
        final Set<Integer> passed = new HashSet<>();
        final Queue<Waiter> waiting = new PriorityQueue<>(Waiter.ORDER);

        boolean isEmpty() {
            return passed.isEmpty() && waiting.isEmpty();
        }
    }

    /** The tasks of one call, or of the clients. Who waits here has not come to its line yet; who waits there takes no room here. */
    private static final class Group extends Line {
        int width = LINES_AT_ONCE;
        boolean moved;
    }

    private final GraphView state;
    private final WorkerSessions sessions;
    private final LimitDeadlocks circles;
    private final HeldBackTasks heldBack;
    private final Map<List<Limit>, Line> lines = new LinkedHashMap<>();
    private final Map<Integer, Group> groups = new TreeMap<>();
    private final Set<Line> changed = new LinkedHashSet<>();
    private final Set<Group> changedGroups = new LinkedHashSet<>();
    private int knownRows;
    private long arrivals;
    private boolean used;
    private long lookedNanos;

    LimitGate(GraphView state, WorkerSessions sessions, TaskReports reports) {
        this.state = state;
        this.sessions = sessions;
        this.circles = new LimitDeadlocks(state, sessions, reports);
        this.heldBack = new HeldBackTasks(state, sessions);
    }

    @Override
    public boolean guards(int task) {
        return used && !state.graph().options(task).limits().isEmpty();
    }

    @Override
    public void appended(int first) {
        while (knownRows < state.graph().optionsCount()) {
            used |= !state.graph().optionsAt(knownRows++).limits().isEmpty();
        }
        if (!used) {
            return;
        }

        IntStream.range(first, state.tasks().count()).filter(this::guards).forEach(circles::appended);
        int call = state.calls().of(first);
        if (call != CallTable.NONE) {
            mayHaveRoom(state.calls().id(call).task());
        }
    }

    /** What is dispatched again always passes: those that have passed may wait for it. */
    @Override
    public boolean lets(int task) {
        Group group = group(task);
        if (state.tasks().attempt(task) > 0 || group.passed.contains(task)) {
            pass(task);
            return true;
        }
        if (group.waiting.isEmpty() && hasRoom(group, task)) {
            return passesLine(task);
        }
        group.waiting.add(new Waiter(task, priority(task), arrivals++));
        return false;
    }

    private boolean passesLine(int task) {
        Line line = line(task);
        if ((line.waiting.isEmpty() || line.waiting.element().priority() < priority(task))
                && hasRoom(line, task, room())) {
            return pass(task);
        }
        line.waiting.add(new Waiter(task, priority(task), arrivals++));
        return false;
    }

    private int priority(int task) {
        return state.graph().options(task).priority();
    }

    private boolean hasRoom(Line line, int next, int usual) {
        int priority = priority(next);
        int room = usual + roomForStep(next);
        return line.passed.size() < room
                || (line.passed.size() < room + MOST_OUT_OF_TURN
                        && line.passed.stream()
                                        .filter(task -> priority(task) >= priority)
                                        .count()
                                < room);
    }

    /** False if it has passed before. */
    private boolean pass(int task) {
        group(task).passed.add(task);
        return line(task).passed.add(task);
    }

    private Line line(int task) {
        return lines.computeIfAbsent(state.graph().options(task).limits(), limits -> new Line());
    }

    private Group group(int task) {
        return groups.computeIfAbsent(state.calls().of(task), call -> new Group());
    }

    private boolean hasRoom(Group group, int next) {
        return group.passed.size() < (long) group.width * room() + roomForStep(next);
    }

    private int roomForStep(int task) {
        return state.graph().operation(task).isStep()
                ? STEPS_A_WORKER * sessions.all().size()
                : 0;
    }

    private int room() {
        return TASKS_A_SLOT
                * sessions.all().stream()
                        .mapToInt(session -> session.info.slots())
                        .sum();
    }

    @Override
    public void attemptEnded(int task, int worker) {
        mayHaveRoom(task);
    }

    private void mayHaveRoom(int task) {
        Line line = lines.get(state.graph().options(task).limits());
        if (line != null && line.passed.remove(task)) {
            changed.add(line);
            Group group = group(task);
            group.passed.remove(task);
            group.moved = true;
            changedGroups.add(group);
        }
    }

    @Override
    public int[] drainOpened() {
        IntList opened = new IntList();
        for (Line line : changed) {
            for (int room = room();
                    !line.waiting.isEmpty()
                            && hasRoom(line, line.waiting.element().task(), room); ) {
                int task = line.waiting.remove().task();
                if (!state.tasks().isFinal(task) && pass(task)) {
                    opened.add(task);
                }
            }
        }
        changed.clear();
        changedGroups.forEach(group -> moveUp(group, opened));
        changedGroups.clear();
        return opened.toArray();
    }

    private void moveUp(Group group, IntList opened) {
        while (!group.waiting.isEmpty()
                && hasRoom(group, group.waiting.element().task())) {
            int task = group.waiting.remove().task();
            if (!state.tasks().isFinal(task) && passesLine(task)) {
                opened.add(task);
            }
        }
    }

    /** To be called in each decision, before anything is dispatched. */
    void advance(Dispatcher dispatcher, long nowNanos) {
        if (!used) {
            return;
        }
        heldBack.lend(dispatcher);
        circles.failNew();
        if (Math.abs(nowNanos - lookedNanos) >= SECOND) {
            lookedNanos = nowNanos;
            circles.failHidden();
            sweep();
        }
    }

    /** Nobody tells of tasks that were halted before their dispatch, of bodies that wait for known calls, or of new slots. */
    private void sweep() {
        Stream.concat(lines.values().stream(), groups.values().stream())
                .forEach(line -> line.passed.removeIf(task -> state.tasks().isFinal(task)
                        || sessions.used().stream().anyMatch(session -> session.waitsFor.containsKey(task))));
        lines.values().removeIf(Line::isEmpty);
        changed.addAll(lines.values());
        groups.values().removeIf(Line::isEmpty);
        for (Group group : groups.values()) {
            if (!group.moved
                    && !group.waiting.isEmpty()
                    && !hasRoom(group, group.waiting.element().task())) {
                group.width++;
            }
            group.moved = false;
        }
        changedGroups.addAll(groups.values());
    }

    @Override
    public Optional<String> waitsFor() {
        return used ? heldBack.message() : Optional.empty();
    }
}
