package io.akkord.legacy.journal;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.schema.GraphFactsV4;
import io.akkord.persistence.schema.SchemaTable;

/** Reads version 2 of the event {@code GraphSubmitted}, which added the weight. Never change a field here. */
final class GraphSubmittedV2 {

    private GraphSubmittedV2() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.reads("GraphSubmitted", 2, GraphSubmitted.class, GraphSubmitted::event);
    }

    record Options(
            String sharding,
            String ordering,
            String durability,
            boolean failFast,
            boolean fuse,
            long seed,
            int weight) {
        /** No task was copied. */
        GraphFactsV4.Options next() {
            return new GraphFactsV4.Options(sharding, ordering, durability, failFast, fuse, seed, weight, 0);
        }
    }

    record GraphSubmitted(int parts, long digest, Options options, boolean open, long wallMillis) {
        GraphEvent.GraphSubmitted event() {
            return new GraphSubmittedV3.GraphSubmitted(parts, digest, options.next(), open, wallMillis).event();
        }
    }
}
