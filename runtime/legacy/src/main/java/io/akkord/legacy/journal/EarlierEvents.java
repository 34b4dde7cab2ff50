package io.akkord.legacy.journal;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.schema.OldEvents;
import io.akkord.persistence.schema.SchemaTable;

/** The service through which the journal reads the events of earlier releases. */
public final class EarlierEvents implements OldEvents {

    @Override
    public void addTo(SchemaTable<GraphEvent> table) {
        GraphSubmittedV1.addTo(table);
        GraphSubmittedV2.addTo(table);
        GraphSubmittedV3.addTo(table);
    }
}
