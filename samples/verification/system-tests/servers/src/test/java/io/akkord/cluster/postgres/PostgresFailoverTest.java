package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.EffectToken;
import io.akkord.api.Entity;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.Doctor;
import io.akkord.cluster.survival.Mixing;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.timeline.TimelineTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The database fails over to a standby that has not received the last commits. */
@Timeout(180)
class PostgresFailoverTest {

    private static final int LAYERS = 60;
    private static final int WIDTH = 20;
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final CompletableFuture<Boolean> BEGUN = new CompletableFuture<>();
    private static final CompletableFuture<Boolean> RELOADED = new CompletableFuture<>();

    @TempDir
    Path directory;

    @Test
    void whatAFailoverLostIsNamedAndDoneAgain() throws Exception {
        try (PostgresServer server = PostgresServer.startWithoutSync()) {
            PostgresStandby standby = server.startStandby();
            assertThat(doctor(server)).contains("synchronous_commit = off", "asynchronous standby");
            try (AkkordNode node = node(server.access())) {

                Entity<Account> account = node.akkord().entity("account", Account::new);
                account.call(Account::add, 1);
                node.akkord().submit("order", order());
                GraphHandle<Integer> running =
                        node.akkord().submit(Mixing.graph(LAYERS, WIDTH, 5, 1), GraphOptions.DEFAULT.withId("running"));
                awaitRecorded(running, 2 * WIDTH);
                standby.cutOff();

                awaitRecorded(running, get(running.status()).recorded() + 2 * WIDTH);
                assertThat(get(submit(node, "gone").result())).isEqualTo(7);
                CompletableFuture<Integer> call =
                        CompletableFuture.supplyAsync(() -> node.akkord().compute(Mixing.graph(LAYERS, WIDTH, 5, 2)));
                awaitRecorded(running, get(running.status()).recorded() + 2 * WIDTH);
                account.call(Account::add, 10);
                long lostFence = fence(node);
                String lostToken = pay(node, "first");
                server.kill();
                standby.promote();

                assertThat(get(running.result())).isEqualTo(Mixing.sequentially(LAYERS, WIDTH, 1));
                assertThat(get(call)).isEqualTo(Mixing.sequentially(LAYERS, WIDTH, 2));
                assertThat(get(running.status()).message().orElse("")).contains("the journal has lost events");
                assertThat(get(((ClusterSession) node.akkord()).explain(running.id(), "0"))
                                .notes())
                        .anyMatch(note -> note.contains("the journal has lost events"));
                assertThat(get(submit(node, "gone").result())).isEqualTo(7);
                assertThat(get(submit(node, "new").result())).isEqualTo(7);
                assertThat(account.call(Account::add, 100)).isEqualTo(101);
                assertThat(fence(node)).isGreaterThan(lostFence);
                assertThat(get(node.akkord().attach("order").status()).state()).isEqualTo(GraphStatus.State.RUNNING);
                assertThat(message(node, "order")).contains("the journal has lost events");
                assertThat(pay(node, "second")).isNotEqualTo(lostToken);
                assertThat(message(node, "order")).contains("the journal has lost events");
                assertThat(message(node, account.id().value())).contains("the journal has lost events");
            }
            Path conf = Files.writeString(directory.resolve("akkord.conf"), SharedServer.settings(server.access()));
            CommandRun verify = CommandRun.of("journal", "verify", "--conf", conf.toString());
            assertThat(verify.code()).as(verify.out()).isZero();
        }
    }

    @Test
    @Tag("release")
    void aTokenIsNotGivenAgainIfNoProcessRemembersTheLoss() throws Exception {
        try (PostgresServer server = PostgresServer.start()) {
            PostgresStandby standby = server.startStandby();
            try (AkkordNode node = node(server.access())) {
                node.akkord().submit("order", order());
            }
            String lostToken;
            try (AkkordNode node = node(server.access())) {
                standby.cutOff();
                lostToken = pay(node, "first");
            }
            server.kill();
            standby.promote();

            try (AkkordNode node = node(server.access())) {
                assertThat(pay(node, "second")).isNotEqualTo(lostToken);
            }
        }
    }

    @Test
    void aTimelineEndsWithARestartOrARestoreButNotWithMaintenance() throws Exception {
        PostgresAccess journal = SharedServer.journal();
        String table = journal.schema() + ".journal_timeline";
        assertThat(timelineAfter(journal, "VACUUM FULL FREEZE " + table)).isZero();

        long restored = timelineAfter(
                journal, "WITH dump AS (DELETE FROM %1$s RETURNING *) INSERT INTO %1$s TABLE dump".formatted(table));
        assertThat(restored).isNotZero().isEqualTo(timelineAfter(journal, new PostgresSchema(journal).sql()));

        SharedServer.get().stop();
        SharedServer.get().startAgain();
        assertThat(timelineAfter(journal, "")).isNotIn(0L, restored);
    }

