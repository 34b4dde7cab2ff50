package io.akkord.core.supervisor.limits;

import io.akkord.core.collection.IntList;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.supervisor.decision.WorkerSessions;
import io.akkord.core.supervisor.dispatch.Dispatcher;
import io.akkord.core.supervisor.dispatch.Gate;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.workers.TaskReports;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Lets as many tasks with limits go to workers as keep the slots busy, for each row of options. A task that waits there takes no credit, so
 * without this gate a million would follow it. Policy, not truth: a new life begins to count anew.
 */
public final class LimitGate implements Gate {

    private static final int TASKS_A_SLOT = 2;
    private static final long SECOND = 1_000_000_000L;

    /** The tasks of one row. */
    private static final class Line {
        final Set<Integer> passed = new HashSet<>();
        final Deque<Integer> waiting = new ArrayDeque<>();
    }

    private final GraphView state;
    private final WorkerSessions sessions;
    private final LimitCircles circles;
    private final HeldBackTasks heldBack;
    private final Map<Integer, Line> lines = new TreeMap<>();
    private final Set<Line> changed = new LinkedHashSet<>();
    private int knownRows;
    private boolean used;
    private long lookedNanos;

    public LimitGate(GraphView state, WorkerSessions sessions, TaskReports reports) {
        this.state = state;
        this.sessions = sessions;
        this.circles = new LimitCircles(state, sessions, reports);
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
        Line line = lines.computeIfAbsent(state.graph().optionsRow(task), row -> new Line());
        if (state.tasks().attempt(task) > 0
                || line.passed.contains(task)
                || (line.waiting.isEmpty() && line.passed.size() < room())) {
            line.passed.add(task);
            return true;
        }
        line.waiting.add(task);
        return false;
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
        Line line = lines.get(state.graph().optionsRow(task));
        if (line != null && line.passed.remove(task)) {
            changed.add(line);
        }
    }

    @Override
    public int[] drainOpened() {
        IntList opened = new IntList();
        for (Line line : changed) {
            for (int room = room(); !line.waiting.isEmpty() && line.passed.size() < room; ) {
                int task = line.waiting.remove();
                if (!state.tasks().isFinal(task) && line.passed.add(task)) {
                    opened.add(task);
                }
            }
        }
        changed.clear();
        return opened.toArray();
    }

    /** To be called in each decision, before anything is dispatched. */
    public void advance(Dispatcher dispatcher, long nowNanos) {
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
        lines.values()
                .forEach(line -> line.passed.removeIf(task -> state.tasks().isFinal(task)
                        || sessions.all().stream().anyMatch(session -> session.waitsFor.containsKey(task))));
        lines.values().removeIf(line -> line.passed.isEmpty() && line.waiting.isEmpty());
        changed.addAll(lines.values());
    }

    @Override
    public Optional<String> waitsFor() {
        return used ? heldBack.message() : Optional.empty();
    }
}
