package io.akkord.actors.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.actors.node.Patience;
import io.akkord.core.graph.FormatVersion;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.client.Gateways;
import io.akkord.execution.transfer.PortRange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client of gateways that end, and start anew at the same address, as a coordinator does that joins again. */
class GatewayClientTest {

    private static final String GATEWAY = Addresses.gateway(FormatVersion.CURRENT);
    private static final Duration LONG = Duration.ofSeconds(60);

    private final int port = freePort();
    private final ActorSystem<Void> outside = system("outside", 0);

    /** The range is below that of outgoing connections, which might take the port while its gateway is down. */
    private static int freePort() {
        try (ServerSocket socket = new PortRange(11_000, 11_999, Set.of())
                .listen(0, free -> new ServerSocket(free, 1, InetAddress.getLoopbackAddress()))) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** Akka would keep trying the old address for 3 s. */
    private static ActorSystem<Void> system(String name, int port) {
        return ActorSystem.create(
                Behaviors.empty(),
                name,
                ConfigFactory.parseMap(Map.of(
                                "akka.remote.artery.canonical.port",
                                port,
                                "akka.remote.artery.advanced.stop-quarantined-after-idle",
                                "1 s",
                                "akka.cluster.roles",
                                List.of()))
                        .withFallback(ConfigFactory.load()));
    }

    /** A coordinator whose gateway refuses everything, by its name. */
    private ActorSystem<Void> coordinator(String name, int port) {
        ActorSystem<Void> system = system("akkord", port);
        VersionAnnouncement.hang(system);
        system.systemActorOf(
                Behaviors.<GatewayCommand>receiveMessage(command -> {
                    if (command instanceof GatewayCommand.ToGraph toGraph
                            && toGraph.command() instanceof GraphCommand.GetStatus question) {
                        question.replyTo().tell(new ClientReply.Refused(name));
                    }
                    return Behaviors.same();
                }),
                GATEWAY,
                Props.empty());
        return system;
    }

    private ActorRef<GatewayCommand> gatewayAt(int port) {
        return ActorRefResolver.get(outside).resolveActorRef("akka://akkord@127.0.0.1:" + port + "/system/" + GATEWAY);
    }

    @AfterEach
    void end() {
        end(outside);
    }

    private static void end(ActorSystem<?> system) {
        system.terminate();
        Patience.get(system.getWhenTerminated());
    }

    @Test
    void aGatewayThatEndedInGoodOrderAndStartedAnewAnswersAgain() {
        try (ActorGatewayClient client = new ActorGatewayClient(outside, List.of(gatewayAt(port)), LONG)) {
            ActorSystem<Void> first = coordinator("first", port);
            assertThat(Patience.get(client.ask("g", GraphCommand.GetStatus::new)))
                    .isEqualTo(new ClientReply.Refused("first"));
            end(first);

            ActorSystem<Void> second = coordinator("second", port);
            assertThat(Patience.get(client.ask("g", GraphCommand.GetStatus::new)))
                    .isEqualTo(new ClientReply.Refused("second"));
            end(second);
        }
    }

    @Test
    void aCoordinatorThatIsDownIsSkippedUntilItAnswersAgain() {
        ActorSystem<Void> first = coordinator("first", port);
        int otherPort = freePort();
        try (ActorGatewayClient client =
                new ActorGatewayClient(outside, List.of(gatewayAt(port), gatewayAt(otherPort)), LONG)) {
            // A refusal is passed on only when the probes of both coordinators have ended.
            assertThat(Patience.get(client.ask("g", GraphCommand.GetStatus::new)))
                    .isEqualTo(new ClientReply.Refused("first"));

            // This is what follows each try of a call that waits for a slow task.
            Gateways gateways = client.gateways();
            gateways.avoid(gateways.way());
            CompletionStage<ClientReply> onlyTry = gateways.ask(
                    gateways.way(),
                    replyTo -> new GatewayCommand.ToGraph("g", new GraphCommand.GetStatus(replyTo)),
                    Duration.ofSeconds(20));
            assertThat(Patience.get(onlyTry)).isEqualTo(new ClientReply.Refused("first"));

            ActorSystem<Void> second = coordinator("second", otherPort);
            end(first);
            assertThat(Patience.get(client.ask("g", GraphCommand.GetStatus::new)))
                    .isEqualTo(new ClientReply.Refused("second"));
            end(second);
        } finally {
            end(first);
        }
    }
}
