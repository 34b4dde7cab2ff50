package io.akkord.actors.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.akkord.actors.index.JournalIndex;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.node.SharedNode;
import io.akkord.actors.protocol.RemoteMessages;
import io.akkord.actors.protocol.Understanding;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.GraphStatus;
import io.akkord.core.coordination.Request;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.CodePart;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The door of a node; the catalogue is played by the test. */
class GatewayTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private record Stranger() implements GatewayCommand.Local {}

    @RegisterExtension
    static final SharedNode NODE = new SharedNode();

    private static ActorTestKit kit;

    private TestProbe<ClientReply> client;
    private TestProbe<CatalogueCommand> catalogue;
    private TestProbe<DirectoryCommand> directory;
    private final AtomicInteger leaves = new AtomicInteger();
    private ActorRef<GatewayCommand> gateway;

    @BeforeAll
    static void start() {
        kit = ActorTestKit.create(NODE.node().system());
    }

    @BeforeEach
    void startGateway() {
        client = kit.createTestProbe();
        catalogue = kit.createTestProbe();
        directory = kit.createTestProbe();
        gateway = kit.spawn(Gateway.create(
                catalogue.ref(),
                directory.ref(),
                kit.system().ignoreRef(),
                Optional.of(JournalIndex.of(kit.system())),
                () -> leaves.incrementAndGet()));
    }

    private CatalogueCommand.ListGraphs listing() {
        gateway.tell(new GatewayCommand.ListAll(ActorRecipient.of(client.ref())));
        return catalogue.expectMessageClass(CatalogueCommand.ListGraphs.class, PATIENCE);
    }

    @Test
    void aNameThatNoGraphCanHaveIsRefusedAndEndsNothing() {
        for (String name : List.of("", "line\nbreak", "~", "x".repeat(200))) {
            gateway.tell(new GatewayCommand.ToGraph(name, new GraphCommand.GetStatus(ActorRecipient.of(client.ref()))));
            assertThat(client.expectMessageClass(ClientReply.Refused.class, PATIENCE)
                            .message())
                    .contains("the graph's id");
        }
        gateway.tell(new GatewayCommand.ToGraph("good", new GraphCommand.GetStatus(ActorRecipient.of(client.ref()))));
        assertThat(client.expectMessageClass(ClientReply.Status.class, PATIENCE)
                        .status()
                        .id()
                        .value())
                .isEqualTo("good");
    }

    @Test
    void aListingHasTheStatusOfEachOpenGraphAndOfTheLastClosedOnes() {
        List<String> closed = java.util.stream.IntStream.range(0, 50)
                .mapToObj(i -> "closed-" + i)
                .toList();
        listing().replyTo().tell(new CatalogueReply.Listing(List.of("open-1", "open-2"), closed));
        List<String> listed = client.expectMessageClass(ClientReply.Graphs.class, PATIENCE).graphs().stream()
                .map(GraphStatus::id)
                .map(Object::toString)
                .toList();
        assertThat(listed).hasSize(22).contains("open-1", "open-2", "closed-30", "closed-49");
    }

    @Test
    void aListingOfNothingIsEmpty() {
        listing().replyTo().tell(new CatalogueReply.Listing(List.of(), List.of()));
        assertThat(client.expectMessageClass(ClientReply.Graphs.class, PATIENCE).graphs())
                .isEmpty();
    }

    @Test
    void aDamagedCatalogueIsToldToWhoAsksForAListing() {
        listing().replyTo().tell(new CatalogueReply.Unusable("damaged at event 4"));
        assertThat(client.expectMessageClass(ClientReply.Damaged.class, PATIENCE)
                        .message())
                .contains("event 4");
    }

    @Test
    void aListingThatIsNeverAnsweredEndsByItself() {
        Recipient<CatalogueReply> listing = listing().replyTo();
        client.expectTerminated(ActorRecipient.refOf(listing), PATIENCE);
    }

    @Test
    void theWishThatAWorkerLeavesGoesToTheDirectory() {
        gateway.tell(new GatewayCommand.AskToLeave("host:1", ActorRecipient.of(client.ref())));
        DirectoryCommand.AskToLeave asked = directory.expectMessageClass(DirectoryCommand.AskToLeave.class, PATIENCE);
        assertThat(asked.node()).isEqualTo("host:1");
        assertThat(asked.replyTo()).isEqualTo(ActorRecipient.of(client.ref()));
    }

    @Test
    void theOnlyCoordinatorIsNotToLeave() {
        String self = Addresses.of(NODE.node().system());
        gateway.tell(new GatewayCommand.AskToLeave(self, ActorRecipient.of(client.ref())));
        assertThat(client.expectMessageClass(ClientReply.Refused.class, PATIENCE)
                        .message())
                .contains(self, "only coordinator", "SIGTERM");
        assertThat(leaves).hasValue(0);
    }

    @Test
    void everyMessageThatTheGuardPassesOnIsUnderstood() {
        Understanding.assertUnderstood(
                kit,
                gateway,
                RemoteMessages.records(GatewayCommand.class).stream()
                        .filter(type -> type != GatewayCommand.Signed.class)
                        .toList(),
                List.of(
                        new GatewayCommand.ToGraph("good", new GraphCommand.GetStatus(ActorRecipient.of(client.ref()))),
                        new GatewayCommand.ListAll(ActorRecipient.of(client.ref())),
                        new GatewayCommand.ListIds("", true, "", ActorRecipient.of(client.ref())),
                        new GatewayCommand.DeleteGraph("absent", ActorRecipient.of(client.ref())),
                        new GatewayCommand.PruneHistory("absent", ActorRecipient.of(client.ref())),
                        new GatewayCommand.UseOutbox("absent", false, false, ActorRecipient.of(client.ref())),
                        new GatewayCommand.FindStart("absent", ActorRecipient.of(client.ref())),
                        new GatewayCommand.ReadOutbox(1, 0, ActorRecipient.of(client.ref())),
                        new GatewayCommand.Coordinate(
                                new Request("o", 0, 0, 0, List.of()), ActorRecipient.of(client.ref())),
                        new GatewayCommand.OfferCode(List.of(), ActorRecipient.of(client.ref())),
                        new GatewayCommand.StoreCode(
                                new CodePart("", 1, 0, true, new byte[0]), ActorRecipient.of(client.ref())),
                        new GatewayCommand.ConnectBack("akka://outside@127.0.0.1:1", "127.0.0.1", 1),
                        new GatewayCommand.AskToLeave("host:1", ActorRecipient.of(client.ref()))),
                new Stranger());
    }
}
