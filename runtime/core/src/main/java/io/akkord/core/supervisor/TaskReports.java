package io.akkord.core.supervisor;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.Completions;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.EarlyCompletions.Completion;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides on what workers report: which completions enter the journal, which wait, which are not wanted.
 *
 * <p>Every prefix of the journal is closed under dependencies: a completion enters an event only if all its inputs are
 * recorded in it or before it. One that comes too early, because its input's report is still on the way from another
 * worker, is held back here and enters right behind the last of its inputs. The first completion of a task counts,
 * whoever made it; the worker of another one is told to drop it and is never told that it is recorded.
 */
final class TaskReports {

    private final GraphView state;
    private final TaskTable tasks;
    private final Recorder recorder;
    private final EarlyCompletions held = new EarlyCompletions();
    private final TasksByWorker acknowledged = new TasksByWorker();
    private final TasksByWorker unwanted = new TasksByWorker();
    private final List<Completion> stack = new ArrayList<>();
    private final SourceUpdates moves;
    private final UnusableCode unusable;
    private final boolean isCodeFinal;
    private @Nullable CompletionColumns open;
    private boolean someFailed;

    /** Attempts that their workers still report, but whose calls the journal has not taken. */
    private final Set<Attempt> overtaken = new HashSet<>();

    private record Attempt(int task, int attempt) {}

    TaskReports(GraphView state, Recorder recorder, boolean isCodeFinal) {
        this.isCodeFinal = isCodeFinal;
        this.state = state;
        this.tasks = state.tasks();
        this.recorder = recorder;
        this.moves = new SourceUpdates(state);
        this.unusable = new UnusableCode(state, recorder);
    }

    void awaitMissingCode() {
        unusable.awaitMissingCode();
    }

    /** Whether a completion of this task by this worker waits for its inputs. */
    boolean holds(int task, int worker) {
        return held.has(task, worker);
    }

    /** Whether a completion of this task, by whomever, waits for its inputs. */
    boolean holds(int task) {
        return held.get(task) != null;
    }

    /** Drops a completion that waits: its result is gone. */
    void forget(int task) {
        held.remove(task);
    }

    /** Drops the completions of a worker that wait: it is gone, or will report them again on its next link. */
    void forgetWorker(int worker) {
        held.removeIf(completion -> completion.worker() == worker);
        unwanted.remove(worker);
    }

    /** Tasks whose completions by a worker are refused, for the caller to tell it. */
    BitSet takeUnwanted(int worker) {
        return unwanted.remove(worker);
    }

    void completed(int worker, Completions columns) {
        int inlineAt = 0;
        for (int row = 0; row < columns.count(); row++) {
            take(new Completion(worker, columns, row, inlineAt));
            inlineAt += columns.inlineLengths()[row];
        }
    }

    private void take(Completion completion) {
        int task = completion.task();
        if (task >= tasks.count()) {
            // Of an extension that the journal has lost.
            drop(completion);
            return;
        }
        if (task < 0 || !counts(completion)) {
            return;
        }
        if (hasFailed(task) || isOvertaken(completion)) {
            drop(completion);
        } else if (tasks.isRecorded(task)) {
            again(completion, task);
        } else if (tasks.openInputs(task) > 0) {
            holdBack(completion);
        } else {
            enter(completion);
        }
    }

    /**
     * A result counts if its token is adopted or current. Until its inventory a worker reports what it finished before,
     * and all of that may be adopted. After it, what is not the present attempt was cancelled: the worker will drop its
     * result as soon as it reads that, and may already have been given the task anew.
     */
    private boolean counts(Completion completion) {
        int attempt = completion.columns().attempts()[completion.row()];
        return !recorder.isAdopted(completion.worker())
                || state.attemptAt(completion.task(), completion.worker()) == attempt;
    }

    /** A body must have seen all recorded calls of its task, and all of its own calls must be recorded. */
    private boolean isOvertaken(Completion completion) {
        int attempt = completion.columns().attempts()[completion.row()];
        int last = state.calls().lastBy(completion.task());
        return (last != CallTable.NONE && state.calls().id(last).attempt() > attempt)
                || (!overtaken.isEmpty() && overtaken.contains(new Attempt(completion.task(), attempt)));
    }

    /** A call of an attempt was not entered, so its completion does not count either. */
    void overtaken(int task, int attempt) {
        overtaken.add(new Attempt(task, attempt));
    }

    /** Of two that wait, the one of the attempt that counts stays; losing it is noticed. */
    private void holdBack(Completion completion) {
        Completion before = held.get(completion.task());
        if (before == null || before.worker() == completion.worker()) {
            held.put(completion);
        } else if (isAttempting(completion)) {
            held.put(completion);
            drop(before);
        } else {
            drop(completion);
        }
    }

    private boolean isAttempting(Completion completion) {
        return tasks.has(completion.task(), TaskTable.DISPATCHED)
                && tasks.worker(completion.task()) == completion.worker();
    }

