package io.akkord.persistence.schema;

import io.akkord.core.supervisor.event.GraphEvent;

/** The part of the module for {@linkplain io.akkord.api.internal.OldData old data} that reads the events of earlier releases. */
public interface OldEvents {

    /** Adds the readers of the versions that are no longer written. */
    void addTo(SchemaTable<GraphEvent> table);
}
