package io.akkord.persistence.schema;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.inline.store.EventCodec;

/** Gives a journal in memory the same encoding of events as a journal on disk. */
public enum StoredEventCodec implements EventCodec {
    INSTANCE;

    @Override
    public Object encode(GraphEvent event) {
        return GraphEventSchema.INSTANCE.encode(event);
    }

    @Override
    public GraphEvent decode(Object stored) {
        return GraphEventSchema.INSTANCE.decode((StoredBody) stored);
    }
}
