package io.akkord.core.supervisor.state;

import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.GraphEvent.ResultsAdopted;
import io.akkord.core.supervisor.event.GraphEvent.ResultsMissing;
import io.akkord.core.supervisor.event.GraphEvent.TasksRetracted;
import io.akkord.core.supervisor.event.GraphEvent.WorkerLost;

/** What follows when attempts and results are lost, and when results turn up again. */
final class Losses {

    private final GraphTruth truth;
    private final TaskTable tasks;
    private final ResultLocations locations;
    private final Lineage lineage;

    Losses(GraphTruth truth, ResultLocations locations, Lineage lineage) {
        this.truth = truth;
        this.tasks = truth.tasks;
        this.locations = locations;
        this.lineage = lineage;
    }

    void lose(WorkerLost lost) {
        truth.workers.giveUp(lost.worker());
        for (int task : lost.tasks()) {
            requeue(task, lost.worker());
        }
        for (int task = 0; task < truth.counts.dispatchedEnd && truth.workers.held(lost.worker()) > 0; task++) {
            forget(task, lost.worker());
        }
        lineage.rerunLost();
    }

    void miss(ResultsMissing missing) {
        for (int task : missing.attempts()) {
            requeue(task, missing.worker());
        }
        for (int task : missing.results()) {
            if (missing.worker() == ToWorker.FROM_CHECKPOINT) {
                damage(task);
            } else {
                forget(task, missing.worker());
            }
        }
        lineage.rerunLost();
    }

    /** A worker gave back what it had not started. */
    void retract(TasksRetracted retracted) {
        for (int task : retracted.tasks()) {
            if (locations.loseAttempt(task, retracted.worker())) {
                locations.queue(task);
                tasks.set(task, TaskTable.RETRACTED);
                if (!truth.pause.isEmpty() && truth.graph.options(task).effect()) {
                    truth.retries.recalled(task);
                }
            }
        }
    }

    /** A try has failed, and the task waits for the next one. */
    void retry(GraphEvent.RetryScheduled retry) {
        truth.retries.add(
                retry.task(),
                retry.tries(),
                retry.dueMillis(),
                retry.failure(),
                truth.graph.options(retry.task()).retry());
        truth.retries.addFailedWorker(retry.task(), retry.worker());
        if (locations.loseAttempt(retry.task(), retry.worker())) {
            locations.queue(retry.task());
        }
    }

    private void requeue(int task, int worker) {
        if (truth.attemptAt(task, worker) > 0) {
            if (locations.loseAttempt(task, worker)) {
                locations.queue(task);
            }
            truth.counts.attemptsLost++;
        }
    }

    private void forget(int task, int worker) {
        if (locations.isHolder(task, worker)) {
            locations.letGo(task);
            lineage.suspect(task);
        }
    }

    /** The stored copy is useless; a worker may still hold another one. */
    private void damage(int task) {
        if (tasks.places[task] == TaskTable.PLACE_CHECKPOINT) {
            boolean held = tasks.workers[task] != TaskTable.NO_WORKER;
            tasks.places[task] = held ? TaskTable.PLACE_HELD : TaskTable.PLACE_NONE;
            lineage.suspect(task);
        }
    }

    void adopt(ResultsAdopted adopted) {
        for (int i = 0; i < adopted.results().length; i++) {
            int task = adopted.results()[i];
            locations.hold(task, adopted.worker(), adopted.sizes()[i]);
            if (tasks.places[task] == TaskTable.PLACE_NONE) {
                tasks.places[task] = TaskTable.PLACE_HELD;
            }
            if (tasks.isRerun(task) && !tasks.mustBeDurable(task)) {
                locations.unqueue(task);
                lineage.endRerun(task);
            }
        }
    }
}
