package io.akkord.actors.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.Patience;
import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.execution.client.StatusWatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StatusWatchTest {

    @Test
    void whoWatchesIsToldWhenTheActorSystemEndsAndWhenItHasEnded() {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "watching", ConfigFactory.load());
        CompletableFuture<GatewayCommand> asked = new CompletableFuture<>();
        ActorRef<GatewayCommand> gateway = system.systemActorOf(
                Behaviors.<GatewayCommand>receiveMessage(command -> {
                    asked.complete(command);
                    return Behaviors.same();
                }),
                "gateway",
                Props.empty());
        ActorGatewayClient client = new ActorGatewayClient(system, List.of(gateway), Duration.ofSeconds(60));
        client.endWithSystem();
        CompletableFuture<AkkordException> lost = new CompletableFuture<>();
        StatusWatch.start(client, "graph", status -> {}, lost::complete);
        assertThat(Patience.get(asked)).isInstanceOf(GatewayCommand.ToGraph.class);
        system.terminate();
        assertThat(Patience.get(lost)).isInstanceOf(ClusterUnavailableException.class);

        Patience.get(system.getWhenTerminated());
        CompletableFuture<AkkordException> tooLate = new CompletableFuture<>();
        StatusWatch.start(client, "graph", status -> {}, tooLate::complete);
        assertThat(Patience.get(tooLate)).isInstanceOf(ClusterUnavailableException.class);
    }
}
