package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.persistence.postgres.JournalPool;
import io.akkord.persistence.postgres.PostgresAccess;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What becomes of connections whose other end is gone. */
@Timeout(60)
class PostgresConnectionsTest {

    private static final int CONNECTIONS = 8;

    /** The pool takes a connection to be alive for half a second after it was used. */
    private static final int TRUSTED_MILLIS = 500;

    private final PostgresAccess journal = SharedServer.journal();

    private JournalPool pool(String url) {
        String settings =
                SharedServer.settings(new PostgresAccess(url, journal.user(), journal.password(), journal.schema()))
                        + "akkord.journal.postgresql { connections = " + CONNECTIONS + ", connection-timeout = 2 s }";
        Config config = ConfigLayers.forProfile(ConfigFactory.parseString(settings), "coordinator")
                .resolve();
        return new JournalPool(config);
    }

    static String ask(Connection connection, String question) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            row.next();
            return row.getString(1);
        }
    }

    /** One after the other they would take eight seconds to be found out, and two is all there is. */
    @Test
    void deadConnectionsDoNotUseUpTheTimeThatThereIs() throws Exception {
        int port = Integer.parseInt(journal.url().replaceAll(".*:(\\d+)/.*", "$1"));
        try (SilentRelay relay = new SilentRelay(port);
                JournalPool pool = pool(journal.url().replace(":" + port, ":" + relay.port()))) {
            List<Connection> all = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                all.add(pool.connection());
            }
            for (Connection each : all) {
                each.close();
            }
            relay.silence();
            new CompletableFuture<Void>()
                    .completeOnTimeout(null, 2 * TRUSTED_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            try (Connection connection = pool.connection()) {
                assertThat(ask(connection, "SELECT 7")).isEqualTo("7");
            }
        }
    }

    @Test
    void theSettingsOfThePoolApply() throws Exception {
        String ofPool = """
                akka.persistence.journal.postgresql.pool {
                  properties { ApplicationName = orders, socketTimeout = 45 }
                  connectionInitSql = "SET lock_timeout = '7s'"
                }
                """;
        Config given = ConfigFactory.parseString(SharedServer.settings(journal) + ofPool);
        try (JournalPool pool = new JournalPool(ConfigLayers.forProfile(given, "coordinator"));
                Connection connection = pool.connection()) {
            assertThat(ask(connection, "SHOW application_name")).isEqualTo("orders");
            assertThat(connection.getNetworkTimeout()).isEqualTo(45_000);
            assertThat(ask(connection, "SHOW lock_timeout")).isEqualTo("7s");
            assertThat(ask(connection, "SHOW enable_seqscan")).isEqualTo("off");
        }
    }

    /** The successor of a process that stands still in the middle of a change waits for its rows. */
    @Test
    void theServerGivesUpWhoeverStandsStillInATransaction() throws Exception {
        try (JournalPool pool = pool(journal.url());
                Connection pooled = pool.connection();
                Connection single = journal.connect("a test")) {
            for (Connection connection : List.of(pooled, single)) {
                assertThat(ask(connection, "SHOW idle_in_transaction_session_timeout"))
                        .isEqualTo("20s");
                assertThat(ask(connection, "SHOW tcp_keepalives_idle")).isEqualTo("5");
                assertThat(ask(connection, "SHOW tcp_keepalives_interval")).isEqualTo("2");
                assertThat(ask(connection, "SHOW tcp_keepalives_count")).isEqualTo("3");
            }
        }
    }
}
