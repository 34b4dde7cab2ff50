package io.akkord.persistence.schema;

import io.akkord.core.supervisor.event.GraphEvent;

/** Version 1 of the facts about pauses of graphs and of retries, and about pools. Never change a field here: add a version beside it. */
final class PauseFactsV1 {
    private PauseFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.GraphPaused.class, GraphPaused.class, GraphPaused::of, GraphPaused::event);
        all.writes(1, GraphEvent.GraphUnpaused.class, GraphUnpaused.class, GraphUnpaused::of, GraphUnpaused::event);
        all.writes(
                1,
                GraphEvent.RetriesExpedited.class,
                RetriesExpedited.class,
                RetriesExpedited::of,
                RetriesExpedited::event);
        all.writes(1, GraphEvent.SharingSet.class, SharingSet.class, SharingSet::of, SharingSet::event);
    }

    record GraphPaused(String by, String reason, long wallMillis) {
        static GraphPaused of(GraphEvent.GraphPaused e) {
            return new GraphPaused(e.by(), e.reason(), e.wallMillis());
        }

        GraphEvent.GraphPaused event() {
            return new GraphEvent.GraphPaused(by, reason, wallMillis);
        }
    }

    record GraphUnpaused(String by, long wallMillis) {
        static GraphUnpaused of(GraphEvent.GraphUnpaused e) {
            return new GraphUnpaused(e.by(), e.wallMillis());
        }

        GraphEvent.GraphUnpaused event() {
            return new GraphEvent.GraphUnpaused(by, wallMillis);
        }
    }

    record RetriesExpedited(String by, long wallMillis) {
        static RetriesExpedited of(GraphEvent.RetriesExpedited e) {
            return new RetriesExpedited(e.by(), e.wallMillis());
        }

        GraphEvent.RetriesExpedited event() {
            return new GraphEvent.RetriesExpedited(by, wallMillis);
        }
    }

    record SharingSet(String pool, int priority, int weight, String by, long wallMillis) {
        static SharingSet of(GraphEvent.SharingSet e) {
            return new SharingSet(e.pool(), e.priority(), e.weight(), e.by(), e.wallMillis());
        }

        GraphEvent.SharingSet event() {
            return new GraphEvent.SharingSet(pool, priority, weight, by, wallMillis);
        }
    }
}
