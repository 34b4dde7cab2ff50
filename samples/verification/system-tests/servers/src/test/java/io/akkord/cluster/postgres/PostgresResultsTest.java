package io.akkord.cluster.postgres;

import static io.akkord.cluster.postgres.PostgresRowsTest.bytes;
import static io.akkord.cluster.postgres.PostgresRowsTest.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.execution.rows.FileRows;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A coordinator and a worker with separate disks, of which only the coordinator knows the database. */
@Timeout(180)
class PostgresResultsTest {
    private static final PostgresAccess JOURNAL = SharedServer.journal();
    private static final Semaphore BEGUN = new Semaphore(0);
    private static final Semaphore MAY_END = new Semaphore(0);
    private static final int REPLY = 100_000;

    @TempDir
    static Path directory;

    private static AkkordNode coordinator;
    private static AkkordNode worker;
    private static Session akkord;

    @BeforeAll
    static void start() {
        coordinator = node("coordinator", SharedServer.settings(JOURNAL));
        worker = node("worker", "akkord.join = [\"" + coordinator.address() + "\"]\n");
        akkord = coordinator.akkord();
    }

    private static AkkordNode node(String role, String settings) {
        String own = "akkord { port = 0, allow = [\"*\"], directory = \"" + directory.resolve(role) + "\" }";
        return AkkordNode.start(ConfigFactory.parseString(settings + own).withFallback(ConfigFactory.load()), role);
    }

    @AfterAll
    static void stop() {
        worker.close();
        coordinator.close();
    }

    @BeforeEach
    void reset() {
        BEGUN.drainPermits();
        MAY_END.drainPermits();
    }

    static byte[] replyWhenAllowed() throws InterruptedException {
        BEGUN.release();
        MAY_END.acquire();
        return bytes(REPLY);
    }

    static int order() {
        byte[] reply = Session.current()
                .compute(Task.call(PostgresResultsTest::replyWhenAllowed).effect());
        return Arrays.hashCode(reply) + Session.current().compute(Task.awaiting("go", byte[].class)).length;
    }

    private static long count(PostgresAccess journal, String rows) throws SQLException {
        try (Connection connection = journal.connect("test")) {
            return new IndexTables(journal.schema())
                    .query(connection, "SELECT count(*) FROM " + rows, row -> row.getLong(1))
                    .get(0);
        }
    }

