package io.akkord.persistence.schema;

import io.akkord.api.Schedule;
import io.akkord.api.internal.StoredCron;
import io.akkord.core.await.Given;
import io.akkord.core.supervisor.event.GraphEvent;
import java.time.ZoneId;

/** Version 1 of timers, signals, results of other graphs and schedules. Never change a field here: add a version beside it. */
final class WaitFactsV1 {

    private WaitFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(
                1,
                GraphEvent.GraphPassivated.class,
                GraphPassivated.class,
                GraphPassivated::of,
                GraphPassivated::event);
        all.writes(1, GraphEvent.TimersSet.class, TimersSet.class, TimersSet::of, TimersSet::event);
        all.writes(1, GraphEvent.SignalReceived.class, SignalReceived.class, SignalReceived::of, SignalReceived::event);
        all.writes(1, GraphEvent.SignalTaken.class, SignalTaken.class, SignalTaken::of, SignalTaken::event);
        all.writes(1, GraphEvent.ResultTaken.class, ResultTaken.class, ResultTaken::of, ResultTaken::event);
        all.writes(1, GraphEvent.ScheduleSet.class, ScheduleSet.class, ScheduleSet::of, ScheduleSet::event);
        all.writes(1, GraphEvent.RunDue.class, RunDue.class, RunDue::of, RunDue::event);
        all.writes(1, GraphEvent.RunSubmitted.class, RunSubmitted.class, RunSubmitted::of, RunSubmitted::event);
    }

    record TimersSet(int[] tasks, long[] dueMillis) {
        static TimersSet of(GraphEvent.TimersSet e) {
            return new TimersSet(e.tasks(), e.dueMillis());
        }

        GraphEvent.TimersSet event() {
            return new GraphEvent.TimersSet(tasks, dueMillis);
        }
    }

    record SignalReceived(long id, String name, byte[] inline, int stored, int digest, long wallMillis) {
        static SignalReceived of(GraphEvent.SignalReceived e) {
            return new SignalReceived(
                    e.id(),
                    e.name(),
                    e.value().inline(),
                    e.value().stored(),
                    e.value().digest(),
                    e.wallMillis());
        }

        GraphEvent.SignalReceived event() {
            return new GraphEvent.SignalReceived(id, name, new Given(inline, stored, digest), wallMillis);
        }
    }

    record SignalTaken(int task) {
        static SignalTaken of(GraphEvent.SignalTaken e) {
            return new SignalTaken(e.task());
        }

        GraphEvent.SignalTaken event() {
            return new GraphEvent.SignalTaken(task);
        }
    }

    record ResultTaken(int task, byte[] inline, int stored, int digest) {
        static ResultTaken of(GraphEvent.ResultTaken e) {
            return new ResultTaken(
                    e.task(), e.value().inline(), e.value().stored(), e.value().digest());
        }

        GraphEvent.ResultTaken event() {
            return new GraphEvent.ResultTaken(task, new Given(inline, stored, digest));
        }
    }

    record ScheduleSet(String cron, String zone, byte[] bytes, long wallMillis) {
        static ScheduleSet of(GraphEvent.ScheduleSet e) {
            return new ScheduleSet(
                    StoredCron.write(e.times().cron(), e.times().zone()),
                    e.times().zone().getId(),
                    e.run(),
                    e.wallMillis());
        }

        GraphEvent.ScheduleSet event() {
            ZoneId where = Columns.zone(zone);
            return new GraphEvent.ScheduleSet(new Schedule(StoredCron.read(cron, where), where), bytes, wallMillis);
        }
    }

    record RunDue(long dueMillis) {
        static RunDue of(GraphEvent.RunDue e) {
            return new RunDue(e.dueMillis());
        }

        GraphEvent.RunDue event() {
            return new GraphEvent.RunDue(dueMillis);
        }
    }

    record RunSubmitted(String refusal) {
        static RunSubmitted of(GraphEvent.RunSubmitted e) {
            return new RunSubmitted(e.refusal());
        }

        GraphEvent.RunSubmitted event() {
            return new GraphEvent.RunSubmitted(refusal);
        }
    }

    record GraphPassivated(long untilMillis, String waitsFor) {
        static GraphPassivated of(GraphEvent.GraphPassivated e) {
            return new GraphPassivated(e.untilMillis(), e.waitsFor());
        }

        GraphEvent.GraphPassivated event() {
            return new GraphEvent.GraphPassivated(untilMillis, waitsFor);
        }
    }
}
