package io.akkord.actors.entity;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.persistence.testkit.PersistenceTestKitPlugin;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.catalogue.CatalogueKeeper;
import io.akkord.actors.node.EmptyIndex;
import io.akkord.actors.node.TestNode;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BacklogTest {

    /** Handled one inside the other, they overflow any stack. */
    private static final int MANY = 20_000;

    private static ActorTestKit kit;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        kit = ActorTestKit.create(
                "backlog",
                ConfigFactory.parseString("akka.actor.provider = local")
                        .withFallback(PersistenceTestKitPlugin.config())
                        .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void whatArrivesWhileTheJournalIsReadIsHandledInItsOrder() {
        TestProbe<CatalogueReply> client = kit.createTestProbe();
        ActorRef<CatalogueCommand> catalogue = kit.spawn(CatalogueKeeper.create(
                TestNode.storage(directory),
                TestSettings.in(directory).get().coordinator(),
                new ClusterLoad(),
                AbandonedGraphs.thatGoOn(),
                new EmptyIndex()));
        for (int i = 0; i < MANY; i++) {
            catalogue.tell(
                    new CatalogueCommand.LeaveGraph("never-entered", "COMPLETED", i, ActorRecipient.of(client.ref())));
        }
        catalogue.tell(new CatalogueCommand.EnterGraph("last", ActorRecipient.of(client.ref())));
        catalogue.tell(new CatalogueCommand.ListGraphs(ActorRecipient.of(client.ref())));
        assertThat(client.receiveSeveralMessages(2, Duration.ofSeconds(30)))
                .isEqualTo(List.of(
                        new CatalogueReply.Entered("last"), new CatalogueReply.Listing(List.of("last"), List.of())));
    }
}