    private static long files(String folder) throws SQLException {
        return count(JOURNAL, "%s.stored_file WHERE folder = '" + folder + "'");
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            new CompletableFuture<>()
                    .completeOnTimeout(true, 50, TimeUnit.MILLISECONDS)
                    .get();
        }
    }

    private static String message(GraphHandle<?> graph) {
        return Results.await(graph.status()).message().orElse("");
    }

    private static CommandRun tool(PostgresAccess journal, String... words) throws IOException {
        Path conf = Files.writeString(directory.resolve("tool.conf"), SharedServer.settings(journal));
        return CommandRun.of(Stream.of(List.of("journal"), List.of(words), List.of("--conf", conf.toString()))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    private static void assertWorks(CommandRun command) {
        assertThat(command.code()).as(command.err()).isZero();
    }

    @Test
    void aWorkflowGoesOnFromARestoredDatabaseWithAnEmptyDisk() throws Exception {
        MAY_END.release(2);
        GraphHandle<Integer> order =
                akkord.submit("order", Task.call(PostgresResultsTest::order).impure());
        await(() -> files("order") > 0 && Results.await(order.status()).recorded() > 0);
        String backup = directory.resolve("backup").toString();
        PostgresAccess restored = SharedServer.journal();
        assertWorks(CommandRun.of(
                ClusterClient::connect,
                "journal",
                "backup",
                backup,
                "--cluster",
                coordinator.address().toString()));
        assertWorks(tool(restored, "restore", backup, "--directory=" + directory.resolve("tool")));
        int expected = Arrays.hashCode(bytes(REPLY)) + REPLY;

        akkord.signal(order.id(), "go", bytes(REPLY));
        assertThat(order.await()).isEqualTo(expected);
        try (AkkordNode other = SharedServer.node(restored, directory.resolve("other"))) {
            other.akkord().signal(order.id(), "go", bytes(REPLY));
            assertThat(other.akkord().attach("order", Integer.class).await()).isEqualTo(expected);
        }
        assertThat(BEGUN.availablePermits()).isOne();
        assertThat(directory.resolve("worker/checkpoints")).isEmptyDirectory();
    }

    @Test
    void theToolsCarryVerifyAndPruneRows() throws Exception {
        assertThat(akkord.compute("carried", Task.call(PostgresRowsTest::bytes, REPLY)))
                .isEqualTo(bytes(REPLY));
        String file = directory.resolve("carried.akkord").toString();
        PostgresAccess other = SharedServer.journal();
        assertWorks(tool(JOURNAL, "export", "carried", file));
        assertWorks(tool(other, "import", file, "--directory=" + directory.resolve("tool")));
        execute(
                other,
                "INSERT INTO %s.stored_file VALUES ('orphan', '0.result', now(), 'x'), ('.code', 'unused', now(), 'x')");

        assertWorks(tool(other, "prune", "--keep=1"));
        assertThat(count(other, "%s.stored_file WHERE folder <> '.store'")).isOne();
        assertWorks(tool(other, "verify"));
        execute(
                other,
                "UPDATE %s.stored_file SET content = overlay(content PLACING 'damage' FROM 100) WHERE folder = 'carried'");
        assertThat(tool(other, "verify").code()).isEqualTo(ExitCode.DAMAGED);
        execute(other, "INSERT INTO %s.outbox (graph_key, is_signal, request) VALUES ('carried', FALSE, '')");
        assertWorks(tool(other, "prune", "--keep=0"));
        assertThat(count(other, "%s.stored_file WHERE folder = 'carried'"))
                .as("a graph with a pending start stays")
                .isOne();
        execute(other, "DELETE FROM %s.outbox");
        assertWorks(tool(other, "prune", "--keep=0"));
        assertThat(count(other, "%s.stored_file WHERE folder <> '.store'")).isZero();
    }

    @Test
    void aDeletionTakesTheRowsOfItsGraphAndOldOnesWithoutAGraph() throws Exception {
        akkord.compute("kept", Task.call(PostgresRowsTest::bytes, REPLY));
        akkord.compute("deleted", Task.call(PostgresRowsTest::bytes, REPLY));
        execute(
                JOURNAL,
                "INSERT INTO %s.stored_file VALUES ('old', '0.result', now(), 'x'), ('young', '0.result', now(), 'x')");
        execute(JOURNAL, "UPDATE %s.stored_file SET written = now() - INTERVAL '8 days' WHERE folder <> 'young'");

        akkord.delete(new GraphId("deleted"));

        await(() -> files("old") + files("deleted") == 0);
        assertThat(List.of(files("kept"), files("young"), files(".store"))).containsOnly(1L);
    }

    @Test
    void aResultThatIsTooLargeIsRefusedWithoutASharedDirectory() {
        assertThatThrownBy(() -> akkord.compute(Task.call(PostgresRowsTest::bytes, FileRows.MOST_BYTES)))
                .hasMessageContaining("20 MiB")
                .hasMessageContaining("akkord.storage.checkpoints");
    }

    @Test
    void anEffectWhoseResultIsTooLargeWaitsForASharedDirectoryAndSaysWhy() throws Exception {
        GraphHandle<byte[]> large = akkord.submit(
                "large", Task.call(PostgresRowsTest::bytes, FileRows.MOST_BYTES).effect());
        await(() -> message(large).contains("20 MiB"));
        assertThat(message(large)).contains("akkord.storage.checkpoints");

        Path own = directory.resolve("worker/checkpoints");
        Files.delete(own);
        Files.createSymbolicLink(own, directory.resolve("coordinator/checkpoints"));
        assertThat(large.await().length).isEqualTo(FileRows.MOST_BYTES);
        Files.delete(own);
        Files.createDirectory(own);
    }

    @Test
    void anEffectWaitsWhileItsResultCannotBeStored() throws Exception {
        GraphHandle<byte[]> graph = akkord.submit(
                "waiting", Task.call(PostgresResultsTest::replyWhenAllowed).effect());
        BEGUN.acquire();
        execute(JOURNAL, "ALTER TABLE %s.stored_file RENAME TO away");
        MAY_END.release(2);
        await(() -> message(graph).contains("the database of the checkpoint store"));
        execute(JOURNAL, "ALTER TABLE %s.away RENAME TO stored_file");

        assertThat(graph.await()).isEqualTo(bytes(REPLY));
        assertThat(BEGUN.availablePermits()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNextSupervisorRecordsACompletionOnlyIfItsRowIsStillThere(boolean isLost) throws Exception {
        String name = "failover-" + isLost;
        GraphHandle<byte[]> graph = akkord.submit(
                name, Task.call(PostgresResultsTest::replyWhenAllowed).effect());
        BEGUN.acquire();
        // A sequence counts the refused commits, because a rollback does not undo it.
        execute(
                JOURNAL,
                "CREATE SEQUENCE %1$s.refused; ALTER TABLE %1$s.event_journal ADD CONSTRAINT closed CHECK (CASE WHEN persistence_id = 'graph|"
                        + name + "' THEN nextval('%1$s.refused') < 0 END) NOT VALID");
        MAY_END.release(2);
        await(() -> files(name) > 0 && count(JOURNAL, "%s.refused WHERE is_called") > 0);
        execute(JOURNAL, "DELETE FROM %s.stored_file WHERE folder = '" + name + "' AND " + isLost);
        execute(JOURNAL, "DROP SEQUENCE %s.refused CASCADE");

        await(() -> count(JOURNAL, "%s.graph_state WHERE ended_millis > 0 AND graph = '" + name + "'") > 0);
        assertThat(graph.await()).isEqualTo(bytes(REPLY));
        assertThat(files(name)).isOne();
        assertThat(BEGUN.availablePermits()).isEqualTo(isLost ? 1 : 0);
    }
}
