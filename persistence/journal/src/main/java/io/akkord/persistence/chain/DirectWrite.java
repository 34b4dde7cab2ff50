package io.akkord.persistence.chain;

import akka.actor.ActorRef;
import akka.actor.NoSerializationVerificationNeeded;
import akka.persistence.AtomicWrite;
import akka.persistence.JournalProtocol;
import akka.persistence.PersistentRepr;
import java.util.Optional;
import java.util.function.Function;
import scala.jdk.javaapi.CollectionConverters;

/**
 * One atomic write of chained records, which a journal plugin answers itself. Akka would pass each event's confirmation through a
 * further actor, which also makes every entity wait for the earlier writes of all others. The plugin must answer the writes of one
 * history in their order, and must limit their time.
 */
public record DirectWrite(JournalProtocol.WriteMessages request, AtomicWrite events) {

    /** An entity that gives this as its instance, which Akka never does, gets one {@link Confirmed} for all events of a write. */
    public static final int CONFIRMED_AS_ONE = 0;

    /** All events of a write are committed. */
    public record Confirmed(AtomicWrite events) implements NoSerializationVerificationNeeded {}

    /** Empty for any other message to a journal. */
    public static Optional<DirectWrite> of(Object message) {
        return message instanceof JournalProtocol.WriteMessages request
                        && request.messages().size() == 1
                        && request.messages().head() instanceof AtomicWrite events
                        && events.payload().head().payload() instanceof JournalRecord
                ? Optional.of(new DirectWrite(request, events))
                : Optional.empty();
    }

    public void succeeded() {
        if (request.actorInstanceId() == CONFIRMED_AS_ONE) {
            request.persistentActor().tell(new Confirmed(events), ActorRef.noSender());
            return;
        }
        reply(
                JournalProtocol.WriteMessagesSuccessful$.MODULE$,
                event -> new JournalProtocol.WriteMessageSuccess(event, request.actorInstanceId()));
    }

    /** Nothing was written. */
    public void rejected(Throwable cause) {
        reply(
                JournalProtocol.WriteMessagesSuccessful$.MODULE$,
                event -> new JournalProtocol.WriteMessageRejected(event, cause, request.actorInstanceId()));
    }

    /** It is unknown whether the events were written. */
    public void failed(Throwable cause) {
        reply(
                new JournalProtocol.WriteMessagesFailed(cause, 1),
                event -> new JournalProtocol.WriteMessageFailure(event, cause, request.actorInstanceId()));
    }

    private void reply(Object outcome, Function<PersistentRepr, Object> ofEvent) {
        ActorRef entity = request.persistentActor();
        entity.tell(outcome, ActorRef.noSender());
        for (PersistentRepr event : CollectionConverters.asJava(events.payload())) {
            entity.tell(ofEvent.apply(event), event.sender());
        }
    }
}
