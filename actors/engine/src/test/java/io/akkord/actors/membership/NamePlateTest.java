package io.akkord.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Invalid;
import akka.cluster.Valid;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.Patience;
import io.akkord.core.graph.FormatVersion;
import io.akkord.core.protocol.GatewayCommand;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes of several protocols that meet, each on an actor system of its own. */
class NamePlateTest {

    private final ActorSystem<Void> first = system(1);
    private final ActorSystem<Void> second = system(2);

    private static ActorSystem<Void> system(int protocol) {
        return ActorSystem.create(Behaviors.empty(), "akkord", config(protocol).withFallback(ConfigFactory.load()));
    }

    private static Config config(int protocol) {
        return ConfigFactory.parseMap(Map.of(VersionAnnouncement.PROTOCOL, protocol));
    }

    @AfterEach
    void end() {
        first.terminate();
        second.terminate();
        Patience.get(first.getWhenTerminated());
        Patience.get(second.getWhenTerminated());
    }

    private static void startGateway(ActorSystem<?> system) {
        system.systemActorOf(Behaviors.<GatewayCommand>ignore(), Addresses.STARTED, Props.empty());
    }

    private static Optional<String> misfit(ActorSystem<?> from, ActorSystem<?> to) {
        return Patience.get(VersionAnnouncement.misfit(from, to.address()));
    }

    @Test
    void aNodeReadsWhatAnotherOneIs() {
        assertThat(misfit(first, second)).as("it has not started yet").isEmpty();

        VersionAnnouncement.hang(second);
        assertThat(misfit(second, second)).isEmpty();
        assertThat(misfit(first, second))
                .hasValueSatisfying(why -> assertThat(why)
                        .contains("protocol 1", "protocol 2")
                        .contains("the cluster at " + Addresses.of(second.address())));
    }

    @Test
    void aNodeThatSaysNothingIsOfTheFirstProtocol() {
        startGateway(first);
        assertThat(misfit(second, first))
                .hasValueSatisfying(why -> assertThat(why).contains("Akkord (protocol 1)"));
        startGateway(second);
        assertThat(misfit(first, second)).isEmpty();
    }

    @Test
    void clustersTakeInNodesOfTheirProtocolOnly() {
        JoinCheck check = new JoinCheck();
        Config silent = ConfigFactory.empty();
        assertThat(check.check(config(2), config(2))).isEqualTo(Valid.getInstance());
        assertThat(check.check(silent, config(1))).isEqualTo(Valid.getInstance());
        assertThat(check.check(config(1), config(2))).isInstanceOf(Invalid.class);
        assertThat(check.check(silent, config(2)))
                .isInstanceOfSatisfying(
                        Invalid.class,
                        invalid ->
                                assertThat(invalid.errorMessages().mkString()).contains("protocol 1", "protocol 2"));
        assertThat(check.requiredKeys().mkString()).isEqualTo(VersionAnnouncement.PROTOCOL);
    }

    @Test
    void theProtocolIsTheClusterVersion() {
        assertThat(VersionAnnouncement.build(ConfigFactory.defaultReference()).protocol())
                .isEqualTo(FormatVersion.CURRENT);
    }
}
