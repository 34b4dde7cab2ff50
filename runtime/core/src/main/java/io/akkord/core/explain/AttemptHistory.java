package io.akkord.core.explain;

import io.akkord.core.explain.Explanation.Attempt;
import io.akkord.core.explain.Explanation.Candidate;
import io.akkord.core.explain.Explanation.End;
import io.akkord.core.explain.Explanation.Reason;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.PlacementReplay;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.GraphEvent.TasksDispatched;
import io.akkord.core.supervisor.state.WorkerTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/** The attempts of one task: how each began and ended. */
final class AttemptHistory {

    /** Attempts and candidates that are shown. */
    private static final int SHOWN = 20;

    /** One attempt while it goes on. */
    private static final class Begun {
        final PlacementReplay.Dispatched dispatch;
        final String worker;
        final String node;
        final long event;
        final long wallMillis;
        End end = End.UNDER_WAY;
        long endEvent;
        long endMillis;
        int tries;
        boolean executing;
        String detail = "";

        Begun(PlacementReplay.Dispatched dispatch, String worker, String node, long event, long wallMillis) {
            this.dispatch = dispatch;
            this.worker = worker;
            this.node = node;
            this.event = event;
            this.wallMillis = wallMillis;
        }
    }

    private final WorkerTable workers;
    private final List<Begun> all = new ArrayList<>();

    /** Attempts that began because the task was revived. */
    private final BitSet revived = new BitSet();

    AttemptHistory(WorkerTable workers) {
        this.workers = workers;
    }

    void begin(PlacementReplay.Dispatched dispatch, long event, long wallMillis) {
        all.add(new Begun(dispatch, workers.id(dispatch.worker()), workers.node(dispatch.worker()), event, wallMillis));
    }

