package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.Schedule;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.check.Invariant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks the timers, the time limits and the runs of a schedule in a journal. */
public final class TimeRules {
    private final Map<Integer, Long> timers = new HashMap<>();
    private final BitSet limitedCalls = new BitSet();
    private final Set<Long> runs = new HashSet<>();
    private final Set<Long> queued = new HashSet<>();
    private final Set<Long> requests = new HashSet<>();
    private final Set<Long> waiting = new HashSet<>();
    private final Set<Long> started = new HashSet<>();
    private final Set<Long> ended = new HashSet<>();
    private Schedule.Overlap overlap = Schedule.Overlap.ALLOW;
    private long lastDue;

    void accept(GraphEvent event) {
        switch (event) {
            case GraphEvent.TimersSet(var tasks, var dueMillis) -> {
                for (int i = 0; i < tasks.length; i++) {
                    int task = tasks[i];
                    require(
                            Invariant.TIME_IS_KEPT,
                            timers.put(task, dueMillis[i]) == null,
                            () -> "the timer of task " + task + " is set twice");
                }
            }
            case GraphEvent.CallLimited(var call, var _) -> {
                require(
                        Invariant.TIME_IS_KEPT,
                        !limitedCalls.get(call),
                        () -> "call " + call + " is given a second limit");
                limitedCalls.set(call);
            }
            case GraphEvent.GraphResumed _ -> {
                // A call that runs again has its whole time again.
                limitedCalls.clear();
            }
            case GraphEvent.TasksCalled _,
                    GraphEvent.CallSuspended _,
                    GraphEvent.CallAbandoned _,
                    GraphEvent.WorkflowReset _,
                    GraphEvent.CallEquated _,
                    GraphEvent.CallInterrupted _,
                    GraphEvent.ValueExposed _,
                    GraphEvent.SignalReceived _,
                    GraphEvent.TypedSignalReceived _,
                    GraphEvent.SignalReturned _,
                    GraphEvent.SignalTaken _,
                    GraphEvent.ResultTaken _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.GraphCompleted _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> followSchedule(event);
        }
    }

    private void followSchedule(GraphEvent event) {
        switch (event) {
            case GraphEvent.SchedulePoliciesSet set -> overlap = set.overlap();
            case GraphEvent.RunDue(var dueMillis) -> {
                queue(dueMillis);
                start(dueMillis);
            }
            case GraphEvent.RunsQueued(var dueMillis, var _, var _) ->
                Arrays.stream(dueMillis).forEach(this::queue);
            case GraphEvent.RunsRequested(var request, var dueMillis, var _, var _) -> {
                require(Invariant.RUN_IS_ONCE, requests.add(request), () -> "a request is recorded twice");
                Arrays.stream(dueMillis).forEach(waiting::add);
            }
            case GraphEvent.RunStarted(var dueMillis, var _) -> start(dueMillis);
            case GraphEvent.ScheduleSet _,
                    GraphEvent.RunsDropped _,
                    GraphEvent.ScheduleRewound _,
                    GraphEvent.RunSubmitted _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void queue(long due) {
        require(Invariant.RUN_IS_ONCE, queued.add(due), () -> "the run at " + due + " becomes due twice");
        waiting.add(due);
    }

    private void start(long due) {
        require(
                Invariant.RUN_IS_ONCE,
                waiting.remove(due) && (lastDue == 0 || runs.contains(lastDue)),
                () -> "the run at " + due + " starts after the one at " + lastDue + "; submitted are " + runs);
        require(
                Invariant.RUN_IS_ONCE,
                overlap == Schedule.Overlap.ALLOW || lastDue == 0 || ended.contains(lastDue),
                () -> "the run at " + due + " starts before the one at " + lastDue + " has ended");
        started.add(due);
        lastDue = due;
    }

    boolean isDue(int task, long wallMillis) {
        return wallMillis >= timers.getOrDefault(task, Long.MAX_VALUE);
    }

    /** A run of the schedule is submitted. Its name makes it one graph, however often that happens. */
    public void runSubmitted(long dueMillis) {
        require(
                Invariant.RUN_IS_ONCE,
                started.contains(dueMillis),
                () -> "the run at " + dueMillis + " is submitted before it is recorded");
        runs.add(dueMillis);
    }

    /** The schedule may have been told that a run has ended. */
    public void runEnded(long dueMillis) {
        ended.add(dueMillis);
    }
}
