package io.akkord.core.supervisor.state;

import io.akkord.core.supervisor.event.GraphEvent;

/** Takes back what {@link FailurePropagation} did to tasks: they read their inputs again, and go on as if their attempt was lost. */
final class RevivalApplier {
    private final GraphTruth truth;
    private final TaskTable tasks;
    private final ResultLocations locations;
    private final Lineage lineage;

    RevivalApplier(GraphTruth truth, ResultLocations locations, Lineage lineage) {
        this.truth = truth;
        this.tasks = truth.tasks;
        this.locations = locations;
        this.lineage = lineage;
    }

    void revived(GraphEvent.TasksRevived event) {
        for (int vertex : event.tasks()) {
            if (vertex < 0) {
                truth.haltedLate.remove(vertex);
                truth.inputs(vertex).forEach(truth::noteInputOfChoices);
            } else {
                revive(vertex);
            }
        }
        truth.replaceFirstFailure();

        lineage.rerunLost();
    }

    private void revive(int task) {
        if (truth.cleanUps.isInterrupted(task) || truth.cleanUps.isUnwanted(task)) {
            truth.cleanUps.revive(task, truth.calls().by(task));
            if (truth.halt(task) == 0) {
                return;
            }
        } else if (truth.hasThrown(task)) {
            truth.calls().by(task).forEach(truth.marks::unlimit);
        }
        tasks.clear(task, TaskTable.CANCELLED);
        truth.failures.remove(task);
        truth.failures.ofCalls.computeIfPresent(
                truth.calls().of(task), (call, first) -> first.task() == task ? null : first);
        if (tasks.isRecorded(task)) {
            lineage.suspect(task);
            return;
        }
        truth.counts.failed--;
        for (int at = truth.graph.inputStart(task); at < truth.graph.inputEnd(task); at++) {
            lineage.openInput(truth.graph.input(at));
            lineage.suspect(truth.graph.input(at));
        }
        if (tasks.attempt(task) > 0) {
            locations.queue(task);
        } else {
            truth.watcher.revived(task);
        }
    }
}
