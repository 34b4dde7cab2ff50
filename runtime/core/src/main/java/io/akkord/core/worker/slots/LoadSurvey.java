package io.akkord.core.worker.slots;

import io.akkord.api.internal.Affinity;
import io.akkord.core.collection.IntList;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.load.LoadByCoordinator;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.GraphQueue;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Measures a worker's load for the coordinators, and tells supervisors which of their tasks have stalled. A survey takes time in
 * proportion to the tasks that run or are ready.
 */
public final class LoadSurvey {
    /** A task has stalled if it has waited this long while no task of its graph began. */
    private static final long SHORT_WAIT_NANOS = 20_000_000;

    /** A task has also stalled if it has waited this long in a queue that advances. */
    private static final long LONG_WAIT_NANOS = 400_000_000;

    /** The tasks of one graph, and what its supervisor knows of them. */
    private static final class Tally {
        final List<TaskRow> stalled = new ArrayList<>();
        final List<TaskRow> fresh = new ArrayList<>();
        final Map<Footprint, Integer> counts = new LinkedHashMap<>();
        Load toldPolling = Load.NONE;
        boolean isRunning;
    }

    private final WorkerSettings settings;
    private final WorkerPort port;
    private final Slots slots;
    private final Map<WorkerGraph, Tally> tallies = new LinkedHashMap<>();

    public LoadSurvey(WorkerSettings settings, WorkerPort port, Slots slots) {
        this.settings = settings;
        this.port = port;
        this.slots = slots;
    }

    /** The graph has a new link, whose supervisor knows nothing of earlier reports. */
    public void forget(WorkerGraph graph) {
        Tally tally = tallies.remove(graph);
        if (tally != null) {
            tally.stalled.forEach(row -> row.isStalled = false);
        }
    }

    /** Sends the reports that are due. */
    public LoadByCoordinator run(Collection<WorkerGraph> graphs, ToLongFunction<String> registrations) {

        List<RunningBody> running = port.running(0);
        Map<Long, Load> loads = new TreeMap<>();
        loads.put(LoadByCoordinator.NOBODY, countRunning(running).plus(Footprint.SLOT, slots.blocked()));
        long now = port.nanos();
        boolean isBlocked = running.stream()
                        .filter(body -> !body.row().isStep() && body.micros() * 1000 >= LONG_WAIT_NANOS)
                        .count()
                >= settings.slots();
        slots.forEachWaiting(row -> countWaiting(row, now - row.readyNanos, isBlocked));
        for (WorkerGraph graph : graphs) {

            if (!graph.polling.isEmpty() || tallies.containsKey(graph)) {
                report(graph, tallyOf(graph));
                loads.merge(registrations.applyAsLong(graph.id), finish(graph, tallyOf(graph)), Load::plus);
            }
        }
        return new LoadByCoordinator(loads, settings.graphOrdering());
    }

    /** Returns the load of the bodies that still run although their attempts are over. */
    private Load countRunning(List<RunningBody> bodies) {
        Load abandoned = Load.NONE;
        for (RunningBody body : bodies) {
            if (!body.row().gone) {
                count(body.row()).isRunning = true;
            } else if (body.micros() * 1000 >= SHORT_WAIT_NANOS) {
                abandoned = abandoned.plus(body.row().footprint(), 1);
            }
        }
        return abandoned;
    }

    private void countWaiting(TaskRow row, long waitedNanos, boolean isBlocked) {
        Tally tally = count(row);
        if (row.isStalled || !row.mayBeYielded() || waitedNanos < replayNanos(row)) {
            return;
        }
        boolean hasWaitedLong = waitedNanos >= LONG_WAIT_NANOS;
        if (Affinity.of(row.options()).isEmpty()) {
            row.isStalled = hasWaitedLong || (waitedNanos >= SHORT_WAIT_NANOS && !row.queue().hasAdvanced);
        } else {
            // A partition loses its cached state when it moves, so only the long tasks of other graphs displace it.
            row.isStalled = !tally.isRunning && !row.queue().hasAdvanced && (hasWaitedLong || isBlocked);
        }
        if (row.isStalled) {
            tally.fresh.add(row);
        }
    }

    /** A workflow that has begun waits at least as long as its replay on another worker would take. */
    private static long replayNanos(TaskRow row) {
        return row.hasBegun() ? Math.max(LONG_WAIT_NANOS, row.ranNanos()) : 0;
    }

    private Tally count(TaskRow row) {
        Tally tally = tallyOf(row.graph);
        tally.counts.merge(row.footprint(), 1, Integer::sum);
        return tally;
    }

    private Tally tallyOf(WorkerGraph graph) {
        return tallies.computeIfAbsent(graph, any -> new Tally());
    }

    private void report(WorkerGraph graph, Tally tally) {
        int[] cleared = clear(tally.stalled);
        Load polling = Load.NONE;
        for (TaskRow row : graph.polling) {
            polling = polling.plus(row.footprint(), row.state == TaskRow.State.BACKING_OFF ? 1 : 0);
        }
        boolean hasNews = !tally.fresh.isEmpty() || cleared.length > 0 || !polling.equals(tally.toldPolling);
        if (hasNews) {
            tally.fresh.sort(Comparator.comparing(row -> GraphQueue.Entry.of(row, row.sequence)));
            tally.stalled.addAll(tally.fresh);
            tally.toldPolling = polling;
            graph.markDirty();
            port.toSupervisor(
                    graph.id,
                    new ToSupervisor.Backlog(
                            tally.fresh.stream().mapToInt(TaskRow::task).toArray(),
                            tally.fresh.stream().mapToInt(TaskRow::attempt).toArray(),
                            cleared,
                            polling,
                            settings.stepThreads() > 0 ? settings.stepThreads() : settings.slots()));
        }
    }

    /** Removes the tasks that no longer wait, and returns those of which the supervisor does not learn that otherwise. */
    private static int[] clear(List<TaskRow> stalled) {
        IntList cleared = new IntList(0);
        for (TaskRow row : stalled) {
            if (row.isStalled && !row.mayBeYielded()) {
                row.isStalled = false;
                if (!row.gone) {
                    cleared.add(row.task);
                }
            }
        }
        stalled.removeIf(row -> !row.isStalled);
        return cleared.toArray();
    }

    /** Returns the graph's load, and prepares the next survey. */
    private Load finish(WorkerGraph graph, Tally tally) {
        Load load = Load.NONE;
        for (Map.Entry<Footprint, Integer> count : tally.counts.entrySet()) {
            load = load.plus(count.getKey(), count.getValue());
        }
        tally.counts.clear();
        tally.fresh.clear();
        tally.isRunning = false;
        graph.ready.hasAdvanced = false;
        graph.readySteps.hasAdvanced = false;
        if (tally.stalled.isEmpty() && tally.toldPolling.equals(Load.NONE)) {
            tallies.remove(graph);
        }
        return load.cappedAt(settings.slots());
    }
}
