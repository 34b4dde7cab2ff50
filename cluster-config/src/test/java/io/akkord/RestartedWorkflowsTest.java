package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.manage.GraphCensus;
import io.akkord.persistence.replay.GraphJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a workflow has recorded survives the restart of its node, and the raise of the cluster's version. */
@Timeout(180)
class RestartedWorkflowsTest {

    private static final List<String> LEDGER = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @BeforeEach
    void clear() {
        LEDGER.clear();
    }

    private Config settings() {
        return ConfigFactory.parseMap(Map.of(
                        "akkord.directory", directory.toString(),
                        "akkord.local.resume", "on",
                        "akkord.coordinator.snapshot-every", 10,
                        "akkord.coordinator.lease", "4 s",
                        "akkord.coordinator.adoption-grace", "4 s"))
                .withFallback(ConfigFactory.load());
    }

    public static boolean charge(String card) {
        LEDGER.add(card);
        if (card.equals("declined")) {
            throw new IllegalStateException(card);
        }
        return true;
    }

    public static String offer() {
        try {
            return Session.current().compute(Task.awaiting("accepted", String.class), Duration.ofSeconds(3));
        } catch (WaitTimeoutException late) {
            return "expired";
        }
    }

    @Test
    void timeLimitsPausesAndCountsOfTriesGoOnAfterARestart() {
        RetryPolicy daily = new RetryPolicy(3, Duration.ofDays(1), 1, Duration.ofDays(1));
        String pause;
        Instant expired;
        try (AkkordNode node = AkkordNode.startLocal(settings())) {
            Session session = node.akkord();
            pause = Statuses.awaitMessage(
                    session.submit(
                            "dunning",
                            Task.call(RestartedWorkflowsTest::charge, "declined")
                                    .effect()
                                    .withRetry(daily)),
                    "has failed 1 of 3 attempts");
            Statuses.awaitMessage(
                    session.submit(
                            "offer", Task.call(RestartedWorkflowsTest::offer).impure()),
                    "accepted");
            expired = Instant.now().plusSeconds(3);
        }
        Akkord.inline().compute(Task.at(expired));

        try (AkkordNode node = AkkordNode.startLocal(settings())) {
            Session session = node.akkord();
            try {
                session.signal("offer", "accepted", "too late");
            } catch (GraphRejectedException ended) {
                assertThat(ended).hasMessageContaining("has ended");
            }
            assertThat(session.attach("offer", String.class).await()).isEqualTo("expired");
            // Until the node's worker has registered, the message also says that there is no worker.
            Statuses.awaitExactMessage(session.attach("dunning"), pause);
            assertThat(LEDGER).containsExactly("declined");
        }
    }

    public static boolean transfer() {
        Session own = Session.current();
        own.signal("account", "deposit", 100);
        own.compute(Task.call(() -> charge("valid")).effect());
        boolean confirmed = own.compute(Task.awaiting("confirmed", Boolean.class));
        own.signal("account", "deposit", 1);
        return confirmed;
    }

    static int exchangeAndWait() {
        int size = Session.current()
                .compute(PartsTest.wideReader(1).map(List::size).effect());
        return size + Session.current().compute(Task.awaiting("more", Integer.class));
    }

    /** The oldest version has an edge for each pair, and its graphs keep these. */
    private static void submitWideExchanges(Session session) {
        GraphHandle<List<String>> named = session.submit("exchange", PartsTest.wideReader(1));
        assertThat(named.await()).isEqualTo(PartsTest.column(1));
        assertThat(Results.await(named.tasks())).noneMatch(task -> task.key().startsWith("exchange"));
        assertThat(session.open(GraphOptions.DEFAULT.withId("futures"))
                        .submit(PartsTest.wideReader(1))
                        .await())
                .isEqualTo(PartsTest.column(1));
        Statuses.awaitMessage(session.submit("body", Task.call(RestartedWorkflowsTest::exchangeAndWait)), "more");
    }

    @Test
    void aWorkflowOfTheOldestVersionRepeatsNothingAfterTheRaise() throws IOException {
        Path version = Files.createDirectories(HighWaterMark.directoryBeside(directory.resolve("journal")))
                .resolve("version");
        Files.writeString(version, ClusterVersion.OLDEST + "\n");
        try (AkkordNode node = AkkordNode.start(settings());
                Session client = Akkord.connect(node.address().toString())) {
            client.submit("account", ReplayTest.account(0));
            Statuses.awaitMessage(
                    client.submit(
                            "transfer",
                            Task.call(RestartedWorkflowsTest::transfer).impure()),
                    "confirmed");
            assertThat(Results.await(client.attach("transfer").tasks()))
                    .as("no marker is recorded")
                    .hasSize(3);
            assertThat(version).content().isEqualTo(ClusterVersion.OLDEST + "\n");

            submitWideExchanges(client);

            ((ClusterSession) node.akkord()).admin().raiseVersion();
        }
        assertThat(version).content().isEqualTo(ClusterVersion.NEWEST + "\n");

        try (AkkordNode node = AkkordNode.startLocal(settings())) {
            Session session = node.akkord();
            session.signal("transfer", "confirmed", true);
            assertThat(session.attach("transfer", Boolean.class).await()).isTrue();
            session.signal("account", "deposit", 0);
            assertThat(session.attach("account", Integer.class).await()).isEqualTo(101);
            assertThat(LEDGER).containsExactly("valid");

            submitWideExchanges(session);
            session.signal("body", "more", 1);
            assertThat(session.attach("body", Integer.class).await())
                    .isEqualTo(PartsTest.column(1).size() + 1);
        }
    }

    @Test
    void aResumedGraphCountsAsUnfinishedAndGoesOnAfterARestart() {
        LedgerSteps.reset("deposit");
        try (AkkordNode node = AkkordNode.startLocal(settings())) {
            GraphHandle<String> graph = node.akkord()
                    .submit("transfer", LedgerSteps.step("deposit").flatMap(done -> LedgerSteps.signal("confirmed")));
            Statuses.awaitEnd(graph);
            LedgerSteps.reset();
            Results.await(graph.retry("ada"));
            Statuses.awaitMessage(graph, "confirmed");
        }
        try (GraphJournal journal = GraphJournal.open(directory.resolve("journal"))) {
            assertThat(GraphCensus.of(journal).ended()).isEmpty();
        }
        try (AkkordNode node = AkkordNode.startLocal(settings())) {
            node.akkord().signal("transfer", "confirmed", "yes");
            assertThat(node.akkord().attach("transfer", String.class).await()).isEqualTo("yes");
            assertThat(LedgerSteps.LEDGER).containsExactly("deposit");
        }
    }
}
