package io.akkord.actors.errand;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A child actor of a supervisor that sends a request to another graph as a client would, and repeats it until it is
 * answered.
 */
abstract class CrossGraphRequest {

    private static final Duration AGAIN = Duration.ofSeconds(3);

    private record Again() {}

    /** What is asked first, and whenever no answer has come. */
    abstract GraphCommand question(Recipient<ClientReply> self);

    /**
     * Takes an answer; whether the errand is done. May block.
     *
     * @param ask asks a further question
     */
    abstract boolean take(ClientReply reply, Consumer<Function<Recipient<ClientReply>, GraphCommand>> ask);

    /** @param other reaches the supervisor of the other graph */
    final Behavior<Object> behavior(Consumer<GraphCommand> other) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Recipient<ClientReply> self = ActorRecipient.of(context.getSelf().narrow());
            timers.startTimerWithFixedDelay(new Again(), AGAIN);
            other.accept(question(self));
            return Behaviors.receiveMessage(message -> {
                if (message instanceof ClientReply reply) {
                    return take(reply, next -> other.accept(next.apply(self))) ? Behaviors.stopped() : Behaviors.same();
                }
                other.accept(question(self));
                return Behaviors.same();
            });
        }));
    }
}
