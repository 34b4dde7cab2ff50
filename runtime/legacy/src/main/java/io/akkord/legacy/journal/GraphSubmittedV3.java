package io.akkord.legacy.journal;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.schema.GraphFactsV4.Options;
import io.akkord.persistence.schema.SchemaTable;

/** Reads version 3 of the event {@code GraphSubmitted}, which added speculation. Never change a field here. */
final class GraphSubmittedV3 {

    private GraphSubmittedV3() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.reads("GraphSubmitted", 3, GraphSubmitted.class, GraphSubmitted::event);
    }

    record GraphSubmitted(int parts, long digest, Options options, boolean open, long wallMillis) {
        GraphEvent.GraphSubmitted event() {
            return new GraphEvent.GraphSubmitted(parts, digest, options.options(), open, wallMillis, 0);
        }
    }
}
