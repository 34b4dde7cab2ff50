package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.TestSession;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Outbox;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.persistence.outbox.OutboxBackup;
import io.akkord.persistence.outbox.OutboxTable;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.timeline.TimelineTable;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The tests share one node, whose journal is in the database of their transactions. */
@Timeout(120)
public class OutboxTest {

    private static final PostgresAccess JOURNAL = SharedServer.journal();
    private static final OutboxTable TABLE = new OutboxTable(new IndexTables(JOURNAL.schema()));

    @TempDir
    private static Path directory;

    private static AkkordNode node;
    private static Session akkord;

    private final Connection connection = begin(JOURNAL);
    private final Outbox outbox = akkord.inTransaction(connection);

    OutboxTest() throws SQLException {}

    @BeforeAll
    static void start() {
        node = SharedServer.node(JOURNAL, directory.resolve("node"));
        akkord = node.sessionOf(OutboxTest.class);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    private static Connection begin(PostgresAccess database) throws SQLException {
        Connection connection = database.connectPatiently("application");
        connection.setAutoCommit(false);
        return connection;
    }

    private static Task<String> words(int count) {
        return Task.call(OutboxTest::collect, count).impure();
    }

    public static String collect(int count) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append(Session.current().compute(Task.awaiting("word", String.class)));
        }
        return text.toString();
    }

    private static String result(String graph) {
        return akkord.attach(graph, String.class).await();
    }

    private static void sql(String statement) throws SQLException {
        try (Connection own = JOURNAL.connect("test")) {
            TABLE.tables().execute(own, statement);
        }
    }

    /** A deletion waits until the outbox has no pending row of its graph. */
    private List<String> problemsAfterDeleting(String graph) throws SQLException {
        akkord.delete(GraphId.of(graph));
        return TABLE.list(connection).stream()
                .filter(row -> row.graph().value().equals(graph) && row.isRefused())
                .map(OutboxTable.Entry::problem)
                .toList();
    }

    @Test
    void aWorkflowIsUnknownBeforeTheCommitAndThenGetsItsSignalsInOrder() throws SQLException {
        outbox.signal("in order", "word", "a");
        outbox.submit("in order", words(5));
        outbox.signal("in order", "word", "b", "key");
        outbox.signal("in order", "word", "b", "key");
        List.of("c", "c", "d").forEach(word -> outbox.signal("in order", "word", word));
        assertThatThrownBy(() -> result("in order")).isInstanceOf(GraphNotFoundException.class);
        connection.commit();

        assertThat(result("in order")).isEqualTo("abccd");
    }

    @Test
    void anOrdinarySignalAndAListenerFindTheWorkflowRightAfterTheCommit() throws SQLException {
        CompletableFuture<GraphStatus> seen = new CompletableFuture<>();
        akkord.withWeight(7).inTransaction(connection).submit("at-once", words(1));
        connection.commit();
        akkord.attach("at-once").onProgress(seen::complete);
        akkord.signal("at-once", "word", "a");

        assertThat(result("at-once")).isEqualTo("a");
        assertThat(Sharing.of(Results.await(seen)).weight()).contains(7);
    }

    @Test
    void whatIsRolledBackNeverHappensInADatabaseOrInATestSession() throws SQLException {
        rollBackSome(akkord, connection);
        try (TestSession test = TestSession.start()) {
            assertThatThrownBy(() -> test.inTransaction(connection).submit("untracked", words(0)))
                    .hasMessageContaining("TestSession.track");
            rollBackSome(test, TestSession.track(connection));
        }
    }

    private static void rollBackSome(Session session, Connection connection) throws SQLException {
        Outbox outbox = session.inTransaction(connection);
        outbox.submit("undone", words(0));
        connection.rollback();
        outbox.submit("kept", words(1));
        Savepoint savepoint = connection.setSavepoint();
        outbox.signal("kept", "word", "undone");
        connection.rollback(savepoint);
        outbox.signal("kept", "word", "kept");
        connection.commit();

        assertThat(session.attach("kept", String.class).await()).isEqualTo("kept");
        assertThatThrownBy(() -> session.attach("undone").await()).isInstanceOf(GraphNotFoundException.class);
    }

    @Test
    void aRefusedStartKeepsItsSignalsFromTheOtherGraphUntilAnOperatorRetriesIt() throws SQLException {
        akkord.submit("taken", words(2));
        outbox.submit("taken", words(1));
        outbox.signal("taken", "word", "own");
        outbox.signal("nobody", "word", "a");
        connection.commit();
        outbox.signal("taken", "word", "a");
        outbox.signal("taken", "word", "b");
        connection.commit();

        assertThat(result("taken")).isEqualTo("ab");
        assertThat(problemsAfterDeleting("taken")).hasSize(2).endsWith("the start in its transaction was refused");
        assertThat(problemsAfterDeleting("nobody")).containsExactly("there is no graph with this name");
        assertThat(TABLE.discard(connection, GraphId.of("nobody"))).isOne();
        assertThat(TABLE.retry(connection, GraphId.of("taken"))).isEqualTo(2);
        connection.commit();
        assertThat(result("taken")).isEqualTo("own");
    }

    @Test
    void aRowThatAHangingCoordinatorHasClaimedIsTakenOverAndHoldsUpNoOtherGraph() throws SQLException {
        outbox.submit("hanging", words(1));
        outbox.signal("hanging", "word", "a");
        List<OutboxTable.Claim> stale = TABLE.claim(connection, 9).stream()
                .filter(row -> row.graphKey().equals("hanging"))
                .toList();
        outbox.submit("other", words(0));
        connection.commit();

        assertThat(stale).hasSize(1);
        assertThat(result("other")).isEmpty();
        TABLE.tables().execute(connection, "UPDATE %s.outbox SET due = DEFAULT WHERE graph_key = 'hanging'");
        TABLE.claim(connection, 9);
        assertThat(TABLE.refuse(connection, stale.get(0), "too late")).isFalse();
        connection.commit();
        sql("UPDATE %s.outbox SET due = DEFAULT");
        assertThat(result("hanging")).isEqualTo("a");
    }

    @Test
    void aClaimChangesNoRowAfterItsTimelineHasEnded() throws SQLException {
        String schema = SharedServer.journal().schema();
        OutboxTable table = new OutboxTable(new IndexTables(schema));
        TimelineTable timeline = new TimelineTable(schema);
        table.tables()
                .execute(
                        connection,
                        "INSERT INTO %s.outbox (graph_key, is_signal, request) VALUES ('one', FALSE, ''), ('two', FALSE, '')");
        OutboxTable.Claim stale = table.claim(connection, 1).get(0);
        timeline.end(connection);
        table.finish(connection, stale);
        assertThat(table.list(connection)).hasSize(2);
        assertThat(table.claim(connection, 1)).isEmpty();

        timeline.read(connection);
        assertThat(table.refuse(connection, stale, "void")).isFalse();
        assertThat(table.postpone(connection, stale, "void")).isFalse();
        table.finish(connection, stale);
        table.finish(connection, table.claim(connection, 1).get(0));
        assertThat(table.list(connection)).map(OutboxTable.Entry::id).containsExactly(stale.id());
    }

    @Test
    void aGraphIsNotDeletedBeforeItHasRecognizedARepeatedDelivery() throws SQLException {
        outbox.submit("twice", words(2));
        outbox.signal("twice", "word", "a");
        outbox.signal("twice", "word", "b");
        TABLE.tables()
                .execute(connection, "CREATE TABLE %1$s.copy AS SELECT * FROM %1$s.outbox WHERE graph_key = 'twice'");
        connection.commit();
        assertThat(result("twice")).isEqualTo("ab");
        sql(
                "INSERT INTO %1$s.outbox (graph_key, is_signal, request, due) SELECT graph_key, is_signal, request, now() + '1 s' FROM %1$s.copy");

        assertThat(problemsAfterDeleting("twice")).isEmpty();
        assertThatThrownBy(() -> result("twice")).isInstanceOf(GraphNotFoundException.class);
    }

    @Test
    void largeRequestsOfABackupAreDeliveredByANodeThatHasNeverHeardOfThem() throws Exception {
        String large = new BigInteger(1_500_000, new Random(1)).toString(32);
        outbox.submit("large", words(1).map(word -> large + word));
        outbox.signal("large", "word", large);
        TABLE.tables().execute(connection, "UPDATE %s.outbox SET due = now() + '55 s' WHERE graph_key = 'large'");
        connection.commit();
        OutboxBackup backup = new OutboxBackup(directory.resolve("backup"));
        backup.copy(node.access().admin()::outboxRowBelow);
        PostgresAccess other = SharedServer.journal();
        backup.restore(Optional.of(other));

        assertThatThrownBy(() -> backup.restore(Optional.empty())).hasMessageContaining("only a journal in PostgreSQL");
        try (AkkordNode restored = SharedServer.node(other, directory.resolve("restored"))) {
            assertThat(restored.akkord().attach("large", String.class).await()).isEqualTo(large + large);
        }
    }

    public static String startInTask(String graph, boolean hasKey) throws SQLException {
        try (Connection own = begin(JOURNAL)) {
            Outbox outbox = Session.current().inTransaction(own);
            outbox.submit(graph, words(1));
            if (hasKey) {
                outbox.signal(graph, "word", "a", EffectToken.current().text());
            } else {
                outbox.signal(graph, "word", "a");
            }
            own.commit();
            return graph;
        }
    }

    @Test
    void ofAllTasksOnlyAStepMayUseATransactionAndItsSignalsNeedKeys() {
        assertThatThrownBy(() -> akkord.compute(
                        Task.call(OutboxTest::startInTask, "child", true).impure()))
                .hasMessageContaining("move it into a step");
        assertThatThrownBy(() -> akkord.compute(
                        Task.call(OutboxTest::startInTask, "child", false).effect()))
                .hasMessageContaining("give an idempotency key");
        assertThat(result(akkord.compute(
                        Task.call(OutboxTest::startInTask, "child", true).effect())))
                .isEqualTo("a");
    }

    @Test
    void aUserIsToldThePrivilegesThatSuffice() throws SQLException {
        sql("CREATE ROLE outbox_user");
        TABLE.tables().execute(connection, "SET ROLE outbox_user");
        connection.commit();
        assertThatThrownBy(() -> outbox.submit("granted", words(0)))
                .hasMessageContaining("GRANT INSERT ON " + JOURNAL.schema() + ".outbox");
        connection.rollback();
        sql("GRANT USAGE ON SCHEMA %1$s TO outbox_user; GRANT INSERT ON %1$s.outbox TO outbox_user");
        outbox.submit("granted", words(0));
        connection.commit();

        assertThat(result("granted")).isEmpty();
    }

    @Test
    void anotherDatabaseIsRefusedEvenIfItHasTheSameSchema() throws SQLException {
        sql("CREATE DATABASE staging");
        PostgresAccess staging = new PostgresAccess(
                JOURNAL.url().replaceFirst("(:\\d+)/\\w+", "$1/staging"),
                JOURNAL.user(),
                JOURNAL.password(),
                JOURNAL.schema());
        for (int round = 0; round < 2; round++) {
            try (Connection other = begin(staging)) {
                assertThatThrownBy(() -> akkord.inTransaction(other).submit("astray", words(0)))
                        .hasMessageContaining("does not lead to the PostgreSQL database");
            }
            new PostgresSchema(staging).create();
        }
    }

    @Test
    void aRequestThatCannotBePartOfATransactionIsRefusedAtOnce() throws SQLException {
        assertThatThrownBy(() -> outbox.submit(words(0), GraphOptions.DEFAULT)).hasMessageContaining("needs a name");
        assertThatThrownBy(() -> outbox.signal("any", "word", new byte[5 << 20]))
                .hasMessageContaining("the limit in a transaction");
        try (Session onDisk = Akkord.local(directory.resolve("leveldb"))) {
            assertThatThrownBy(() -> onDisk.inTransaction(connection).submit("any", words(0)))
                    .hasMessageContaining("this journal is in a directory");
        }
        connection.setAutoCommit(true);
        assertThatThrownBy(() -> outbox.submit("any", words(0))).hasMessageContaining("auto-commit");
    }
}
