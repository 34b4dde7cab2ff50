package io.akkord.core.supervisor.state;

import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;

/** Applies dispatches and completions, row by row: a million tasks go through here. */
final class RowApplier {

    private final GraphTruth truth;
    private final CompiledGraph graph;
    private final TaskTable tasks;
    private final ResultLocations locations;
    private final Lineage lineage;
    private final SegmentApplier segments;

    RowApplier(GraphTruth truth, ResultLocations locations, Lineage lineage, SegmentApplier segments) {
        this.truth = truth;
        this.graph = truth.graph;
        this.tasks = truth.tasks;
        this.locations = locations;
        this.lineage = lineage;
        this.segments = segments;
    }

    void dispatched(GraphEvent.TasksDispatched event) {
        for (int i = 0; i < event.tasks().length; i++) {
            dispatch(event.tasks()[i], event.workers()[i], event.attempts()[i]);
        }
    }

    void completed(GraphEvent.TasksCompleted event) {
        for (int i = 0; i < event.completions().count(); i++) {
            complete(event.workers()[i], event.completions(), i);
        }
    }

    void recomputed(GraphEvent.ResultsRecomputed event) {
        for (int i = 0; i < event.completions().count(); i++) {
            recompute(event.workers()[i], event.completions(), i);
        }
    }

    void dispatch(int task, int worker, int attempt) {
        locations.dispatch(task, worker, attempt);
        truth.retries.dispatched(task);
        truth.timeline = truth.timeline.afterDispatch();

        truth.counts.dispatchedEnd = Math.max(truth.counts.dispatchedEnd, task + 1);
    }

    void complete(int worker, Completions columns, int row) {
        int task = columns.tasks()[row];
        locations.endAttempt(task, worker);
        tasks.set(task, TaskTable.RECORDED);
        place(task, worker, columns, row);
        truth.counts.recorded++;
        truth.costs.learn(graph.operationRow(task), columns.runMicros()[row], columns.sizes()[row]);
        for (int edge = graph.firstDependent(task); edge >= 0; edge = graph.nextDependent(edge)) {
            int dependent = graph.dependent(edge);
            if (--tasks.openInputs[dependent] == 0) {
                truth.watcher.ready(dependent);
            }
        }
        if (truth.growth.grows(task)) {
            segments.grow(task, columns.inlineOf(row));
        }
        truth.noteEnd(task);
        truth.noteInputOfChoices(task);
        if (graph.exchanges().contains(task)) {
            lineage.keepProducers(task);
            lineage.rerunLost();
        }
        lineage.closeInputs(task);
        settle(task);
    }

    void recompute(int worker, Completions columns, int row) {
        int task = columns.tasks()[row];
        locations.endAttempt(task, worker);
        place(task, worker, columns, row);
        truth.counts.recomputed++;
        truth.retries.forget(task);
        lineage.endRerun(task);
        settle(task);
    }

    private void place(int task, int worker, Completions columns, int row) {
        locations.hold(task, worker, columns.sizes()[row]);
        tasks.digests[task] = columns.digests()[row];
        tasks.places[task] = (byte) (columns.places()[row] + TaskTable.PLACE_HELD);
        if (columns.places()[row] == Completions.INLINE) {
            tasks.eventNumbers[task] = (int) truth.eventNumber;
        }
    }

    /** What must be durable only since its dispatch may not be so yet; what nobody reads is released. */
    private void settle(int task) {
        if (tasks.mustBeDurable(task)) {
            lineage.suspect(task);
            lineage.rerunLost();
            truth.noteCallOf(task);
        }
        lineage.releaseIfUnneeded(task);
    }
}
