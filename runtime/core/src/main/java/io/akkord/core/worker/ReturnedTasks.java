package io.akkord.core.worker;

import io.akkord.api.TaskOptions;
import io.akkord.core.collection.IntList;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.dataflow.InputFlow;
import io.akkord.core.worker.state.CodeCheck;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Tasks that have not started and go back to the supervisor: another worker idles, the code here is another, or this worker
 * is about to leave.
 */
final class ReturnedTasks {

    private final WorkerPort port;
    private final InputFlow inputs;

    ReturnedTasks(WorkerPort port, InputFlow inputs) {
        this.port = port;
        this.inputs = inputs;
    }

    /**
     * Gives back ready tasks that have not started, the last ones that would run here. Not those that are bound to certain
     * workers, that hold resources, that may be run once only, or that have begun to be retried here.
     */
    void retract(WorkerGraph graph, int most) {
        List<TaskRow> rows = graph.ready.takeLast(most, TaskRow::mayMove);
        rows.forEach(row -> takeOut(graph, row));
        int[] tasks = rows.stream().mapToInt(TaskRow::task).toArray();
        int[] attempts = rows.stream().mapToInt(TaskRow::attempt).toArray();
        port.toSupervisor(graph.id, new ToSupervisor.Retracted(tasks, attempts));
    }

    /** Gives back those of the named tasks that still wait. */
    void yieldTasks(WorkerGraph graph, ToWorker.Yield request) {
        List<TaskRow> rows = new ArrayList<>();
        for (int task : request.tasks()) {
            LocalTask local = graph.find(task);
            TaskRow row = local == null ? null : local.row;
            if (row != null) {
                row.isStalled = false;
                if (row.mayBeYielded() || (row.state == TaskRow.State.WAITING && !row.hasBegun())) {
                    rows.add(row);
                }
            }
        }
        IntList tasks = new IntList();
        IntList attempts = new IntList();
        rows.forEach(row -> takeOut(row, tasks, attempts));
        if (request.withWaiting() && !rows.isEmpty()) {
            takeOut(graph, row -> canFollow(row, rows.getFirst().options()), tasks, attempts);
        }
        port.toSupervisor(graph.id, new ToSupervisor.Yielded(request.request(), tasks.toArray(), attempts.toArray()));
    }

    /** Whether a task waits for inputs, and may run wherever a task with the given options may. */
    private static boolean canFollow(TaskRow row, TaskOptions moved) {
        TaskOptions own = row.options();
        return row.state == TaskRow.State.WAITING
                && !row.hasBegun()
                && (own.node().isEmpty() || own.node().equals(moved.node()))
                && (own.role().isEmpty() || own.role().equals(moved.role()))
                && (own.resources().isEmpty() || own.resources().equals(moved.resources()));
    }

    /** Code was accepted that is not here: what has not started goes back; what runs had the graph's code when it began. */
    void giveBackChanged(WorkerGraph graph) {
        IntList tasks = new IntList();
        IntList attempts = new IntList();
        takeOut(
                graph,
                row -> row.state != TaskRow.State.STARTED && graph.code.isChanged(row.operation),
                tasks,
                attempts);
        CodeCheck.refused(tasks, attempts).ifPresent(refused -> port.toSupervisor(graph.id, refused));
    }

    /** This worker is about to leave. It keeps only the tasks that have begun and can still go on here. */
    void handBack(WorkerGraph graph) {
        graph.isHandedBack = true;
        port.toSupervisor(graph.id, takeAll(graph, row -> !row.hasBegun() || row.isHeldBack));
    }

    /** The graph is paused. A refusal tells the supervisor that these tasks have certainly not started. */
    void recall(WorkerGraph graph) {
        ToSupervisor.Retracted untried = takeAll(graph, row -> !row.hasBegun());
        port.toSupervisor(graph.id, new ToSupervisor.Refused(untried.tasks(), untried.attempts()));
    }

    private ToSupervisor.Retracted takeAll(WorkerGraph graph, Predicate<TaskRow> which) {
        IntList tasks = new IntList();
        IntList attempts = new IntList();
        takeOut(graph, which, tasks, attempts);
        return new ToSupervisor.Retracted(tasks.toArray(), attempts.toArray());
    }

    /** The body of a started task will never end, and this worker is about to leave. */
    void giveUp(TaskRow row) {
        takeOut(row.graph, row);
        port.toSupervisor(row.graph.id, new ToSupervisor.Retracted(new int[] {row.task}, new int[] {row.attempt}));
    }

    /**
     * The link is new, and perhaps the lease: since the old one ended somebody else may have had the effects that wait here, and
     * their completions may be recorded. They are not in the inventory, and come again if they are still to be done.
     */
    void forgetEffects(WorkerGraph graph) {
        takeOut(
                graph,
                row -> row.options().effect() && row.state != TaskRow.State.STARTED,
                new IntList(),
                new IntList());
    }

    private void takeOut(WorkerGraph graph, Predicate<TaskRow> which, IntList tasks, IntList attempts) {
        for (LocalTask local : graph.withRows()) {
            TaskRow row = Objects.requireNonNull(local.row);
            if (which.test(row)) {
                takeOut(row, tasks, attempts);
            }
        }
    }

    private void takeOut(TaskRow row, IntList tasks, IntList attempts) {
        takeOut(row.graph, row);
        tasks.add(row.task);
        attempts.add(row.attempt);
    }

    private void takeOut(WorkerGraph graph, TaskRow row) {
        LocalTask local = Objects.requireNonNull(row.local);
        graph.removeRow(local);
        row.state = TaskRow.State.WAITING;
        inputs.done(graph, row);
        graph.tidy(local);
    }
}
