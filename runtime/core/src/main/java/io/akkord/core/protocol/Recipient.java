package io.akkord.core.protocol;

/** The address to which a message or a reply is sent. Two recipients are equal if they reach the same receiver. */
@FunctionalInterface
public interface Recipient<T> {
    /** Sends a message without waiting. It may be lost, and the sender is not told. */
    void tell(T message);

    /** Whether the receiver is on the sender's node, so that messages need no encoding. */
    default boolean isLocal() {
        return true;
    }
}
