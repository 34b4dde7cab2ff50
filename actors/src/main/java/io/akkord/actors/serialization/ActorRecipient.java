package io.akkord.actors.serialization;

import akka.actor.typed.ActorRef;
import io.akkord.core.protocol.Recipient;
import org.jspecify.annotations.Nullable;

/** An actor as the recipient of the core's messages. It is serialized as the actor's path. */
public record ActorRecipient<T>(ActorRef<T> ref) implements Recipient<T> {
    public static <T> Recipient<T> of(ActorRef<T> ref) {
        return new ActorRecipient<>(ref);
    }

    /** Returns the actor behind a recipient of a message that has passed through an actor system. */
    public static <T> ActorRef<T> refOf(Recipient<T> recipient) {
        return ((ActorRecipient<T>) recipient).ref();
    }

    @Override
    public void tell(T message) {
        ref.tell(message);
    }

    @Override
    public boolean isLocal() {
        return ref.path().address().hasLocalScope();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ActorRecipient<?> that && ref.equals(that.ref);
    }

    /** Akka gives the temporary actors of all requests the same hash code, which makes a map of waiting clients quadratic. */
    @Override
    public int hashCode() {
        return ref.path().name().hashCode();
    }
}
