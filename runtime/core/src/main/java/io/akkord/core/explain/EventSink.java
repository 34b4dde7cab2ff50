package io.akkord.core.explain;

import io.akkord.core.supervisor.event.GraphEvent;

/** Takes the events of a graph's journal, one by one from the first. */
public interface EventSink {

    /** @param wallMillis when it was written, milliseconds since 1970; 0 if that is not known */
    void accept(long number, long wallMillis, GraphEvent event);
}