    private boolean hasFailed(int task) {
        return tasks.has(task, TaskTable.FAILED | TaskTable.BARRED);
    }

    private void drop(Completion completion) {
        unwanted.add(completion.worker(), completion.task());
    }

    /** Enters a completion and everything held back that waited for just this one. */
    private void enter(Completion first) {
        stack.add(first);
        while (!stack.isEmpty()) {
            Completion next = stack.removeLast();
            int task = next.task();
            if (isGivenUp(next) || (state.grows(task) && isRefused(next))) {
                continue;
            }
            boolean expected = isAttempting(next);
            columns(false).add(next.worker(), next.columns(), next.row(), next.inlineAt());
            recorder.complete(false, next.worker(), next.columns(), next.row());
            accepted(task, next.worker(), expected);
            if (!held.isEmpty()) {
                wakeDependents(task);
            }
        }
    }

    /** A body that was to clean up has returned instead. It stays cancelled, and the tasks that it has returned do not run. */
    private boolean isGivenUp(Completion completion) {
        int task = completion.task();
        boolean givenUp = state.cleanUps().isInterrupted(task)
                && (state.grows(task) || state.cleanUps().isCancelled(task));
        if (givenUp) {
            close();
            recorder.record(new GraphEvent.TasksSkipped(new int[] {task}));
            drop(completion);
        }
        return givenUp;
    }

    /** What a task returned does not fit its graph: that is the task's failure. */
    private boolean isRefused(Completion completion) {
        Optional<String> refusal =
                state.refusalOfGrowth(completion.task(), completion.columns().inlineOf(completion.row()));
        refusal.ifPresent(why -> {
            int attempt = completion.columns().attempts()[completion.row()];
            record(new GraphEvent.TaskFailed(
                    completion.task(),
                    attempt,
                    completion.worker(),
                    1,
                    Failure.of(GraphRejectedException.class.getName(), "the returned tasks were rejected: " + why)));
            drop(completion);
        });
        return refusal.isPresent();
    }

    private void wakeDependents(int task) {
        for (int edge = state.graph().firstDependent(task);
                edge >= 0;
                edge = state.graph().nextDependent(edge)) {
            int dependent = state.graph().dependent(edge);
            if (tasks.openInputs(dependent) == 0) {
                Completion waiting = held.get(dependent);
                if (waiting != null && !hasFailed(dependent)) {
                    held.remove(dependent);
                    stack.add(waiting);
                }
            }
        }
    }

    /** A task that is recorded has completed once more: for lineage, or because two workers ran it. */
    private void again(Completion completion, int task) {
        if (state.isHolder(task, completion.worker())) {
            acknowledge(task, completion.worker());
        } else if (tasks.isRerun(task)) {
            if (completion.columns().digests()[completion.row()] != tasks.digest(task)
                    && Recomputation.isCompared(state, task)) {
                failAsDifferent(completion);
                return;
            }
            boolean expected = isAttempting(completion);
            columns(true).add(completion.worker(), completion.columns(), completion.row(), completion.inlineAt());
            recorder.complete(true, completion.worker(), completion.columns(), completion.row());
            if (expected) {
                // The readers of an exchange have not subscribed to this attempt.
                moves.addForExchangesOf(task, any -> true);
            }
            accepted(task, completion.worker(), expected);
        } else {
            drop(completion);
        }
    }

    /** If it is not the attempt that consumers were told of, they are told where the result is. */
    private void accepted(int task, int worker, boolean expected) {
        acknowledge(task, worker);
        if (!expected) {
            moves.addForConsumers(task);
        }
        if (open != null && open.isFull()) {
            close();
        }
    }

    private void failAsDifferent(Completion completion) {
        int task = completion.task();
        record(
                new GraphEvent.TaskFailed(
                        task,
                        completion.columns().attempts()[completion.row()],
                        completion.worker(),
                        1,
                        Failure.of(
                                IllegalStateException.class.getName(),
                                "its result was lost, and "
                                        + state.graph().operation(task).displayName()
                                        + " returned a different one when it ran again, although the first may have been used."
                                        + " If the task is random or reads something that changes, mark it with impure() or checkpointed(), so that its result is stored")));
        drop(completion);
    }

    private void acknowledge(int task, int worker) {
        acknowledged.add(worker, task);
    }

    void failed(int worker, ToSupervisor.Failed report, long wallMillis) {
        if (report.failure().note(Failure.Note.RETURNED).isEmpty() || !mayReachHandler(report.task())) {
            failed(worker, report);
        } else if (endsLastAttempt(worker, report)) {
            withholdFailure(worker, report, wallMillis);
        }
    }

