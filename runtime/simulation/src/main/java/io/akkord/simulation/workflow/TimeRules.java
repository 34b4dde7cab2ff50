package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.check.Invariant;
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
        } else if (event instanceof GraphEvent.RunDue due) {
            require(
                    Invariant.RUN_IS_ONCE,
                    due.dueMillis() > lastDue && (lastDue == 0 || runs.contains(lastDue)),
                    () -> "a run is due at " + due.dueMillis() + " after the one at " + lastDue + "; submitted are "
                            + runs);
            lastDue = due.dueMillis();
        }
    }

    boolean isDue(int task, long wallMillis) {
        return wallMillis >= timers.getOrDefault(task, Long.MAX_VALUE);
    }

    /** A run of the schedule is submitted. Its name makes it one graph, however often that happens. */
    public void runSubmitted(long dueMillis) {
        require(
                Invariant.RUN_IS_ONCE,
                dueMillis <= lastDue,
                () -> "the run at " + dueMillis + " is submitted before it is recorded");
        runs.add(dueMillis);
    }
}
