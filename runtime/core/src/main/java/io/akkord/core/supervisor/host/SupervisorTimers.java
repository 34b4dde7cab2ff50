package io.akkord.core.supervisor.host;

import io.akkord.core.link.TickPace;
import io.akkord.core.time.Timers;
import java.time.Duration;

/** Schedules a supervisor's periodic tick, and the alarm for the next deadline of its graph. */
final class SupervisorTimers {
    private final GraphContext graph;
    private final Expiry expiry;
    private final Dormancy dormancy;
    private final Runnable periodicWork;
    private final TickPace pace = new TickPace();
    private Timers.Timer tick = Timers.Timer.NONE;
    private Timers.Timer alarm = Timers.Timer.NONE;
    private long alarmMillis = Long.MAX_VALUE;

    SupervisorTimers(GraphContext graph, Expiry expiry, Dormancy dormancy, Runnable periodicWork) {
        this.graph = graph;
        this.expiry = expiry;
        this.dormancy = dormancy;
        this.periodicWork = periodicWork;
    }

    /** Schedules the next tick one period from now. */
    void restartTick() {
        tickAfter(pace.period());
    }

    /** Returns to fast ticks, unless the graph has ended. */
    void onActivity() {
        if (pace.active() && !expiry.isEnded()) {
            restartTick();
        }
    }

    void rest() {
        pace.rest();
    }

    long ticks() {
        return pace.ticks();
    }

    /** Whether the last tick completed a second, as every tick does after the graph's end. */
    boolean hasSecondPassed() {
        return expiry.isEnded() || pace.isFullSecond();
    }

    private void tickAfter(Duration pause) {
        tick.cancel();
        tick = graph.host().timers().after(pause, this::onTick);
    }

    private void onTick() {
        pace.tick();
        tickAfter(graph.scheduler().isEnded() && !dormancy.isDormant() ? expiry.nextPause() : pace.period());
        periodicWork.run();
    }

    /** Requests a decision for when the next timer, time limit or retry is due, because these must not wait for a tick. */
    void setAlarm() {
        long due = dormancy.hasPassivated() || graph.scheduler().isEnded()
                ? Long.MAX_VALUE
                : graph.scheduler().waits().nextDueMillis();
        if (due != alarmMillis) {
            alarmMillis = due;
            alarm.cancel();
            alarm = due == Long.MAX_VALUE
                    ? Timers.Timer.NONE
                    : graph.host().timers().at(Math.max(due, graph.wallMillis() + 1), this::onAlarm);
        }
    }

    private void onAlarm() {
        alarmMillis = Long.MAX_VALUE;
        graph.requestDecision();
    }

    void stop() {
        tick.cancel();
        alarm.cancel();
    }
}
