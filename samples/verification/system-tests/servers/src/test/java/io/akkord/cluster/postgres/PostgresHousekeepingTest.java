package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.client.ClusterAdmin;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.persistence.manage.Backup;
import io.akkord.persistence.manage.BackupSource;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Space in the database is given back: while a coordinator runs, and by the tools while none does. */
@Timeout(180)
class PostgresHousekeepingTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path directory;

    private final PostgresAccess journal = SharedServer.journal();
    private Path conf;

    @BeforeEach
    void writeSettings() throws Exception {
        conf = Files.writeString(directory.resolve("akkord.conf"), SharedServer.settings(journal));
    }

    private AkkordNode node(int keepGraphs) {
        return node("akkord.journal.keep-graphs = " + keepGraphs);
    }

    private AkkordNode node(String setting) {
        String settings = SharedServer.settings(journal) + "akkord.directory = \"" + directory + "\"\n" + setting;
        return AkkordNode.start(ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()), "local");
    }

    private static void run(AkkordNode node, String... ids) throws Exception {
        for (String id : ids) {
            assertThat(node.akkord()
                            .submit(Task.call(Math::abs, -7), GraphOptions.DEFAULT.withId(id))
                            .result()
                            .toCompletableFuture()
                            .get(60, TimeUnit.SECONDS))
                    .isEqualTo(7);
        }
    }

    private CommandRun command(String... words) {
        List<String> all = new ArrayList<>(List.of("journal"));
        all.addAll(List.of(words));
        all.addAll(List.of("--conf", conf.toString(), "--directory", directory.toString()));
        return CommandRun.of(all.toArray(String[]::new));
    }

    /** Without the one that the plugin keeps, marked as deleted, to know the last number. */
    private long rows(String id) throws Exception {
        try (Connection connection = journal.connect("test");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT count(*) FROM " + journal.schema()
                        + ".event_journal WHERE persistence_id = 'graph|" + id + "' AND NOT deleted")) {
            row.next();
            return row.getLong(1);
        }
    }

    @Test
    void aRunningCoordinatorDeletesWhatNeedNotBeKept() throws Exception {
        try (AkkordNode node = node(1)) {
            run(node, "one", "two", "three");
            while (rows("one") > 1 || rows("two") > 1) {
                new CompletableFuture<>()
                        .completeOnTimeout(true, 100, TimeUnit.MILLISECONDS)
                        .get();
            }
            assertThat(rows("three")).isGreaterThan(3);
            run(node, "one");
        }
        assertThat(command("verify").code()).isZero();
    }

    private void execute(String sql) throws Exception {
        try (Connection connection = journal.connect("test");
                Statement statement = connection.createStatement()) {
            statement.execute(sql.formatted(journal.schema()));
        }
    }

    @Test
    void aSchemaOfTheLastReleaseGetsItsIndexAndKeepsTheNamesOfPrunedGraphs() throws Exception {
        execute(
                "DROP TABLE %1$s.graph_state, %1$s.graph_name, %1$s.graph_index; UPDATE %1$s.journal_schema SET version = 1");
        Task<Long> pay = Task.call(System::nanoTime).effect();
        GraphId id = new GraphId("order:7");
        try (AkkordNode node = node(0)) {
            run(node, "before");
        }
        long paid;
        long paidLater;
        try (AkkordNode node = node(0)) {
            Session session = node.akkord();
            paid = session.compute(id.value(), pay);
            paidLater = session.compute("order:8", pay);
            node.access().admin().prune(id, true);
            assertThat(rows(id.key())).isZero();
        }
        assertThat(command("prune", "--keep", "0").code()).isZero();
        assertThat(command("verify").code()).isZero();
        try (AkkordNode node = node(0)) {
            assertThat(node.akkord().compute(id.value(), pay)).isEqualTo(paid);
            assertThat(node.akkord().compute("order:8", pay)).isEqualTo(paidLater);
            assertThatThrownBy(() -> run(node, id.value())).hasMessageContaining("already used by a different graph");
            node.akkord().delete(id);
            run(node, id.value());
        }
    }

    @Test
    void theOldestEventsOfAGraphThatRunsAreDeleted() throws Exception {
        String setting = "akkord.journal.keep-events = 20, akkord.coordinator.snapshot-every = 10";
        try (AkkordNode node = node(setting)) {
            OpenGraph graph = node.akkord().open(GraphOptions.DEFAULT.withId("endless"));
            for (int i = 0; i < 60; i++) {
                assertThat(graph.submit(Task.call(Math::abs, -i).withKey("k-" + i))
                                .result()
                                .toCompletableFuture()
                                .get(60, TimeUnit.SECONDS))
                        .isEqualTo(i);
            }
        }
        assertThat(rows("endless")).isLessThan(100);
        assertThat(command("verify").code()).isZero();
        assertThat(command("replay", "endless", "--at", "last").code()).isZero();
        CommandRun early = command("replay", "endless", "--at", "1");
        assertThat(early.code()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(early.err()).contains("were deleted");
        try (AkkordNode node = node(setting)) {
            assertThat(node.akkord()
                            .attach(new GraphId("endless"))
                            .result("k-3")
                            .toCompletableFuture()
                            .get(60, TimeUnit.SECONDS))
                    .isEqualTo(3);
        }
    }

    @Test
    void theToolsPruneAndCarryGraphsWhileNoCoordinatorRuns() throws Exception {
        Path file = directory.resolve("two.akkord");
        try (AkkordNode node = node(0)) {
            run(node, "one", "two", "three");
            CommandRun refused = command("prune", "--keep", "1");
            assertThat(refused.code()).isEqualTo(ExitCode.NO_RESOURCES);
            assertThat(refused.err()).contains("in use by").contains("keep-graphs");
            assertThat(command("export", "two", file.toString()).code()).isZero();
            ClusterAdmin admin = node.access().admin();
            Backup.Report backup = Backup.take(
                    () -> GraphJournal.of(admin.journal()),
                    Optional.empty(),
                    BackupSource.onlyHistories(),
                    directory.resolve("backup"));
            assertThat(backup.graphs()).isEqualTo(3);
            assertThat(backup.damaged()).isEmpty();
        }
        JsonNode pruned =
                JSON.readTree(command("prune", "--keep", "1", "--json").out());
        assertThat(pruned.get("graphs").toString()).isEqualTo("[\"one\",\"two\"]");
        assertThat(rows("one") + rows("two")).isZero();
        assertThat(command("list", "--json").lines()).hasSize(1);

        assertThat(JSON.readTree(command("import", file.toString(), "--json").out())
                        .get("imported")
                        .asBoolean())
                .isTrue();
        assertThat(JSON.readTree(command("import", file.toString(), "--json").out())
                        .get("imported")
                        .asBoolean())
                .isFalse();
        assertThat(command("compact").code()).isZero();
        assertThat(command("verify").code()).isZero();
        try (AkkordNode node = node(0)) {
            assertThat(node.akkord()
                            .attach(new GraphId("two"))
                            .result()
                            .toCompletableFuture()
                            .get(60, TimeUnit.SECONDS))
                    .containsEntry("result", 7);
            run(node, "one");
        }
    }

    private String ask(String question) throws Exception {
        try (Connection connection = journal.connect("test");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question.formatted(journal.schema()))) {
            row.next();
            return row.getString(1);
        }
    }

    @Test
    void aCoordinatorThatWasCutOffCannotWriteBehindTheCatalogueThatItKnows() throws Exception {
        String taken =
                "SELECT count(*) FROM %s.event_journal WHERE persistence_id = 'catalogue' AND sequence_number <= ";
        try (AkkordNode node = node(0)) {
            run(node, "one", "two");
        }
        long last = Long.parseLong(
                ask("SELECT max(sequence_number) FROM %s.event_journal WHERE persistence_id = 'catalogue'"));

        assertThat(command("prune", "--keep", "1").code()).isZero();

        assertThat(ask(taken + (last + 1))).isEqualTo(Long.toString(last + 1));
        assertThat(command("verify").code()).isZero();
        try (AkkordNode node = node(0)) {
            run(node, "one");
        }
        assertThat(command("verify").code()).isZero();
    }
}
