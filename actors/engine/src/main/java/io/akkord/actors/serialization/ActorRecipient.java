package io.akkord.actors.serialization;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An actor as the recipient of the core's messages. It is serialized as the actor's path. */
public record ActorRecipient<T>(ActorRef<T> ref) implements Recipient<T> {
    public static <T> Recipient<T> of(ActorRef<T> ref) {
        return new ActorRecipient<>(ref);
    }

    /**
     * Waits for the reply to a question that goes its own way, whereas Akka's {@code ask} sends it to one actor. The dependents of
     * the result run in the thread that answers, and not on the common pool.
     *
     * @param question sends the question with the given address for its reply
     * @throws IllegalStateException if the actor system has ended
     */
    public static <R> CompletionStage<R> ask(ActorSystem<?> system, Consumer<Recipient<R>> question, Duration timeout) {
        return AskPattern.<Done, R>ask(
                        system.ignoreRef(),
                        replyTo -> {
                            question.accept(of(replyTo));
                            return Done.done();
                        },
                        timeout,
                        system.scheduler())
                .toCompletableFuture()
                .minimalCompletionStage();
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
