package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.persistence.postgres.PostgresAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal in a database with a gap, as earlier releases left it behind a failover, gets a way on. */
class PostgresRepairTest {

    @TempDir
    Path directory;

    private final PostgresAccess journal = SharedServer.journal();

    @Test
    void aGapIsNamedAndRepaired() throws Exception {
        try (AkkordNode node = node()) {
            for (String id : List.of("one", "two", "three")) {
                assertThat(run(node, id)).isEqualTo(7);
            }
        }
        // The second start gives the catalogue its third event.
        try (AkkordNode node = node()) {
            assertThat(run(node, "one")).isEqualTo(7);
            node.akkord().coordination().queue("q", String.class).put("kept");
            node.akkord().coordination().queue("q", String.class).put("given up");
            assertThat(command("repair", "two", "--keep", "3").code()).isEqualTo(ExitCode.NO_RESOURCES);
        }
        delete("catalogue", 2);
        delete("coordination", 5);
        delete("graph|two", 4);
        CommandRun verify = command("verify");
        assertThat(verify.code()).isEqualTo(ExitCode.DAMAGED);
        assertThat(verify.out())
                .contains("akkord journal repair catalogue --keep 1", "akkord journal repair graph|two --keep 3");

        CommandRun look = command("repair", "two", "--keep", "3", "--dry-run");
        assertThat(look.err()).contains("would discard", "after event 3, with 1 completed tasks, which run again");
        assertThat(command("verify", "two").code()).isEqualTo(ExitCode.DAMAGED);
        assertThat(command("repair", "graph|two", "--keep", "3").err()).contains(journal.schema() + ".given_up_events");
        assertThat(command("repair", "coordination", "--keep", "4").code()).isZero();
        assertThat(command("repair", "catalogue", "--keep", "1").code()).isZero();

        assertThat(command("verify").code()).isZero();
        assertThat(command("list").out()).contains("one", "two", "three");
        try (AkkordNode node = node()) {
            assertThat(run(node, "two")).isEqualTo(7);
            assertThat(node.akkord().coordination().queue("q", String.class).size())
                    .isOne();
            assertThat(node.akkord()
                            .attach(new GraphId("three"))
                            .result()
                            .toCompletableFuture()
                            .get(60, TimeUnit.SECONDS))
                    .containsValue(7);
        }
        assertThat(command("verify").code()).isZero();
    }

    private static int run(AkkordNode node, String id) throws Exception {
        GraphHandle<Integer> graph = node.akkord().submit(Task.call(Math::abs, -7), GraphOptions.DEFAULT.withId(id));
        return graph.result().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private void delete(String id, long number) throws SQLException {
        try (Connection connection = journal.connect("a test");
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("DELETE FROM " + journal.schema()
                            + ".event_journal WHERE persistence_id = '" + id + "' AND sequence_number = " + number))
                    .isEqualTo(1);
        }
    }

    private CommandRun command(String... words) throws Exception {
        Path conf = Files.writeString(directory.resolve("akkord.conf"), SharedServer.settings(journal));
        List<String> all = new ArrayList<>(List.of("journal"));
        all.addAll(List.of(words));
        all.addAll(List.of("--conf", conf.toString()));
        return CommandRun.of(all.toArray(String[]::new));
    }

    private AkkordNode node() {
        return SharedServer.node(journal, directory);
    }
}
