package io.akkord.simulation.check;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.GraphStatus;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.Timeline;
import io.akkord.simulation.check.SimTask.Kind;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What holds for every prefix of a journal, checked as it grows and without the supervisor's own state. */
public final class JournalRules {

    private final Tasks tasks;
    private final Oracle oracle;
    private final int[] attempts;
    /** Workers that said that they leave, and were not adopted since. */
    private final BitSet leaving = new BitSet();

    /** Workers that left before they heard of the graph: what was on its way to them had not begun. */
    private final Set<String> leftUnheard = new HashSet<>();

    private final Map<Integer, String> workerIds = new HashMap<>();

    private final Map<Integer, Integer> brokenTries = new HashMap<>();
    private final CallRules calls;
    private final RetryRules retries;
    private final Recomputations recomputations;
    private final BitSet recorded = new BitSet();
    private final BitSet failed = new BitSet();
    private final BitSet declaredLost = new BitSet();
    /** Bodies that were told of their cancellation, which they may end with. */
    private final BitSet cancelledBodies = new BitSet();
    /** Recorded tasks whose results the journal or the checkpoint store has. */
    private final BitSet durable = new BitSet();

    /** Recorded tasks that have failed a try while they were being made again. */
    private final BitSet retriedReruns = new BitSet();

    private int recordedCount;
    private int attemptsLost;
    private long dispatches;
    private long epoch;
    private GraphStatus.@Nullable State outcome;
    private boolean impureResultLost;
    private boolean paused;

    public JournalRules(Tasks tasks, Oracle oracle) {
        this.tasks = tasks;
        this.oracle = oracle;
        this.calls = new CallRules(tasks);
        this.retries = new RetryRules(tasks);
        this.recomputations = new Recomputations(tasks, durable::get);
        this.attempts = new int[tasks.size()];
    }

    /** A worker leaves, and was never told of the graph. */
    public void leftUnheard(String workerId) {
        leftUnheard.add(workerId);
    }

    /** A task may fail for good once this has happened to all its tries. */
    public void threwOnBrokenWorker(int task) {
        brokenTries.merge(task, 1, Integer::sum);
    }

    public boolean hasMetBrokenWorker() {
        return !brokenTries.isEmpty();
    }

    /** An operator has declared the result of a task lost. */
    public void declaredLost(int task) {
        declaredLost.set(task);
    }

    /** Attempts that workers had, or could have had, when they were lost. */
    public int attemptsLost() {
        return attemptsLost;
    }

    /** How many results were made again for effects that tasks have returned. */
    public int recomputedForEffects() {
        return recomputations.forEffects();
    }

