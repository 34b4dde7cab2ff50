package io.akkord.actors.membership;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.InternalClusterAction;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMessageQueueSemantics;
import com.typesafe.config.Config;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * The mailbox of the actor that keeps Akka's membership. The first request of a joining node is expensive to answer, and is repeated every
 * two seconds. In an ordinary mailbox many joining nodes make a backlog that grows faster than it is served, so that none gets in. Here
 * each node has at most one such request waiting, and all other messages go first.
 */
public final class JoinRequestMailbox implements MailboxType, ProducesMessageQueue<JoinRequestMailbox.Messages> {

    /** Akka calls this constructor. */
    public JoinRequestMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Messages();
    }

    /** The queue of one actor. */
    public static final class Messages implements MessageQueue, UnboundedMessageQueueSemantics {

        private final Queue<Envelope> others = new ArrayDeque<>();
        private final Map<Address, Envelope> requests = new LinkedHashMap<>();

        @Override
        public synchronized void enqueue(ActorRef receiver, Envelope envelope) {
            if (envelope.message() instanceof InternalClusterAction.InitJoin) {
                requests.put(envelope.sender().path().address(), envelope);
            } else {
                others.add(envelope);
            }
        }

        @Override
        public synchronized @Nullable Envelope dequeue() {
            return others.isEmpty() && !requests.isEmpty()
                    ? requests.remove(requests.keySet().iterator().next())
                    : others.poll();
        }

        @Override
        public synchronized int numberOfMessages() {
            return others.size() + requests.size();
        }

        @Override
        public boolean hasMessages() {
            return numberOfMessages() > 0;
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            for (Envelope envelope = dequeue(); envelope != null; envelope = dequeue()) {
                deadLetters.enqueue(owner, envelope);
            }
        }
    }
}
