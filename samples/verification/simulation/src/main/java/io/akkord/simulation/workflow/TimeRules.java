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
        if (event instanceof GraphEvent.TimersSet set) {
            for (int i = 0; i < set.tasks().length; i++) {
                int task = set.tasks()[i];
                require(
                        Invariant.TIME_IS_KEPT,
                        timers.put(task, set.dueMillis()[i]) == null,
                        () -> "the timer of task " + task + " is set twice");
            }
        } else if (event instanceof GraphEvent.CallLimited limited) {
            require(
                    Invariant.TIME_IS_KEPT,
                    !limitedCalls.get(limited.call()),
                    () -> "call " + limited.call() + " is given a second limit");
            limitedCalls.set(limited.call());
        } else if (event instanceof GraphEvent.GraphResumed) {
            // A call that runs again has its whole time again.
            limitedCalls.clear();
        } else {
            followSchedule(event);
        }
    }

    private void followSchedule(GraphEvent event) {
        if (event instanceof GraphEvent.SchedulePoliciesSet set) {
            overlap = set.overlap();
        } else if (event instanceof GraphEvent.RunDue due) {
            queue(due.dueMillis());
            start(due.dueMillis());
        } else if (event instanceof GraphEvent.RunsQueued due) {
            Arrays.stream(due.dueMillis()).forEach(this::queue);
        } else if (event instanceof GraphEvent.RunsRequested requested) {
            require(Invariant.RUN_IS_ONCE, requests.add(requested.request()), () -> "a request is recorded twice");
            Arrays.stream(requested.dueMillis()).forEach(waiting::add);
        } else if (event instanceof GraphEvent.RunStarted run) {
            start(run.dueMillis());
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