    /** Takes note of what an event means for the attempts of the task. */
    void accept(int task, GraphEvent event, long number, long wallMillis) {
        switch (event) {
            case GraphEvent.TasksCompleted completed ->
                completed(task, completed.workers(), completed.completions().tasks(), number, wallMillis);
            case GraphEvent.ResultsRecomputed again ->
                completed(task, again.workers(), again.completions().tasks(), number, wallMillis);
            case GraphEvent.TaskFailed failed
            when failed.task() == task -> {
                for (Begun attempt : live(failed.worker())) {
                    attempt.tries = failed.tries();
                    end(attempt, End.FAILED, String.valueOf(failed.failure()), number, wallMillis);
                }
                endAll(End.OVERTAKEN, "the task failed", number, wallMillis);
            }
            case GraphEvent.RetryScheduled retry
            when retry.task() == task -> {
                for (Begun attempt : live(retry.worker())) {
                    attempt.tries = retry.tries();
                    end(attempt, End.FAILED, String.valueOf(retry.failure()), number, wallMillis);
                }
            }
            case GraphEvent.ExecutingDied died
            when indexOf(died.tasks(), task) >= 0 -> live(died.worker()).forEach(attempt -> attempt.executing = true);
            case GraphEvent.WorkerLost lost -> lost(task, lost, number, wallMillis);
            case GraphEvent.ResultsMissing(var worker, var _, var attempts)
            when worker != ToWorker.FROM_CHECKPOINT && indexOf(attempts, task) >= 0 ->
                live(worker)
                        .forEach(attempt -> end(
                                attempt,
                                End.MISSING,
                                "its worker no longer had it, or it failed while another attempt was active",
                                number,
                                wallMillis));
            case GraphEvent.TasksRetracted(var worker, var tasks)
            when indexOf(tasks, task) >= 0 ->
                live(worker)
                        .forEach(attempt -> end(
                                attempt,
                                End.RETRACTED,
                                "its worker returned it unstarted, because another worker had an idle slot",
                                number,
                                wallMillis));
            case GraphEvent.TaskCancelled cancelled
            when (cancelled.task() == task || indexOf(cancelled.skipped(), task) >= 0) ->
                endAll(End.OVERTAKEN, "a future was cancelled", number, wallMillis);
            case GraphEvent.TasksSkipped(var tasks)
            when indexOf(tasks, task) >= 0 -> endAll(End.OVERTAKEN, "it was no longer needed", number, wallMillis);
            case GraphEvent.TasksRevived(var tasks)
            when indexOf(tasks, task) >= 0 -> {
                endAll(End.OVERTAKEN, "an upstream task had failed", number, wallMillis);
                all.stream()
                        .reduce((earlier, later) -> later)
                        .ifPresent(last -> revived.set(last.dispatch.attempt() + 1));
            }
            case GraphEvent.GraphCompleted _ -> endAll(End.OVERTAKEN, "the graph ended", number, wallMillis);
            case GraphEvent.RetryScheduled _,
                    TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.EffectsRecalled _,
                    GraphEvent.TaskCancelled _,
                    GraphEvent.TasksRevived _,
                    GraphEvent.RetriesExpedited _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.WorkerSeen _,
                    GraphEvent.WorkerAdopted _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.ChoiceMade _,
                    GraphEvent.TasksSkipped _,
                    GraphEvent.CleanUpsRequested _,
                    GraphEvent.GraphResumed _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void completed(int task, int[] by, int[] tasks, long number, long wallMillis) {
        int row = indexOf(tasks, task);
        if (row >= 0) {
            live(by[row]).forEach(attempt -> end(attempt, End.COMPLETED, "", number, wallMillis));
            endAll(End.OVERTAKEN, "another attempt completed first", number, wallMillis);
        }
    }

    private void lost(int task, GraphEvent.WorkerLost lost, long number, long wallMillis) {
        int row = indexOf(lost.tasks(), task);
        for (Begun attempt : live(lost.worker())) {
            attempt.executing |= row >= 0 && lost.executing()[row] == 1;
            end(
                    attempt,
                    End.WORKER_LOST,
                    attempt.executing
                            ? "its worker was lost while the task was running"
                            : "its worker was lost while it waited there, as far as is known",
                    number,
                    wallMillis);
        }
    }

    private static int indexOf(int[] values, int wanted) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    private List<Begun> live(int worker) {
        return all.stream()
                .filter(attempt -> attempt.end == End.UNDER_WAY && attempt.dispatch.worker() == worker)
                .toList();
    }

    private void endAll(End end, String detail, long number, long wallMillis) {
        all.stream()
                .filter(attempt -> attempt.end == End.UNDER_WAY)
                .forEach(attempt -> end(attempt, end, detail, number, wallMillis));
    }

    private static void end(Begun attempt, End end, String detail, long number, long wallMillis) {
        attempt.end = end;
        attempt.endEvent = number;
        attempt.endMillis = wallMillis;
        attempt.detail = detail;
    }

    int count() {
        return all.size();
    }

    /** The last ones. */
    List<Attempt> shown() {
        return all.stream()
                .skip(Math.max(0, all.size() - SHOWN))
                .map(this::shown)
                .toList();
    }

    private Attempt shown(Begun attempt) {
        PlacementReplay.Dispatched dispatch = attempt.dispatch;
        return new Attempt(
                dispatch.attempt(),
                revived.get(dispatch.attempt()) ? Reason.REVIVED : reason(dispatch.reason()),
                attempt.worker,
                attempt.node,
                attempt.event,
                attempt.wallMillis,
                dispatch.score(),
                dispatch.runnerUp(),
                candidates(dispatch),
                dispatch.candidates().size(),
                dispatch.again() < 0 ? "" : workers.id(dispatch.again()),
                attempt.end,
                attempt.endEvent,
                attempt.endMillis,
                attempt.tries,
                attempt.executing,
                attempt.detail);
    }

    private static Reason reason(byte code) {
        return switch (code) {
            case TasksDispatched.REASON_FIRST -> Reason.FIRST;
            case TasksDispatched.REASON_LOST -> Reason.LOST;
            case TasksDispatched.REASON_LINEAGE -> Reason.LINEAGE;
            case TasksDispatched.REASON_STOLEN, TasksDispatched.REASON_MOVED -> Reason.STOLEN;
            case TasksDispatched.REASON_SPECULATIVE -> Reason.SPECULATIVE;
            default -> Reason.OTHER;
        };
    }

    private static List<Candidate> candidates(PlacementReplay.Dispatched dispatch) {
        return dispatch.candidates().stream()
                .sorted(Comparator.comparing((PlacementReplay.Candidate each) -> each.worker() != dispatch.worker())
                        .thenComparing(each -> !each.lacks().isEmpty())
                        .thenComparing(each -> each.score().orElse(Integer.MAX_VALUE))
                        .thenComparingInt(PlacementReplay.Candidate::worker))
                .limit(SHOWN)
                .map(each -> new Candidate(
                        each.workerId(),
                        each.node(),
                        each.slots(),
                        each.inFlight(),
                        each.hasRoom(),
                        each.score().isPresent(),
                        each.score().orElse(0),
                        List.copyOf(each.lacks())))
                .toList();
    }
}
