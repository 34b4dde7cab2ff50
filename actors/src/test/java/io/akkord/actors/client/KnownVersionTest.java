package io.akkord.actors.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.membership.Addresses;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.execution.client.KnownVersion;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KnownVersionTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** It stands for a coordinator that is still starting until a test announces it. */
    private final ActorSystem<Void> node = ActorSystem.create(
            Behaviors.empty(),
            "node",
            ConfigFactory.parseString("akka.actor.provider = local, akka.cluster.roles = []")
                    .withFallback(ConfigFactory.load()));

    @AfterEach
    void stop() {
        node.terminate();
    }

    private ActorGatewayClient client(Duration patience) {
        return new ActorGatewayClient(node, List.of(node.ignoreRef()), patience);
    }

    private void announce(String actor) {
        node.systemActorOf(Behaviors.empty(), actor, Props.empty());
    }

    @Test
    void aSilentClusterIsUnavailableAndAPatientClientWaitsForItsVersion() {
        CompletionStage<Integer> waiting = client(PATIENCE).version().current();

        assertThatThrownBy(client(Duration.ofSeconds(4)).version()::getAsInt)
                .isInstanceOf(ClusterUnavailableException.class);
        assertThat(waiting).isNotDone();

        announce("akkord-version-3");
        announce(Addresses.GATEWAY);
        assertThat(waiting).succeedsWithin(PATIENCE).isEqualTo(3);
    }

    @Test
    void aFeatureIsFoundAsSoonAsTheVersionIsRaised() {
        announce("akkord-version-3");
        announce(Addresses.GATEWAY);
        KnownVersion version = client(PATIENCE).version();
        assertThat(version.supports(ClusterFeature.ATTRIBUTES))
                .succeedsWithin(PATIENCE)
                .isEqualTo(false);

        announce("akkord-version-4");

        assertThat(version.supports(ClusterFeature.ATTRIBUTES))
                .succeedsWithin(PATIENCE)
                .isEqualTo(true);
    }

    @Test
    void closingTheSessionEndsTheWait() {
        ActorGatewayClient client = client(Duration.ofDays(1));
        CompletionStage<Integer> waiting = client.version().current();

        client.close();

        assertThat(waiting).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("the session is closed");
    }
}
