package io.akkord.persistence.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.Task;
import io.akkord.api.internal.OldData;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.postgres.SharedServer;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.JournalVersionException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class PostgresMigrationTest {

    private static final String VERSION_4 = """
            ALTER TABLE %1$s.coordinator_lease DROP CONSTRAINT needs_akkord_0_5_or_later;
            DELETE FROM %1$s.journal_schema; INSERT INTO %1$s.journal_schema VALUES (4)""";

    private static final String VERSION_1 = """
            DROP TABLE %1$s.coordinator_lease, %1$s.current_cluster, %1$s.stored_file, %1$s.journal_timeline, %1$s.outbox,
              %1$s.graph_state, %1$s.graph_name, %1$s.graph_index;
            DELETE FROM %1$s.journal_schema; INSERT INTO %1$s.journal_schema VALUES (1)""";

    /** These two are what a coordinator of release 0.4 does with its row. */
    private static final String RENEW = """
            INSERT INTO %1$s.coordinator_lease AS lease VALUES ('old node', 'old:2551', '', 2000, 1, TRUE, '{}', clock_timestamp())
            ON CONFLICT (holder) DO UPDATE SET renewal = lease.renewal + 1, renewed_at = clock_timestamp()""";

    private static final String FOUND = """
            INSERT INTO %1$s.current_cluster (id) VALUES ('old node') ON CONFLICT (only_row) DO UPDATE SET id = EXCLUDED.id;
            UPDATE %1$s.coordinator_lease SET cluster = 'old node' WHERE holder = 'old node'""";

    @TempDir
    Path directory;

    private final PostgresAccess journal = SharedServer.journal();
    private final IndexTables tables = new IndexTables(journal.schema());

    @Test
    void ofTwoReplicasThatStartAtOnceAfterAKillOneMigratesAndBothServe() throws Exception {
        submitOrder();
        sql(VERSION_4 + ";" + RENEW + ";" + FOUND);

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<AkkordNode> first = threads.submit(() -> replica("first"));
            try (AkkordNode other = replica("second");
                    AkkordNode one = first.get()) {
                one.akkord().signal(new GraphId("order"), "go", 7);
                assertThat(other.akkord().attach("order", Integer.class).await())
                        .isEqualTo(7);
            }
        }
        assertThat(texts("SELECT version FROM %s.journal_schema")).containsExactlyInAnyOrder("4", "5");
    }

    @Test
    void besideALeaseThatIsRenewedNothingChanges() throws Exception {
        sql(VERSION_4 + ";" + RENEW.replace("2000", "600000") + ";" + FOUND);
        List<String> before = structure();

        CompletableFuture<Void> start =
                CompletableFuture.runAsync(() -> replica("new").close());
        while (!start.isDone()) {
            sql(RENEW);
        }

        assertThatThrownBy(start::join)
                .cause()
                .isInstanceOf(JournalVersionException.class)
                .hasMessageContainingAll("old node", "stop all nodes");
        assertThat(structure()).isEqualTo(before);
    }

    @Test
    void besideTheAdvisoryLockOfAnEarlierReleaseNoTableIsCreated() throws Exception {
        sql(VERSION_1);
        List<String> before = structure();
        try (Connection old = journal.connect("akkord old:2551")) {
            tables.execute(old, "SELECT pg_advisory_lock_shared(hashtextextended('akkord %s', 0))");

            assertThatThrownBy(() -> replica("new"))
                    .isInstanceOf(JournalVersionException.class)
                    .hasMessageContainingAll("old:2551", "stop all nodes");
        }
        assertThat(structure()).isEqualTo(before);
    }

    @Test
    void anEarlierNodeThatWakesUpLaterHasLostItsLeaseAndIsNeverAdmitted() throws Exception {
        sql(VERSION_4 + ";" + RENEW.replace("2000", "300") + ";" + FOUND);

        PostgresMigration.run(journal);
        sql(RENEW);

        assertThat(texts("SELECT cluster IS NULL FROM %s.coordinator_lease")).containsExactly("t");
        assertThatThrownBy(() -> sql(FOUND)).hasMessageContaining("needs_akkord_0_5_or_later");
    }

    @Test
    void aReaderLeavesAnEarlierJournalAsItIs() throws Exception {
        submitOrder();
        sql(VERSION_1);
        List<String> before = structure();

        try (GraphJournal histories = GraphJournal.open(journal)) {
            assertThat(histories.persistenceIds()).contains("graph|order");
        }
        assertThat(structure()).isEqualTo(before);
    }

    @Test
    void aUserWhoMayNotChangeTheSchemaIsToldWhatItsOwnerHasToRun() throws Exception {
        sql(VERSION_4 + """
                ; CREATE ROLE modest_migrator LOGIN PASSWORD 'modest';
                GRANT USAGE ON SCHEMA %1$s TO modest_migrator;
                GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA %1$s TO modest_migrator""");
        PostgresAccess modest = new PostgresAccess(journal.url(), "modest_migrator", "modest", journal.schema());

        assertThatThrownBy(() -> PostgresMigration.run(modest))
                .hasMessageContaining("akkord journal create-schema")
                .satisfies(refusal -> sql(refusal.getMessage().split(", or: ")[1]));
        PostgresMigration.run(modest);
        assertThat(new PostgresSchema(journal).version()).isEqualTo(5);

        sql(VERSION_1);
        assertThatThrownBy(() -> PostgresMigration.run(modest))
                .hasMessageContainingAll("graph_state", "coordinator_lease", "akkord journal create-schema", "GRANT");
        assertThat(new PostgresSchema(journal).version()).isOne();
    }

    @Test
    void theNextStartFinishesAMigrationThatWasKilledAtAnyPoint() throws Exception {
        submitOrder();
        copyOrder(600);
        sql(VERSION_1);
        List<String> before = structure();
        int calls = migrateUntil(Integer.MAX_VALUE);
        Random random = new Random(102);
        for (int run = 0; run < 20; run++) {
            sql(VERSION_1);
            int point = 1 + random.nextInt(calls);

            assertThatThrownBy(() -> migrateUntil(point)).isInstanceOf(SQLException.class);
            assertThat(structure()).isEqualTo(before);
            PostgresMigration.run(journal);

            assertMigrated(601);
        }
    }

    /** Returns the number of calls to the connection, which breaks before the one with this number. */
    private int migrateUntil(int point) throws SQLException {
        AtomicInteger calls = new AtomicInteger();
        try (Connection connection = journal.connectPatiently("a test")) {
            Connection mortal = (Connection) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                        if (calls.incrementAndGet() == point) {
                            connection.abort(Runnable::run);
                            throw new SQLException("killed");
                        }
                        return method.invoke(connection, arguments);
                    });
            OldData.require(OldSchemas.class, "the journal").migrate(journal, mortal);
        }
        return calls.get();
    }

    @Test
    void aHundredThousandWaitingGraphsAreIndexed() throws Exception {
        submitOrder();
        copyOrder(100_000);
        sql(VERSION_1);

        PostgresMigration.run(journal);

        assertMigrated(100_001);
        sql("DROP SCHEMA %s CASCADE");
    }

    private void assertMigrated(int openGraphs) throws SQLException {
        assertThat(new PostgresSchema(journal).version()).isEqualTo(5);
        assertThat(texts("SELECT state || count(*) FROM %s.graph_state GROUP BY state"))
                .containsExactly("OPEN" + openGraphs);
        new PostgresSchema(journal).checkForWriting("a test");
    }

    private void submitOrder() {
        try (AkkordNode node = replica("earlier")) {
            node.akkord().submit("order", Task.awaiting("go", Integer.class));
        }
    }

    /** The chains of the copies are invalid, but the migration reads only the types of events. */
    private void copyOrder(int copies) throws SQLException {
        sql("""
                INSERT INTO %1$s.event_journal (persistence_id, sequence_number, writer, event_ser_id, event_ser_manifest, event_payload)
                SELECT persistence_id || copy, sequence_number, writer, event_ser_id, event_ser_manifest, event_payload
                FROM %1$s.event_journal, generate_series(1, COPIES) AS copy
                WHERE persistence_id = 'graph|order' AND position('GraphSubmitted'::bytea IN event_payload) > 0""".replace("COPIES", "" + copies));
    }

    private AkkordNode replica(String name) {
        return AkkordNode.startLocal(
                ConfigFactory.parseString(SharedServer.settings(journal) + "akkord.local.resume = on")
                        .withFallback(ConfigFactory.parseMap(Map.of(
                                "akkord.directory", directory.resolve(name).toString()))));
    }

    /** The tables, indexes, constraints and versions of the schema. */
    private List<String> structure() throws SQLException {
        return texts("""
                SELECT relname::text FROM pg_class WHERE relnamespace = '%1$s'::regnamespace
                UNION ALL SELECT conname::text FROM pg_constraint WHERE connamespace = '%1$s'::regnamespace
                UNION ALL SELECT version::text FROM %1$s.journal_schema ORDER BY 1""");
    }

    private List<String> texts(String query) throws SQLException {
        try (Connection connection = journal.connectPatiently("a test")) {
            return tables.query(connection, query, row -> row.getString(1));
        }
    }

    private void sql(String statements) throws SQLException {
        try (Connection connection = journal.connectPatiently("a test")) {
            tables.execute(connection, statements);
        }
    }
}
