package io.akkord.actors.entity;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import io.akkord.actors.node.TestNode;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class EventSourcedEntityTest {

    private static ActorSystem<Void> system;

    /** Stops at its first command. */
    private static final class Stopping extends EventSourcedBehavior<String, String, AtomicInteger> {
        private final AtomicInteger ends;

        Stopping(AtomicInteger ends) {
            super(PersistenceId.ofUniqueId("stopping"));
            this.ends = ends;
        }

        @Override
        public AtomicInteger emptyState() {
            return ends;
        }

        @Override
        public CommandHandler<String, String, AtomicInteger> commandHandler() {
            return (state, command) -> Effect().stop();
        }

        @Override
        public EventHandler<AtomicInteger, String> eventHandler() {
            return (state, event) -> state;
        }

        @Override
        public SignalHandler<AtomicInteger> signalHandler() {
            return newSignalHandlerBuilder()
                    .onSignal(PostStop.class, (state, stopped) -> state.incrementAndGet())
                    .build();
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        system = TestNode.startSystem(TestNode.storage(directory));
    }

    @AfterAll
    static void stop() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewEntityIsToldOnceOfItsEndEvenIfAStashedCommandStopsIt(boolean isStashed) {
        AtomicInteger ends = new AtomicInteger();
        Behavior<String> entity = Behaviors.setup(context ->
                new EventSourcedEntity<String, String, AtomicInteger>(context).start(new Stopping(ends), true));
        Behavior<String> behindStash = Behaviors.withStash(
                1,
                held -> Behaviors.receiveMessage(command -> {
                    held.stash(command);
                    return held.unstashAll(entity);
                }));
        CompletableFuture<Integer> endsAtTermination = new CompletableFuture<>();
        Behavior<String> parent = Behaviors.setup(context -> {
            ActorRef<String> child = context.spawnAnonymous(isStashed ? behindStash : entity);
            context.watch(child);
            child.tell("stop");
            return Behaviors.receive(String.class)
                    .onSignal(Terminated.class, terminated -> {
                        endsAtTermination.complete(ends.get());
                        return Behaviors.stopped();
                    })
                    .build();
        });

        system.systemActorOf(parent, "parent-" + isStashed, Props.empty());

        assertThat(endsAtTermination.join()).isEqualTo(1);
    }
}