    @Test
    void aRunningEffectIsKeptIfItsCoordinatorFindsAllItsCommits() throws Exception {
        PostgresAccess journal = SharedServer.journal();
        try (AkkordNode node = node(journal)) {
            GraphHandle<Integer> graph = node.akkord()
                    .submit("long", Task.call(PostgresFailoverTest::longEffect).effect());
            get(BEGUN);
            timelineAfter(journal, "DELETE FROM " + journal.schema() + ".journal_timeline");
            graph.onProgress(status -> {
                if (status.epoch() > 1 && status.workers() > 0) {
                    RELOADED.complete(true);
                }
            });

            assertThat(get(graph.result())).isOne();
            assertThat(message(node, "long")).isEmpty();
        }
    }

    /** It waits for a claim to expire. */
    @Test
    @Tag("release")
    void aSupervisorDoesNotAcknowledgeARowOfTheOutboxFromItsMemoryOfALostCommit() throws Exception {
        PostgresAccess journal = SharedServer.journal();
        IndexTables tables = new IndexTables(journal.schema());
        try (AkkordNode node = node(journal);
                Connection connection = journal.connect("a test")) {
            GraphHandle<String> graph = node.akkord()
                    .submit(
                            "relayed",
                            Task.awaiting("go", String.class).flatMap(name -> Task.awaiting(name, String.class)));
            String history = GraphHistories.idOf(graph.id());
            long kept = tables.query(
                            connection,
                            "SELECT max(sequence_number) FROM %s.event_journal WHERE persistence_id = ?",
                            row -> row.getLong(1),
                            history)
                    .get(0);
            node.akkord().signal("relayed", "pay", "ada", "key");

            connection.setAutoCommit(false);
            node.akkord().inTransaction(connection).signal("relayed", "pay", "ada", "key");
            node.akkord().inTransaction(connection).signal("relayed", "go", "pay");
            tables.update(
                    connection,
                    "DELETE FROM %s.event_journal WHERE persistence_id = ? AND sequence_number > ?",
                    history,
                    kept);
            tables.update(connection, "UPDATE %s.journal_timeline SET id = 7, written_by = txid_current()");
            connection.commit();

            assertThat(get(graph.result())).isEqualTo("ada");
        }
    }

    static int longEffect() throws Exception {
        int run = RUNS.incrementAndGet();
        BEGUN.complete(true);
        get(RELOADED);
        return run;
    }

    private static long timelineAfter(PostgresAccess journal, String sql) throws SQLException {
        try (Connection connection = journal.connect("a test");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return new TimelineTable(journal.schema()).read(connection);
        }
    }

    static final class Account {
        int balance;

        int add(int amount) {
            balance += amount;
            return balance;
        }
    }

    private static Task<String> order() {
        return Task.awaiting("pay", String.class).flatMap(PostgresFailoverTest::payment);
    }

    static Task<String> payment(String payee) {
        return Task.call(PostgresFailoverTest::receipt, payee).effect();
    }

    /** It is too large for an event. */
    static String receipt(String payee) {
        return payee + " ".repeat(2000) + EffectToken.current();
    }

    /** Returns the token of the payment. */
    private static String pay(AkkordNode node, String payee) throws Exception {
        node.akkord().signal("order", "pay", payee);
        String[] receipt = get(node.akkord().submit("order", order()).result()).split(" +");
        assertThat(receipt[0]).isEqualTo(payee);
        return receipt[1];
    }

    private static long fence(AkkordNode node) {
        AtomicLong token = new AtomicLong();
        node.akkord().coordination().lock("report").run(Duration.ofMinutes(1), fence -> token.set(fence.token()));
        return token.get();
    }

    private static String message(AkkordNode node, String graph) throws Exception {
        return get(node.akkord().attach(graph).status()).message().orElse("");
    }

    private String doctor(PostgresServer server) {
        List<String> findings = new ArrayList<>();
        String settings = SharedServer.settings(server.access()) + "akkord.directory = \"" + directory + "\"";
        Doctor.examine(
                () -> ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()),
                Duration.ofSeconds(1),
                finding -> findings.add(finding.text()));
        return findings.toString();
    }

    private static GraphHandle<Integer> submit(AkkordNode node, String id) {
        return node.akkord().submit(Task.call(Math::abs, -7), GraphOptions.DEFAULT.withId(id));
    }

    private static void awaitRecorded(GraphHandle<?> graph, int tasks) throws Exception {
        CompletableFuture<GraphStatus> there = new CompletableFuture<>();
        graph.onProgress(status -> {
            if (status.recorded() >= tasks) {
                there.complete(status);
            }
        });
        get(there);
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private AkkordNode node(PostgresAccess access) {
        String settings = SharedServer.settings(access) + "akkord.directory = \"" + directory + "\"";
        return AkkordNode.start(ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()), "local");
    }
}
