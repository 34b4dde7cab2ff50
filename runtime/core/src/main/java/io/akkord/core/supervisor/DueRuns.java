package io.akkord.core.supervisor;

import io.akkord.core.await.DropCause;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.await.ScheduleTimes;
import io.akkord.core.await.WaitingRuns;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.time.Instant;

/** Follows the clock for a schedule. Each scheduled time that has come is either queued as a run, or dropped, logged and counted. */
record DueRuns(GraphView state, Recorder recorder) {
    /** A single run that is noticed within this time was not missed. */
    private static final long ON_TIME_MILLIS = 10_000;

    void advance(long wallMillis) {
        if (state.schedule().isAheadOf(wallMillis)) {
            rewind(wallMillis);
        }
        while (state.schedule().nextDueMillis() <= wallMillis) {
            if (state.schedule().catchUpMillis() == 0) {
                takeLatest(wallMillis);
            } else {
                takeWindow(wallMillis);
            }
        }
    }

    private void takeLatest(long wallMillis) {
        ScheduleState schedule = state.schedule();
        long latest = Math.max(schedule.nextMillis(), schedule.times().before(schedule.overdueUntil(wallMillis) + 1));
        dropUntil(DropCause.MISSED, latest - 1);
        if (schedule.waiting().size() < WaitingRuns.MOST) {
            recorder.record(new GraphEvent.RunsQueued(new long[] {latest}, false, wallMillis));
        } else {
            dropUntil(DropCause.LIMIT, latest);
        }
    }

    private void takeWindow(long wallMillis) {
        ScheduleState schedule = state.schedule();
        long first = schedule.nextMillis();
        long until = schedule.overdueUntil(wallMillis);
        long oldest = Math.max(first, wallMillis - schedule.catchUpMillis());
        long[] runs = schedule.times()
                .latest(oldest, until, WaitingRuns.MOST - schedule.waiting().size());
        dropUntil(DropCause.MISSED, Math.min(oldest - 1, until));
        dropUntil(DropCause.LIMIT, runs.length == 0 ? until : runs[0] - 1);
        if (runs.length > 0) {
            boolean isCatchUp = runs.length > 1 || wallMillis - first > ON_TIME_MILLIS;
            recorder.record(new GraphEvent.RunsQueued(runs, isCatchUp, wallMillis));
        }
    }

    /** Drops the runs from the next scheduled time up to the given time, if there are any. */
    void dropUntil(DropCause cause, long untilMillis) {
        long first = state.schedule().nextMillis();
        if (first <= untilMillis) {
            ScheduleTimes times = state.schedule().times();
            // The first time counts even if the rules of its zone have changed since it was calculated.
            long count = 1 + times.count(first + 1, untilMillis);
            drop(new GraphEvent.RunsDropped(cause, count, first, Math.max(first, times.before(untilMillis + 1))));
        }
    }

    /** @param dueMillis in ascending order, and possibly empty */
    void drop(DropCause cause, long... dueMillis) {
        if (dueMillis.length > 0) {
            drop(new GraphEvent.RunsDropped(cause, dueMillis.length, dueMillis[0], dueMillis[dueMillis.length - 1]));
        }
    }

    private void drop(GraphEvent.RunsDropped runs) {
        recorder.record(runs);
        Instant first = Instant.ofEpochMilli(runs.firstMillis());
        String which = runs.count() == 1
                ? "the run of " + first + ", which was "
                : runs.count() + " runs from " + first + " to " + Instant.ofEpochMilli(runs.lastMillis())
                        + ", which were ";
        String advice = runs.cause() == DropCause.MISSED || runs.cause() == DropCause.LIMIT
                ? "; akkord backfill can start dropped runs"
                : "";
        warn("the schedule has dropped " + which + runs.cause().text() + advice);
    }

    private void rewind(long wallMillis) {
        Instant expected = Instant.ofEpochMilli(state.schedule().nextMillis());
        drop(DropCause.CLOCK, state.schedule().waiting().after(wallMillis));
        recorder.record(new GraphEvent.ScheduleRewound(wallMillis));
        warn("the clock was set back, so the next run of the schedule is due at "
                + Instant.ofEpochMilli(state.schedule().nextMillis()) + " instead of " + expected);
    }

    private void warn(String text) {
        recorder.instruct(new Instruction.Warn(text));
    }
}
