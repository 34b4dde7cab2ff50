package io.akkord.core.worker.slots;

import io.akkord.api.Limit;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Ready tasks that wait for their limits; they have no slot meanwhile. Of those with the same limits as many ask as can run here, the
 * rest by their {@link Precedence} behind them, so that a worker takes no places that it cannot use. A task that goes before one
 * which is still asking takes over its turn.
 */
public final class Permits {

    /** A task that has found no slot for so long gives its places to whoever waits, and asks again. */
    private static final long UNUSED_NANOS = 1_000_000_000L;

    /** @param arrival orders tasks of equal precedence */
    private record Waiter(TaskRow row, Precedence precedence, long arrival) {
        static final Comparator<Waiter> ORDER =
                Comparator.comparing(Waiter::precedence).thenComparingLong(Waiter::arrival);
    }

    /** Tasks stand in one line if they have the same limits and need the same kind of thread. */
    private record Kind(List<Limit> limits, boolean isStep) {
        static Kind of(TaskRow row) {
            return new Kind(row.options().limits(), row.isStep());
        }
    }

    private static final class Line {
        /** So many may ask at a time. */
        final int width;

        /** They have asked for a permit, and may have it, or run by it. */
        final Map<TaskRow, Waiter> asking = new LinkedHashMap<>();

        final NavigableSet<Waiter> behind = new TreeSet<>(Waiter.ORDER);

        Line(int width) {
            this.width = width;
        }
    }

    private final WorkerPort port;
    private final WorkerSettings settings;
    private final Consumer<TaskRow> ready;
    private final Map<Kind, Line> lines = new LinkedHashMap<>();
    private final Map<WorkerGraph, Set<TaskRow>> waiting = new LinkedHashMap<>();
    private final Set<WorkerGraph> untold = new LinkedHashSet<>();

    /** They have given up an unused permit, and ask behind the others until the next {@link #yieldUnused}. */
    private final List<TaskRow> yielding = new ArrayList<>();

    private long arrivals;

    Permits(WorkerPort port, WorkerSettings settings, Consumer<TaskRow> ready) {
        this.port = port;
        this.settings = settings;
        this.ready = ready;
    }

    /** Whether a task may have a slot now. If not it waits here, and is made ready again when it may. */
    boolean admit(TaskRow row) {
        if (!row.isLimited() || hasPermit(row)) {
            return true;
        }

        Line line = lines.computeIfAbsent(
                Kind.of(row), kind -> new Line(kind.isStep() ? settings.stepThreads() : settings.slots()));
        if (!line.asking.containsKey(row)) {
            row.permit = null;
            Waiter waiter = new Waiter(row, row.precedence(), arrivals++);
            line.behind.add(waiter);
            displaceFor(waiter, line);
            moveUp(line);
        }
        waiting.computeIfAbsent(row.graph, graph -> new LinkedHashSet<>()).add(row);
        untold.add(row.graph);
        return false;
    }

    /** A permit in use is that of a body that goes on after a wait, or else that of an earlier try which does not end. */
    private static boolean hasPermit(TaskRow row) {
        Permit permit = row.permit;
        return permit != null && (permit.isInUse() ? row.waited != null : permit.isHeld());
    }

    private void displaceFor(Waiter newcomer, Line line) {
        if (line.asking.size() < line.width) {
            return;
        }
        line.asking.values().stream()
                .filter(other -> other.precedence().compareTo(newcomer.precedence()) > 0 && isUnanswered(other.row()))
                .max(Waiter.ORDER)
                .ifPresent(last -> {
                    Objects.requireNonNull(last.row().permit).leave();
                    last.row().permit = null;
                    line.asking.remove(last.row());
                    line.behind.add(last);
                });
    }

    private boolean isUnanswered(TaskRow row) {
        return waiting.getOrDefault(row.graph, Set.of()).contains(row) && !hasPermit(row);
    }

    private void moveUp(Line line) {
        while (!line.behind.isEmpty() && line.asking.size() < line.width) {
            Waiter next = Objects.requireNonNull(line.behind.pollFirst());
            if (!next.row().gone) {
                next.row().permit = port.permit(next.row().options().limits(), next.precedence());
                line.asking.put(next.row(), next);
            }
        }
    }

    /** A task has left its slot, or will never have one. */
    public void left(TaskRow row) {
        Line line = row.permit == null ? null : lines.get(Kind.of(row));
        if (line != null && line.asking.remove(row) != null) {
            Objects.requireNonNull(row.permit).leave();
            moveUp(line);
            if (line.asking.isEmpty()) {
                lines.remove(Kind.of(row));
            }
        }
    }

    /** Lets those go that have their permits by now, and tells supervisors who waits. */
    void reconsider() {
        if (lines.isEmpty() && waiting.isEmpty()) {
            return;
        }
        asking(row -> row.gone).forEach(this::left);
        waiting.forEach((graph, rows) -> {
            if (rows.removeIf(row -> row.gone || letGo(row))) {
                untold.add(graph);
            }
        });
        untold.forEach(this::tell);
        untold.clear();
        waiting.values().removeIf(Set::isEmpty);
    }

    private boolean letGo(TaskRow row) {
        if (!hasPermit(row)) {
            return false;
        }
        row.readyNanos = port.nanos();
        ready.accept(row);
        return true;
    }

    private List<TaskRow> asking(Predicate<TaskRow> which) {
        return lines.values().stream()
                .flatMap(line -> line.asking.keySet().stream())
                .filter(which)
                .toList();
    }

    private void tell(WorkerGraph graph) {
        Set<TaskRow> rows = waiting.getOrDefault(graph, Set.of());
        port.toSupervisor(
                graph.id,
                new ToSupervisor.HeldBack(
                        rows.stream().mapToInt(TaskRow::task).toArray(),
                        rows.stream().mapToInt(TaskRow::attempt).toArray()));
    }

    /** The graph's supervisor has a new link, and knows nothing of who waits. */
    public void tellAgain(WorkerGraph graph) {
        if (waiting.containsKey(graph)) {
            untold.add(graph);
        }
    }

    /** The graph leaves this worker: nothing more is said of it. */
    public void forget(WorkerGraph graph) {
        waiting.remove(graph);
        untold.remove(graph);
    }

    /** To be called about once a second. */
    public void yieldUnused() {
        asking(row -> yielding.contains(row) && row.state == TaskRow.State.READY && !hasPermit(row))
                .forEach(row -> askAgain(row, row.precedence()));
        yielding.clear();
        for (TaskRow row : asking(this::isUnused)) {
            askAgain(row, row.precedence().yielding());
            if (!row.precedence().equals(Precedence.NONE)) {
                yielding.add(row);
            }
        }
    }

    private void askAgain(TaskRow row, Precedence precedence) {
        Objects.requireNonNull(row.permit).leave();
        row.permit = port.permit(row.options().limits(), precedence);
    }

    private boolean isUnused(TaskRow row) {
        return row.state == TaskRow.State.READY
                && port.nanos() - row.readyNanos > UNUSED_NANOS
                && !waiting.getOrDefault(row.graph, Set.of()).contains(row)
                && hasPermit(row);
    }
}
