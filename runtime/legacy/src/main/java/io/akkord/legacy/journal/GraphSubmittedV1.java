package io.akkord.legacy.journal;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.schema.SchemaTable;

/** Reads version 1 of the event {@code GraphSubmitted}. Never change a field here. */
final class GraphSubmittedV1 {

    private GraphSubmittedV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.reads("GraphSubmitted", 1, GraphSubmitted.class, GraphSubmitted::event);
    }

    record Options(String sharding, String ordering, String durability, boolean failFast, boolean fuse, long seed) {
        /** All graphs weighed the same. */
        GraphSubmittedV2.Options next() {
            return new GraphSubmittedV2.Options(sharding, ordering, durability, failFast, fuse, seed, 1);
        }
    }

    record GraphSubmitted(int parts, long digest, Options options, boolean open, long wallMillis) {
        GraphEvent.GraphSubmitted event() {
            return new GraphSubmittedV2.GraphSubmitted(parts, digest, options.next(), open, wallMillis).event();
        }
    }
}
