package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.persistence.manage.GraphCensus;
import io.akkord.persistence.replay.GraphJournal;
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

/** What a workflow has recorded survives the restart of its node. */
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
