package io.akkord.actors.serialization;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.message.ToWorker;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.persistence.index.IndexCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An attribute that the reader does not know passes through every encoding. */
class AttributesInTransitTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Attributes.Key<Integer> LATER = new Attributes.Key<>("of-a-later-release", Integer::valueOf);
    private static final Attributes PAUSED = Attributes.NONE.with(GraphStatus.PAUSED_SINCE, Instant.ofEpochSecond(60));
    private static final GraphStatus STATUS = new GraphStatus(
            GraphId.of("g"),
            GraphStatus.State.RUNNING,
            1,
            0,
            0,
            0,
            0,
            0,
            1,
            0,
            Optional.of("paused by Ada Lovelace at 1970-01-01T00:01:00Z; akkord resume continues it"),
            PAUSED.with(LATER, 7));

    @Test
    void anAskerOnAnotherNodeGetsAllAttributesOfAStatus() {
        ActorSystem<Void> client = ActorSystem.create(Behaviors.empty(), "akkord");
        ActorSystem<GraphCommand.GetStatus> node = ActorSystem.create(
                Behaviors.receiveMessage(get -> {
                    get.replyTo().tell(new ClientReply.Status(STATUS));
                    return Behaviors.same();
                }),
                "akkord");
        try {
            ActorRef<GraphCommand> supervisor = ActorRefResolver.get(client).resolveActorRef(node.address() + "/user");

            assertThat(ActorRecipient.<ClientReply>ask(
                            client, self -> supervisor.tell(new GraphCommand.GetStatus(self)), PATIENCE))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(new ClientReply.Status(STATUS));

        } finally {
            client.terminate();
            node.terminate();
        }
    }

    @Test
    void aWorkerGetsAllAttributesOfASubmission() {
        ProgramCode program = new ProgramCode("", "", List.of(), Attributes.NONE.with(LATER, 7));
        CborMessageCodec<ToWorker> codec = new CborMessageCodec<>(ToWorker.class);

        ToWorker read = codec.decode(
                codec.encode(new ToWorker.DefineOperations(0, List.of(OperationSpec.GATHERING.withProgram(program)))));

        assertThat(((ToWorker.DefineOperations) read).operations().get(0).program())
                .isEqualTo(program);
    }

    @Test
    void theIndexKeepsAllAttributesOfAStatus() {
        RestingGraph graph = new RestingGraph(STATUS, 1, 0, Optional.empty(), ListedGraph.Details.UNKNOWN);

        assertThat(IndexCodec.resting(STATUS.id(), IndexCodec.encode(graph))).contains(graph);
    }
}