    /** @param wallMillis when the fact became durable */
    public void accept(GraphEvent event, long wallMillis) {
        retries.accept(event, wallMillis);
        followPause(event);
        if (event instanceof GraphEvent.EpochStarted started) {
            require(
                    Invariant.RECORDED_ONCE,
                    started.epoch() == epoch + 1,
                    () -> "epoch " + started.epoch() + " follows " + epoch);
            epoch = started.epoch();
            return;
        }
        require(Invariant.RECORDED_ONCE, epoch > 0, () -> event + " before the first epoch");
        require(Invariant.OUTCOME_IS_RIGHT, outcome == null || mayFollowEnd(event), () -> event + " after the end");
        switch (event) {
            case GraphEvent.TasksDispatched columns -> {
                for (int i = 0; i < columns.tasks().length; i++) {
                    int worker = columns.workers()[i];
                    require(
                            Invariant.LEAVING_IS_FREE,
                            !leaving.get(worker),
                            () -> "worker " + worker + " is given a task although it leaves");
                    dispatch(columns.tasks()[i], columns.attempts()[i], columns.reasons()[i]);
                }
            }
            case GraphEvent.TasksCompleted(var _, var completions) -> {
                for (int row = 0; row < completions.count(); row++) {
                    complete(completions, row);
                }
            }
            case GraphEvent.ResultsRecomputed again -> recompute(again);
            case GraphEvent.ResultsMissing(var worker, var results, var _)
            when worker == ToWorker.FROM_CHECKPOINT -> Arrays.stream(results).forEach(durable::clear);
            case GraphEvent.TasksCalled(var call, var _) -> calls.called(call);
            case GraphEvent.RetryScheduled retry -> retriedReruns.set(retry.task(), recorded.get(retry.task()));
            case GraphEvent.TaskFailed failure -> fail(failure);
            case GraphEvent.CleanUpsRequested requested ->
                Arrays.stream(requested.tasks())
                        .filter(task -> !tasks.calls(task).isEmpty())
                        .forEach(cancelledBodies::set);
            case GraphEvent.TasksRevived revived ->
                Arrays.stream(revived.tasks()).filter(task -> task >= 0).forEach(failed::clear);
            case GraphEvent.WorkerSeen(var worker, var workerId, var _) -> workerIds.put(worker, workerId);
            case GraphEvent.WorkerLost lost ->
                attemptsLost += leftUnheard.contains(workerIds.get(lost.worker())) ? 0 : lost.tasks().length;
            case GraphEvent.WorkerLeaving(var worker) -> leaving.set(worker);
            case GraphEvent.WorkerAdopted adopted -> leaving.clear(adopted.worker());
            case GraphEvent.GraphCompleted completed -> outcome = completed.outcome();
            case GraphEvent.GraphResumed _ -> outcome = null;
            case GraphEvent.TasksRetracted _,
                    GraphEvent.EffectsRecalled _,
                    GraphEvent.TaskCancelled _,
                    GraphEvent.RetriesExpedited _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.CallLimited _,
                    GraphEvent.CallSuspended _,
                    GraphEvent.CallAbandoned _,
                    GraphEvent.WorkflowReset _,
                    GraphEvent.CallEquated _,
                    GraphEvent.CallInterrupted _,
                    GraphEvent.ValueExposed _,
                    GraphEvent.ChoiceMade _,
                    GraphEvent.TasksSkipped _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void followPause(GraphEvent event) {
        switch (event) {
            case GraphEvent.TasksDispatched _, GraphEvent.RunDue _, GraphEvent.RunStarted _ ->
                require(Invariant.TIME_IS_KEPT, !paused, () -> event + " while the graph is paused");
            case GraphEvent.GraphPaused _ -> paused = true;
            case GraphEvent.GraphUnpaused _, GraphEvent.CancelRequested _, GraphEvent.GraphCompleted _ ->
                paused = false;
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksCompleted _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.SharingSet _,
                    GraphEvent.GraphPassivated _,
                    GraphEvent.GraphResumed _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.ScheduleSet _,
                    GraphEvent.SchedulePoliciesSet _,
                    GraphEvent.RunsQueued _,
                    GraphEvent.RunsRequested _,
                    GraphEvent.RunsDropped _,
                    GraphEvent.ScheduleRewound _,
                    GraphEvent.RunSubmitted _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    public boolean isPaused() {
        return paused;
    }

    /** A failed graph may be resumed. Before that it may get new code, for which it releases its workers and begins a branch. */
    private boolean mayFollowEnd(GraphEvent event) {
        boolean hasFailed = outcome == GraphStatus.State.FAILED;
        return switch (event) {
            case GraphEvent.GraphPruned _ -> true;
            case GraphEvent.GraphResumed _, GraphEvent.CodeReplaced _, GraphEvent.WorkerLost _ -> hasFailed;
            case GraphEvent.TimelineEntered entered -> hasFailed && entered.firstTask() == Timeline.NO_MARK;
            case GraphEvent.EpochStarted _,
                    GraphEvent.EventsLost _,
                    GraphEvent.WorkerSeen _,
                    GraphEvent.WorkerAdopted _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.CodeAccepted _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.GraphCompleted _,
                    GraphEvent.ResultsCarried _,
                    GraphEvent.GraphRestated _,
                    GraphEvent.RunBegan _,
                    GraphEvent.RunRequested _,
                    GraphEvent.RunInherited _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _ -> false;
        };
    }

    private void dispatch(int task, int attempt, byte reason) {
        require(
                Invariant.RECORDED_ONCE,
                attempt == attempts[task] + 1,
                () -> "attempt " + attempt + " of task " + task + " follows " + attempts[task]);
        attempts[task] = attempt;
        dispatches++;
        if (attempt == 1) {
            calls.begun(task);
        }
        boolean isRecorded = recorded.get(task);
        require(
                Invariant.IMPURE_IS_ONCE,
                reason != GraphEvent.TasksDispatched.REASON_SPECULATIVE
                        || !tasks.kind(task).isImpure(),
                () -> "impure task " + task + " is copied");
        require(
                Invariant.IMPURE_IS_ONCE,
                !isRecorded || !tasks.kind(task).isImpure(),
                () -> "recorded impure task " + task + " is dispatched again");
        require(
                Invariant.NO_TASK_IS_LOST,
                isRecorded
                        == (reason == GraphEvent.TasksDispatched.REASON_LINEAGE
                                || (reason == GraphEvent.TasksDispatched.REASON_RETRY && retriedReruns.get(task))),
                () -> "task " + task + " is dispatched for reason " + reason);
        for (int i = 0; i < tasks.inputCount(task); i++) {
            int input = tasks.input(task, i);
            boolean isBarrier =
                    tasks.isExchange(task) || (tasks.part(task, i) != PartColumn.WHOLE && tasks.isExchange(input));
            require(
                    Invariant.SOME_TASK_CAN_RUN,
                    !isBarrier || recorded.get(input),
                    () -> "task " + task + " of an exchange is dispatched before its input " + input + " is recorded");
        }
        for (Tasks.Read read : tasks.reads(task)) {
            int input = read.task();
            require(
                    Invariant.EFFECT_WAITS,
                    tasks.kind(task) != Kind.EFFECT || durable.get(input),
                    () -> "effect " + task + " is dispatched before its input " + input + " is durable");
            require(
                    Invariant.SOME_TASK_CAN_RUN,
                    recorded.get(input) || attempts[input] > 0,
                    () -> "task " + task + " is dispatched before its input " + input);
        }
    }

    private void complete(Completions columns, int row) {
        int task = columns.tasks()[row];
        require(Invariant.RECORDED_ONCE, !recorded.get(task), () -> "task " + task + " is recorded twice");
        require(Invariant.RECORDED_ONCE, !failed.get(task), () -> "task " + task + " is recorded after it failed");
        for (int i = 0; i < tasks.inputCount(task); i++) {
            int input = tasks.input(task, i);
            require(
                    Invariant.PREFIX_IS_CLOSED,
                    recorded.get(input),
                    () -> "task " + task + " is recorded before its input " + input);
        }
        recorded.set(task);
        recordedCount++;
        calls.completed(task);
        recomputations.completed(task);
        if (tasks.kind(task).isImpure() && tasks.isPredictable()) {
            oracle.impureRecorded(task, columns.digests()[row]);
        }
        checkDigest(columns, row);
    }

    private void recompute(GraphEvent.ResultsRecomputed again) {
        Completions columns = again.completions();
        for (int row = 0; row < columns.count(); row++) {
            int task = columns.tasks()[row];
            require(
                    Invariant.RECORDED_ONCE,
                    recorded.get(task),
                    () -> "task " + task + " is recomputed but was not recorded");
            require(
                    Invariant.IMPURE_IS_ONCE,
                    !tasks.kind(task).isImpure(),
                    () -> "impure task " + task + " is recomputed");
            retriedReruns.clear(task);
            recomputations.recomputed(task);
            checkDigest(columns, row);
        }
    }

    private void checkDigest(Completions columns, int row) {
        int task = columns.tasks()[row];
        durable.set(task, columns.places()[row] != Completions.HELD);
        require(
                Invariant.RESULT_IS_RIGHT,
                !tasks.isPredictable() || columns.digests()[row] == Value.digest(oracle.expected(task)),
                () -> "task " + task + " is recorded with a wrong result");
    }

    private void fail(GraphEvent.TaskFailed failure) {
        Kind kind = tasks.kind(failure.task());
        require(
                Invariant.NO_TASK_IS_LOST,
                tasks.mayFail(failure.task())
                        || brokenTries.getOrDefault(failure.task(), 0)
                                >= tasks.options(failure.task()).retry().maxTries()
                        || kind == Kind.BRITTLE
                        || kind == Kind.DEADLY
                        || cancelledBodies.get(failure.task())
                        || (!tasks.calls(failure.task()).isEmpty() && failed.nextSetBit(failure.task()) >= 0)
                        || (kind.isImpure() && failure.worker() < 0),
                () -> "task " + failure.task() + " of kind " + kind + " is recorded as failed");
        require(
                Invariant.IMPURE_IS_ONCE,
                !kind.isImpure() || !recorded.get(failure.task()) || declaredLost.get(failure.task()),
                () -> "impure task " + failure.task()
                        + " fails after its completion, although nobody declared its result lost");
        impureResultLost |= kind.isImpure();
        failed.set(failure.task());
    }

    /** The last attempt that was dispatched; 0 for none. */
    public int attempt(int task) {
        return attempts[task];
    }

    public boolean isRecorded(int task) {
        return recorded.get(task);
    }

    public boolean hasFailed(int task) {
        return failed.get(task);
    }

    public int recordedCount() {
        return recordedCount;
    }

    /** Attempts handed to workers. */
    public long dispatches() {
        return dispatches;
    }

    public long epoch() {
        return epoch;
    }

    /** Whether a task that was submitted has failed: other failures are for their callers to judge. */
    public boolean hasFailures() {
        return failed.stream()
                .anyMatch(task ->
                        tasks.manner(task).map(Tasks.Manner::isSubmission).orElse(true));
    }

    /** Whether a task failed because the only copy of an impure result was damaged. */
    public boolean isImpureResultLost() {
        return impureResultLost;
    }

    /** How the graph ended; null as long as it has not. */
    public GraphStatus.@Nullable State outcome() {
        return outcome;
    }
}