    private void failed(int worker, ToSupervisor.Failed report) {
        if (!endsLastAttempt(worker, report)) {
            return;
        }
        if (!isCodeFinal && unusable.holdsBack(worker, report)) {
            lose(report.task(), worker);
        } else {
            record(new GraphEvent.TaskFailed(
                    report.task(), report.attempt(), worker, report.tries(), report.failure()));
        }
    }

    private boolean mayReachHandler(int task) {
        return state.hasChoices() || state.calls().of(task) != CallTable.NONE;
    }

    /** No handler may take an effect that has returned for a failed one. The effect waits for other code, or else the graph ends. */
    private void withholdFailure(int worker, ToSupervisor.Failed report, long wallMillis) {
        if (!isCodeFinal && unusable.holdsBackReturned(worker, report)) {
            lose(report.task(), worker);
        } else {
            close();
            recorder.record(new GraphEvent.GraphCompleted(
                    GraphStatus.State.FAILED,
                    "task " + state.graph().key(report.task()) + ": "
                            + report.failure().message(),
                    wallMillis));
        }
    }

    /** Whether a failure ends the only attempt of its task. If there is another, that goes on and may yet succeed. */
    boolean endsLastAttempt(int worker, ToSupervisor.Failed report) {
        int task = report.task();
        if (task < 0
                || task >= tasks.count()
                || report.attempt() <= 0
                || state.attemptAt(task, worker) != report.attempt()) {
            return false;
        }
        if (state.copies().workerOf(task) == TaskTable.NO_WORKER) {
            return true;
        }
        lose(task, worker);
        return false;
    }

    /** Fails an attempt that would have to wait for other code, if there can be none. Returns whether it has done so. */
    boolean failsWithoutOtherCode(int worker, ToSupervisor.Failed report) {
        if (isCodeFinal) {
            failed(worker, report);
            recorder.drop(worker, new ToWorker.Cancel(new int[] {report.task()}));
        }
        return isCodeFinal;
    }

    /** Takes its attempt of a task away from a worker. The task is dispatched again unless it has another. */
    void stop(int task, int worker) {
        if (holds(task, worker)) {
            forget(task);
        }
        lose(task, worker);
        recorder.drop(worker, new ToWorker.Cancel(new int[] {task}));
    }

    private void lose(int task, int worker) {
        close();
        int[] attempts = {task};
        recorder.record(new GraphEvent.ResultsMissing(worker, new int[0], attempts));
        moves.addForSurvivors(attempts);
    }

    /** The journal says that the result of an impure task is gone. It cannot be had again, so whatever needs it fails. */
    void irreplaceable(int task) {
        irreplaceable(task, lostResult("is recorded as lost"));
    }

    static Failure lostResult(String how) {
        return Failure.of(
                IllegalStateException.class.getName(),
                "the stored result " + how + "; its task had succeeded, and is never run again");
    }

    void irreplaceable(int task, Failure failure) {
        if (tasks.isRecorded(task)
                && tasks.place(task) == TaskTable.PLACE_NONE
                && tasks.isWanted(task)
                && !hasFailed(task)) {
            unsatisfiable(task, failure);
        }
    }

    /** A task fails whatever its attempts do: what it needs will not come, or what it has submitted is refused. */
    void unsatisfiable(int task, Failure failure) {
        record(new GraphEvent.TaskFailed(task, tasks.attempt(task), TaskTable.NO_WORKER, 0, failure));
    }

    /** Its worker's process died too often while it ran. */
    void quarantined(int task, int attempt, int worker, Failure failure) {
        record(new GraphEvent.TaskFailed(task, attempt, worker, 0, failure));
    }

    private void record(GraphEvent.TaskFailed failure) {
        close();
        recorder.record(failure);
        someFailed = true;
    }

    /** The event under construction, of first completions or of repeated ones. */
    private CompletionColumns columns(boolean again) {
        CompletionColumns present = open;
        if (present != null && present.isAgain() == again) {
            return present;
        }
        close();
        recorder.begin();
        CompletionColumns fresh = new CompletionColumns(again);
        open = fresh;
        return fresh;
    }

    /** Ends the event under construction and tells consumers what has moved by it. */
    void close() {
        if (open != null) {
            recorder.recordApplied(open.toEvent());
            open = null;
        }
        moves.send(recorder);
    }

    /** Tasks were halted, or halted ones are about to be revived: completions of them that wait are dropped. */
    void dropHalted() {
        someFailed = true;
        acknowledgeAll();
    }

    /** Tells the workers what is recorded and what is not wanted of what they reported. */
    void acknowledgeAll() {
        if (someFailed) {
            someFailed = false;
            held.removeIf(completion -> hasFailed(completion.task())).forEach(this::drop);
        }
        unwanted.drain(recorder::isAdopted, (worker, all) -> recorder.drop(worker, new ToWorker.Cancel(all)));
        acknowledged.drain(worker -> true, (worker, all) -> recorder.send(worker, new ToWorker.Recorded(all)));
    }
}
