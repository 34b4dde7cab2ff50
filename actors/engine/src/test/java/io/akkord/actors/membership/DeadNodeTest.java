package io.akkord.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.Patience;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Akka itself answers an {@code Identify} that it cannot deliver, which must not be taken for an answer of the node. */
class DeadNodeTest {

    /** Each handshake that fails drops the queued messages, and does so long before a question times out. */
    private final ActorSystem<Void> coordinator = system("""
            akka.remote.artery.advanced { handshake-timeout = 1s, outbound-restart-backoff = 50ms, outbound-max-restarts = 1000 }
            """);

    private final ActorSystem<Void> worker = system("akka.cluster.roles = [worker]");

    private static ActorSystem<Void> system(String settings) {
        return ActorSystem.create(
                Behaviors.empty(),
                "akkord",
                ConfigFactory.parseString("akka.cluster.retry-unsuccessful-join-after = 1s\n" + settings)
                        .withFallback(ConfigFactory.load()));
    }

    private static void kill(ActorSystem<?> node) {
        node.terminate();
        Patience.get(node.getWhenTerminated());
    }

    @AfterEach
    void end() {
        kill(coordinator);
        kill(worker);
    }

    private static void join(ActorSystem<?> node, ActorSystem<?> seed) {
        CompletableFuture<Boolean> up = new CompletableFuture<>();
        Runnable onUp = () -> up.complete(true);
        Cluster.get(node).registerOnMemberUp(onUp);
        Cluster.get(node).join(seed.address());
        Patience.get(up);
    }

    @Test
    void aCoordinatorRemovesAWorkerThatDiedBeforeTheyMet() {
        ActorSystem<Void> first = system("");
        try {
            join(first, first);
            join(worker, first);
            kill(worker);
            CompletableFuture<Address> removed = new CompletableFuture<>();
            ActorRef<ClusterEvent.MemberDowned> listener = coordinator.systemActorOf(
                    Behaviors.receiveMessage(event -> {
                        removed.complete(event.member().address());
                        return Behaviors.same();
                    }),
                    "listener",
                    Props.empty());
            Cluster.get(coordinator)
                    .subscribe(
                            Adapter.toClassic(listener),
                            ClusterEvent.initialStateAsEvents(),
                            ClusterEvent.MemberDowned.class);
            Cluster.get(coordinator).join(first.address());

            for (ActorSystem<?> node : List.of(first, coordinator)) {
                node.systemActorOf(
                        WorkerRemoval.create(new LatestWorkers(), Duration.ofSeconds(3)),
                        WorkerRemoval.NAME,
                        Props.empty());
            }

            assertThat(Patience.get(removed)).isEqualTo(worker.address());
        } finally {
            kill(first);
        }
    }

    @Test
    void aDeadNodeIsNotTakenForOneOfAnOlderRelease() {
        kill(worker);

        CompletionStage<Boolean> isAnswered = VersionAnnouncement.find(coordinator, worker.address(), "new-actor")
                .handle((found, failure) -> failure == null);

        assertThat(Patience.get(isAnswered)).isFalse();
    }
}
