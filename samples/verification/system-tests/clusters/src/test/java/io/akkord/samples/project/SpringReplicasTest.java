package io.akkord.samples.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.postgres.PgBouncer;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.persistence.outbox.OutboxTable;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.samples.drill.Deadline;
import io.akkord.samples.orders.ReplicasDrill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs Spring Boot applications whose only state is one PostgreSQL database. */
@Tag("release")
@Tag("replicas")
@Timeout(3600)
final class SpringReplicasTest {

    private static final int ORDERS = Integer.getInteger("orders", 200);

    @TempDir
    private Path directory;

    @Test
    void replicasBehindPgBouncerRunOneWorkflowForEachCommittedOrderAndNoneForTheOthers() throws Exception {
        UserProject project = UserProject.resolve(Path.of("../../../examples/spring-replicas"), directory)
                .withJavaOptions("-Xmx512m");
        try (PostgresServer server = PostgresServer.startWithoutSync();
                PgBouncer pooler = PgBouncer.start(server, 20);
                ReplicasDrill drill = new ReplicasDrill(
                        directory,
                        project.compile("example.OrderService", settings(pooler.access())),
                        new Deadline("run", 3000, directory),
                        System.out::println);
                Connection connection = server.access().connect("test")) {
            ReplicasDrill.Findings found = drill.run(ORDERS, Integer.getInteger("replicas", 3), true);
            IndexTables tables = new IndexTables(server.access().schema());
            List<String> committed = tables.query(connection, "SELECT id FROM orders", row -> row.getString(1));
            System.out.println(ORDERS + " orders, " + committed.size() + " committed, "
                    + found.workflows().size() + " workflows");

            assertThat(committed.size()).isBetween(ORDERS * 2 / 3 - 2, ORDERS * 2 / 3 + 2);
            assertThat(found.workflows()).containsExactlyInAnyOrderElementsOf(committed);
            assertThat(found).matches(ReplicasDrill.Findings::isClean);
            assertThat(new OutboxTable(tables).countRefused(connection)).isZero();
        }
    }

    @Test
    void theOutboxFollowsJpaAndJdbcTransactionsAndAnOrdinarySignalIsRefused() throws Exception {
        try (PostgresServer server = PostgresServer.startWithoutSync()) {
            for (String mode : List.of("local", "inline")) {
                UserProject.Run run = UserProject.resolve("transactions", directory)
                        .withJavaOptions(
                                "-Dakkord.mode=" + mode,
                                "-Dakkord.journal.backend=postgresql",
                                "-Dconfig.file=" + server.writeSettings(directory.resolve(mode + ".conf")))
                        .run(settings(server.access()));

                assertThat(run.out() + run.err())
                        .contains(
                                "jpa: [committed, unknown, started, child]",
                                "jdbc: [committed, unknown, started, child]")
                        .contains(
                                "jpa refused: Session.signal was called inside a transaction",
                                "jdbc refused: Session.signal");
            }
        }
    }

    private String settings(PostgresAccess database) throws IOException {
        return "--spring.config.additional-location="
                + Files.write(
                        directory.resolve("database.properties"),
                        List.of(
                                "spring.datasource.url=" + database.url(),
                                "spring.datasource.username=" + database.user(),
                                "spring.datasource.password=" + database.password()));
    }
}
