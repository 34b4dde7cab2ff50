package io.akkord.cluster.postgres;

import static io.akkord.cluster.postgres.PostgresConnectionsTest.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.database.PostgresDriver;
import io.akkord.persistence.postgres.JournalPool;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.replay.GraphJournal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PostgresPoolerTest {

    private final PostgresAccess direct = SharedServer.journal();

    private static PgBouncer pooler(int connections) {
        assumeTrue(PgBouncer.isInstalled(), "pgbouncer is not installed");
        return PgBouncer.start(SharedServer.get(), connections);
    }

    @Test
    void aNodeAndTheToolsLeaveNothingInTheSessionsOfAPooler(@TempDir Path directory) throws Exception {
        try (PgBouncer pooler = pooler(2)) {
            PostgresAccess journal = pooler.access(SharedServer.withoutTables());
            new PostgresSchema(journal).create();
            try (AkkordNode node = SharedServer.node(journal, directory)) {
                assertThat(node.akkord().compute("steps", PostgresStatementsTest.sequence(30)))
                        .isZero();
            }
            try (GraphJournal histories = GraphJournal.open(journal)) {
                assertThat(histories.history("graph|steps").damage()).isEmpty();
            }

            try (Connection one = journal.connectPatiently("a test");
                    Connection two = journal.connectPatiently("a test")) {
                for (Connection session : List.of(one, two)) {
                    session.setAutoCommit(false);
                    assertThat(ask(session, "SELECT count(*) FROM pg_prepared_statements"))
                            .isEqualTo("0");
                    assertThat(
                                    ask(
                                            session,
                                            "SELECT string_agg(name, ' ') FROM pg_settings WHERE source = 'session'"
                                                    + " AND name !~ '^(application_name|TimeZone|DateStyle|client_encoding|transaction_.*)$'"))
                            .isNull();
                }
            }
        }
    }

    @Test
    void behindAPoolerEachTransactionHasItsOwnIdleLimit() throws Exception {
        try (PgBouncer pooler = pooler(1);
                Connection pooled = pooler.access(direct).connect("a test");
                Connection plain = direct.connect("a test")) {
            assertThat(PostgresDriver.isPooled(pooled)).isTrue();
            assertThat(PostgresDriver.isPooled(plain)).isFalse();
            pooled.setAutoCommit(false);
            for (int i = 0; i < 10; i++) {
                assertThat(ask(pooled, "SHOW idle_in_transaction_session_timeout"))
                        .isEqualTo("20s");
                pooled.commit();
            }
            pooled.setAutoCommit(true);
            assertThat(ask(pooled, "SHOW idle_in_transaction_session_timeout")).isEqualTo("0");
            assertThat(ask(pooled, "SELECT count(*) FROM pg_prepared_statements"))
                    .isEqualTo("0");
        }
    }

    @Test
    void aStatementThatIsGivenUpLeavesNoServerProcessWaiting() throws Exception {
        try (PgBouncer pooler = pooler(2);
                Connection locker = direct.connectPatiently("a test");
                Statement statement = locker.createStatement()) {
            String table = direct.schema() + ".event_journal";
            statement.execute("BEGIN; LOCK TABLE " + table);
            for (PostgresAccess access : List.of(direct, pooler.access(direct))) {
                Config given = ConfigFactory.parseString(SharedServer.settings(access)
                        + "akka.persistence.journal.postgresql.pool.properties.socketTimeout = 2");
                try (JournalPool pool = new JournalPool(ConfigLayers.forProfile(given, "coordinator"))) {
                    assertThatThrownBy(() -> pool.call(connection -> ask(connection, "SELECT count(*) FROM " + table)))
                            .isInstanceOf(SQLException.class);
                    assertThat(ask(
                                    locker,
                                    "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = '" + table
                                            + "'::regclass"))
                            .isEqualTo("0");
                }
            }
        }
    }
}
