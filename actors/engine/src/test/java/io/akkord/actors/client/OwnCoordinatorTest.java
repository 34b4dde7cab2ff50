package io.akkord.actors.client;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.Patience;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The coordinator in the client's own process takes questions, and is too busy to answer them. */
class OwnCoordinatorTest {

    private static final Duration SHORT = Duration.ofMillis(20);

    private final BlockingQueue<GraphCommand.GetStatus> tries = new LinkedBlockingQueue<>();
    private final ActorSystem<Void> node = ActorSystem.create(
            Behaviors.empty(),
            "node",
            ConfigFactory.parseString("akka.actor.provider = local, akka.cluster.roles = [coordinator]")
                    .withFallback(ConfigFactory.load()));
    private final ActorRef<GatewayCommand> gateway = node.systemActorOf(
            Behaviors.<GatewayCommand>receiveMessage(command -> {
                tries.add((GraphCommand.GetStatus) ((GatewayCommand.ToGraph) command).command());
                return Behaviors.same();
            }),
            "gateway",
            Props.empty());
    private final ActorGatewayClient client = new ActorGatewayClient(node, List.of(gateway), SHORT);
    private final CompletionStage<ClientReply> answer = client.ask("g", GraphCommand.GetStatus::new, SHORT);

    @AfterEach
    void stop() {
        client.close();
        node.terminate();
    }

    private List<GraphCommand.GetStatus> awaitTries(int count) throws InterruptedException {
        GraphCommand.GetStatus[] taken = new GraphCommand.GetStatus[count];
        for (int i = 0; i < count; i++) {
            taken[i] = tries.poll(30, TimeUnit.SECONDS);
            assertThat(taken[i]).as("try %d", i + 1).isNotNull();
        }
        return List.of(taken);
    }

    @Test
    void aQuestionOutlastsThePatienceAndALateAnswerToAnEarlierTryCounts() throws InterruptedException {
        awaitTries(6).get(1).replyTo().tell(new ClientReply.Refused("late"));

        assertThat(Patience.get(answer)).isEqualTo(new ClientReply.Refused("late"));
    }

    @Test
    void aQuestionFailsWhenTheSessionIsClosed() throws InterruptedException {
        awaitTries(2);
        client.close();

        assertThat(Patience.failure(answer)).hasMessageContaining("the session is closed");
    }

    @Test
    void aQuestionFailsWhenTheCoordinatorHasStopped() throws InterruptedException {
        awaitTries(2);
        node.terminate();

        assertThat(Patience.failure(answer)).isInstanceOf(ClusterUnavailableException.class);
    }
}
