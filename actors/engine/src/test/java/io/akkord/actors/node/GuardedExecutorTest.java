package io.akkord.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GuardedExecutorTest {

    private static final int ACTORS = 40;

    @Test
    void anActorThatHasRunOutOfMemoryGetsNoFurtherMessage() {
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "guarded",
                GuardedConfigurator.guard(
                        ConfigFactory.parseString("""
                        akka.actor.provider = local
                        akka.actor.default-dispatcher.executor = fork-join-executor""").withFallback(ConfigFactory.defaultReference())));
        CountDownLatch hit = new CountDownLatch(ACTORS);
        AtomicInteger messages = new AtomicInteger();
        try {
            for (int i = 0; i < ACTORS; i++) {
                ActorRef<String> actor = system.systemActorOf(
                        Behaviors.receiveMessage(_ -> {
                            messages.incrementAndGet();
                            hit.countDown();
                            throw new OutOfMemoryError("Java heap space");
                        }),
                        "victim-" + i,
                        Props.empty());
                actor.tell("first");
                actor.tell("second");
            }
            Patience.await(hit);
            assertThat(Patience.get(FatalErrors.firstOf(system))).isInstanceOf(OutOfMemoryError.class);
        } finally {
            system.terminate();
            Patience.get(system.getWhenTerminated());
        }

        assertThat(messages).hasValue(ACTORS);
    }
}
