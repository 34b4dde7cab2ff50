package io.akkord.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.InternalClusterAction;
import akka.dispatch.Envelope;
import akka.dispatch.MessageQueue;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JoinRequestMailboxTest {

    @Test
    void onlyTheLatestRequestOfEachNodeIsServedAndOtherMessagesGoFirst() {
        ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());
        try {
            ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(kit.system());
            MessageQueue queue = new JoinRequestMailbox.Messages();
            Object request = new InternalClusterAction.InitJoin(ConfigFactory.empty());
            for (String sender : List.of("1/system/first", "2/system/other", "1/system/again")) {
                ActorRef from = system.provider().resolveActorRef("akka://joining@127.0.0.1:" + sender);
                queue.enqueue(system.deadLetters(), Envelope.apply(request, from, system));
            }
            queue.enqueue(system.deadLetters(), Envelope.apply("gossip", system.deadLetters(), system));

            assertThat(Stream.generate(queue::dequeue)
                            .takeWhile(Objects::nonNull)
                            .map(each -> each.sender().path().name()))
                    .containsExactly("deadLetters", "again", "other");
        } finally {
            kit.shutdownTestKit();
        }
    }
}
