package io.akkord.persistence.schema;

import io.akkord.core.supervisor.event.GraphEvent;

/** Version 1 of the facts about what a store has lost. Never change a field here: add a version beside it. */
final class LossFactsV1 {

    private LossFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.EventsLost.class, EventsLost.class, EventsLost::of, EventsLost::event);
        all.writes(
                1,
                GraphEvent.TimelineEntered.class,
                TimelineEntered.class,
                TimelineEntered::of,
                TimelineEntered::event);
    }

    record EventsLost(long first, long last, long wallMillis) {

        static EventsLost of(GraphEvent.EventsLost e) {
            return new EventsLost(e.first(), e.last(), e.wallMillis());
        }

        GraphEvent.EventsLost event() {
            return new GraphEvent.EventsLost(first, last, wallMillis);
        }
    }

    record TimelineEntered(long timeline, long branch, int firstTask, long mark, boolean hasLostWork, String loss) {

        static TimelineEntered of(GraphEvent.TimelineEntered e) {
            return new TimelineEntered(e.timeline(), e.branch(), e.firstTask(), e.mark(), e.hasLostWork(), e.loss());
        }

        GraphEvent.TimelineEntered event() {
            return new GraphEvent.TimelineEntered(timeline, branch, firstTask, mark, hasLostWork, loss);
        }
    }
}
