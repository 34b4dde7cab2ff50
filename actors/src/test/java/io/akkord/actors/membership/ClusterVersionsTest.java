package io.akkord.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.akkord.core.graph.ClusterVersion;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterVersionsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ActorSystem<Void> node = ActorSystem.create(
            Behaviors.empty(),
            "node",
            ConfigFactory.parseString("akka.actor.provider = local").withFallback(ConfigFactory.load()));

    @AfterEach
    void stop() {
        node.terminate();
    }

    @Test
    void aCoordinatorThatIsStillStartingIsNotTakenForAnOlderOne() {
        assertThat(VersionDiscovery.of(node, node.address()))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("starting");

        node.systemActorOf(Behaviors.empty(), Addresses.GATEWAY, Props.empty());
        assertThat(VersionDiscovery.of(node, node.address()))
                .succeedsWithin(PATIENCE)
                .isEqualTo(ClusterVersion.OLDEST);

        node.systemActorOf(Behaviors.empty(), "akkord-version-" + ClusterVersion.NEWEST, Props.empty());
        assertThat(VersionDiscovery.of(node, node.address()))
                .succeedsWithin(PATIENCE)
                .isEqualTo(ClusterVersion.NEWEST);
    }
}
