package io.akkord.core.history;

import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.StateWatcher;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;

/**
 * Each change of a task's {@link Phase}, in order: the phases at a moment are those of a prefix. It looks only at the tasks that an event
 * touches, and behind a halted one at those that depend on it. Memory: 8 bytes a change, of which most tasks have three.
 */
final class PhaseLog implements StateWatcher {

    private static final byte UNKNOWN = -1;

    private final GraphView state;
    private final IntList touched = new IntList();
    private final IntList tasks = new IntList();
    private final IntList phases = new IntList();
    private byte[] latest = {};
    private int known;

    PhaseLog(GraphView state) {
        this.state = state;
        state.watch(this);
    }

    @Override
    public void dispatched(int task, int worker) {
        touched.add(task);
    }

    @Override
    public void attemptEnded(int task, int worker) {
        touched.add(task);
    }

    /** Notes what an event has changed that was just applied; gives the number of all changes so far. */
    int after(GraphEvent event) {
        grow();
        touchedBy(event);
        while (!touched.isEmpty()) {
            look(touched.removeLast());
        }
        return tasks.size();
    }

    private void grow() {
        int count = state.tasks().count();
        if (count > latest.length) {
            latest = Arrays.copyOf(latest, Math.max(count, 2 * latest.length));
        }
        for (; known < count; known++) {
            latest[known] = UNKNOWN;
            touched.add(known);
        }
    }

    private void touchedBy(GraphEvent event) {
        switch (event) {
            case GraphEvent.TasksCompleted(var _, var completions) ->
                Arrays.stream(completions.tasks()).forEach(touched::add);
            case GraphEvent.TaskFailed failed -> touched.add(failed.task());
            case GraphEvent.SignalTaken(var task) -> touched.add(task);
            case GraphEvent.ResultTaken(var task, var _) -> touched.add(task);
            case GraphEvent.TaskCancelled(var task, var skipped) -> {
                touched.add(task);
                Arrays.stream(skipped).forEach(touched::add);
            }
            case GraphEvent.TasksSkipped skipped ->
                Arrays.stream(skipped.tasks()).forEach(touched::add);
            case GraphEvent.TasksRevived revived ->
                Arrays.stream(revived.tasks()).forEach(touched::add);
            case GraphEvent.GraphResumed _, GraphEvent.GraphCompleted _, GraphEvent.GraphRestated _ -> {
                for (int task = 0; task < known; task++) {
                    touched.add(task);
                }
            }
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.EffectsRecalled _,
                    GraphEvent.RetriesExpedited _,
                    GraphEvent.ChoiceMade _,
                    GraphEvent.CleanUpsRequested _,
                    GraphEvent.TimersSet _,
                    GraphEvent.SignalReceived _,
                    GraphEvent.TypedSignalReceived _,
                    GraphEvent.SignalReturned _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.ResultsCarried _,
                    GraphEvent.RunBegan _,
                    GraphEvent.RunRequested _,
                    GraphEvent.RunInherited _,
                    GraphEvent.GraphPruned _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _ -> {}
        }
    }

    /** A task that has no number yet is below 0. */
    private void look(int task) {
        if (task < 0 || task >= known) {
            return;
        }
        Phase phase = Phase.of(state, task);
        if (latest[task] == phase.ordinal()) {
            return;
        }
        latest[task] = (byte) phase.ordinal();
        tasks.add(task);
        phases.add(phase.ordinal());
        CompiledGraph graph = state.graph();
        for (int at = phase.isHalted() ? graph.firstDependent(task) : -1; at >= 0; at = graph.nextDependent(at)) {
            touched.add(graph.dependent(at));
        }
    }

    /** The ordinals of the phases of the first tasks, after so many changes. */
    byte[] replay(int changes, int count) {
        byte[] all = new byte[count];
        for (int change = 0; change < changes; change++) {
            all[tasks.get(change)] = (byte) phases.get(change);
        }
        return all;
    }
}
