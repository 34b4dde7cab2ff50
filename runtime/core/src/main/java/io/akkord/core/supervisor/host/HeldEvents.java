package io.akkord.core.supervisor.host;

import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;

/** Keeps the events of decisions that run ahead of their commit for as long as the process lives. By default none may do so. */
public interface HeldEvents {
    HeldEvents NONE = new HeldEvents() {};

    /** Takes over the events that an earlier supervisor of this process could not commit. */
    default List<GraphEvent> inherit() {
        return List.of();
    }

    /** Whether the graph's only worker shares this process, and no earlier commit is in doubt. */
    default boolean mayHold() {
        return false;
    }

    /**
     * Announces further held events, and returns false if they must be committed instead.
     *
     * @param isNew whether the graph has committed nothing yet
     */
    default boolean hold(List<GraphEvent> events, boolean isNew) {
        return false;
    }

    default void committed() {}

    /** The supervisor stops, and leaves these events to its successor. */
    default void leave(List<GraphEvent> events) {}
}
