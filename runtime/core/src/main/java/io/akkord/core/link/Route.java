package io.akkord.core.link;

/**
 * The way of a link's frames to an actor. Frames may be lost, repeated and overtaken. Safe for use by several threads.
 *
 * @param <T> what the actor understands
 */
public interface Route<T> {

    /** Sends a frame without waiting. */
    void send(T frame);

    /** No acknowledgement has come for too long. */
    default void doubt() {}

    /** Whether frames still wait in this node, so that sending them again would only add to the load. */
    default boolean isCongested() {
        return false;
    }

    /** Whether the receiver's node accepts connections, so that a silent receiver is more likely slow than cut off. */
    default boolean isOpen() {
        return false;
    }
}
