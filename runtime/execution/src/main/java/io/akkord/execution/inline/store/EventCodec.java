package io.akkord.execution.inline.store;

import io.akkord.core.supervisor.event.GraphEvent;

/** Converts events to the form in which a {@link MemoryJournal} keeps them. */
public interface EventCodec {
    /** Keeps the events as they are. */
    EventCodec NONE = new EventCodec() {
        @Override
        public Object encode(GraphEvent event) {
            return event;
        }

        @Override
        public GraphEvent decode(Object stored) {
            return (GraphEvent) stored;
        }
    };

    Object encode(GraphEvent event);

    GraphEvent decode(Object stored);
}
