package io.akkord.persistence.schema;

import io.akkord.api.Schedule;
import io.akkord.core.await.DropCause;
import io.akkord.core.supervisor.event.GraphEvent;

/** Version 1 of the facts about the policies and the waiting runs of schedules. Never change a field here: add a version beside it. */
final class ScheduleFactsV1 {
    private ScheduleFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(
                1,
                GraphEvent.SchedulePoliciesSet.class,
                SchedulePoliciesSet.class,
                SchedulePoliciesSet::of,
                SchedulePoliciesSet::event);
        all.writes(1, GraphEvent.RunsQueued.class, RunsQueued.class, RunsQueued::of, RunsQueued::event);
        all.writes(1, GraphEvent.RunsRequested.class, RunsRequested.class, RunsRequested::of, RunsRequested::event);
        all.writes(1, GraphEvent.RunStarted.class, RunStarted.class, RunStarted::of, RunStarted::event);
        all.writes(1, GraphEvent.RunsDropped.class, RunsDropped.class, RunsDropped::of, RunsDropped::event);
        all.writes(
                1,
                GraphEvent.ScheduleRewound.class,
                ScheduleRewound.class,
                ScheduleRewound::of,
                ScheduleRewound::event);
    }

    record SchedulePoliciesSet(String overlap, long catchUpMillis) {
        static SchedulePoliciesSet of(GraphEvent.SchedulePoliciesSet e) {
            return new SchedulePoliciesSet(e.overlap().name(), e.catchUpMillis());
        }

        GraphEvent.SchedulePoliciesSet event() {
            return new GraphEvent.SchedulePoliciesSet(Schedule.Overlap.valueOf(overlap), catchUpMillis);
        }
    }

    record RunsQueued(long[] dueMillis, boolean catchUp, long wallMillis) {
        static RunsQueued of(GraphEvent.RunsQueued e) {
            return new RunsQueued(e.dueMillis(), e.catchUp(), e.wallMillis());
        }

        GraphEvent.RunsQueued event() {
            return new GraphEvent.RunsQueued(dueMillis, catchUp, wallMillis);
        }
    }

    record RunsRequested(long request, long[] dueMillis, String by, long wallMillis) {
        static RunsRequested of(GraphEvent.RunsRequested e) {
            return new RunsRequested(e.request(), e.dueMillis(), e.by(), e.wallMillis());
        }

        GraphEvent.RunsRequested event() {
            return new GraphEvent.RunsRequested(request, dueMillis, by, wallMillis);
        }
    }

    record RunStarted(long dueMillis, long wallMillis) {
        static RunStarted of(GraphEvent.RunStarted e) {
            return new RunStarted(e.dueMillis(), e.wallMillis());
        }

        GraphEvent.RunStarted event() {
            return new GraphEvent.RunStarted(dueMillis, wallMillis);
        }
    }

    record RunsDropped(String cause, long count, long firstMillis, long lastMillis) {
        static RunsDropped of(GraphEvent.RunsDropped e) {
            return new RunsDropped(e.cause().name(), e.count(), e.firstMillis(), e.lastMillis());
        }

        GraphEvent.RunsDropped event() {
            return new GraphEvent.RunsDropped(DropCause.valueOf(cause), count, firstMillis, lastMillis);
        }
    }

    record ScheduleRewound(long wallMillis) {
        static ScheduleRewound of(GraphEvent.ScheduleRewound e) {
            return new ScheduleRewound(e.wallMillis());
        }

        GraphEvent.ScheduleRewound event() {
            return new GraphEvent.ScheduleRewound(wallMillis);
        }
    }
}
