package io.akkord.simulation.check;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.supervisor.Passivation;
import io.akkord.core.supervisor.event.GraphEvent;

/** Checks that a passivated graph is woken in time. */
public final class WakeRules {
    /** The catalogue calls a graph that it takes to be awake only every five seconds. */
    private static final long RECOVERY_MILLIS = 8_000;

    private long dueMillis = Long.MAX_VALUE;
    private long disturbedMillis;
    private boolean isPassivated;

    public void accept(GraphEvent event) {
        isPassivated = event instanceof GraphEvent.GraphPassivated;
        dueMillis =
                event instanceof GraphEvent.GraphPassivated passivated && passivated.untilMillis() != Passivation.QUEUED
                        ? passivated.untilMillis()
                        : Long.MAX_VALUE;
    }

    public boolean isPassivated() {
        return isPassivated;
    }

    /** Whether the graph is passivated until a certain time. */
    public boolean awaitsAlarm() {
        return dueMillis != Long.MAX_VALUE;
    }

    /** The supervisor has crashed, or its coordinator is not running. */
    public void disturbed(long wallMillis) {
        disturbedMillis = wallMillis;
    }

    public void check(long wallMillis) {
        require(
                Invariant.WOKEN_IN_TIME,
                wallMillis <= Math.max(dueMillis, disturbedMillis + RECOVERY_MILLIS),
                () -> "the graph is still passivated " + (wallMillis - dueMillis) + " ms after it was due");
    }
}
