package io.akkord.actors.supervisor;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMailbox;
import com.typesafe.config.Config;
import java.util.function.BiPredicate;
import scala.Option;

/** A mailbox for all actors of a system, through which a test counts, delays or replaces messages. */
public final class ObservedMailbox implements MailboxType, ProducesMessageQueue<UnboundedMailbox.MessageQueue> {

    static final String SETTINGS =
            "akka.actor { default-mailbox.mailbox-type = %1$s, typed.default-mailbox.mailbox-type = %1$s }"
                    .formatted(ObservedMailbox.class.getName());

    /** Is given each receiver and message in the sender's thread, and says whether the message is delivered. */
    static volatile BiPredicate<ActorRef, Object> observer = (receiver, message) -> true;

    public ObservedMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new UnboundedMailbox.MessageQueue() {
            private static final long serialVersionUID = 1L;

            @Override
            public void enqueue(ActorRef receiver, Envelope envelope) {
                if (observer.test(receiver, envelope.message())) {
                    add(envelope);
                }
            }
        };
    }
}
