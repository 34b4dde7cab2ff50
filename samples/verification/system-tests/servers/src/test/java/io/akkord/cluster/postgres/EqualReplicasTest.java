package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.temporary.TemporarySessions;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class EqualReplicasTest {

    @TempDir
    Path directory;

    private final PostgresAccess journal = SharedServer.withoutTables();

    @Test
    @Timeout(240)
    void theOlderOfTwoReplicasHandsOverWhenItLosesTheDatabaseAndReturnsWithIt() throws Exception {
        sql("CREATE ROLE older_replica LOGIN SUPERUSER PASSWORD 'older'");
        PostgresAccess own = new PostgresAccess(journal.url(), "older_replica", "older", journal.schema());
        try (AkkordNode older = replica(own);
                ClusterClient client =
                        ClusterClient.connect(settings(journal, "akkord.discovery.method = database"), List.of());
                AkkordNode younger = replica(journal)) {
            GraphHandle<Integer> order = older.akkord().submit("order", Task.awaiting("go", Integer.class));

            sql("ALTER ROLE older_replica NOLOGIN");
            sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'older_replica'");
            younger.akkord().signal(order.id(), "go", 7);
            assertThat(younger.akkord().attach(order.id()).await()).isEqualTo(Map.of("result", 7));
            assertThat(client.session().compute(Task.call(String::length, "four")))
                    .isEqualTo(4);

            sql("ALTER ROLE older_replica LOGIN");
            assertThat(order.await()).isEqualTo(7);
        }
    }

    @Test
    @Timeout(120)
    void aToolWithTheSettingsOfReplicasComputesByItself() {
        try (Session tool = TemporarySessions.onNode(settings(journal, "akkord.discovery.method = database"), false)) {
            assertThat(tool.compute(Task.call(String::length, "four"))).isEqualTo(4);
        }

        assertThatThrownBy(() -> new PostgresSchema(journal).check("a test")).hasMessageContaining("has no journal");
    }

    private AkkordNode replica(PostgresAccess access) {
        return AkkordNode.startLocal(
                settings(access, "akkord.local.resume = on, akka.cluster.split-brain-resolver.stable-after = 1s"));
    }

    private Config settings(PostgresAccess access, String more) {
        return ConfigFactory.parseString(SharedServer.settings(access) + more)
                .withFallback(ConfigFactory.parseMap(Map.of(
                        "akkord.directory", directory.resolve(access.user()).toString())));
    }

    private void sql(String text) throws SQLException {
        try (Connection connection = journal.connect("a test");
                Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }
}
