package io.akkord.cluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.api.internal.QueryLabel;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ForwardingSession;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.history.RunHistory;
import io.akkord.core.history.Shape;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableStagesTest {

    @Test
    void theHistoryOfAQueryHasItsStagesAsItsPlanTellsThem(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("sales.csv"), "shop,amount\n" + "a,1\nb,2\n".repeat(100));
        String explained;
        try (AkkordNode node =
                AkkordNode.startLocal(ConfigFactory.parseMap(Map.of("akkord.directory", directory.toString()))
                        .withFallback(ConfigFactory.load()))) {
            Table totals = Tables.in(node.akkord())
                    .sql("select shop, sum(amount) from '" + file + "' group by shop order by shop");
            assertThat(totals.rows()).hasSize(2);
            explained = totals.explain();

            String secret = "select {'password': 'hunter2', 'url': 'postgresql://ada:hunter2@db/shop'}";
            for (int run = 0; run < 2; run++) {
                assertThat(Tables.in(node.akkord()).sql(secret).named("again").rows())
                        .hasSize(1);
            }
            Session session = node.akkord();
            while (session instanceof ForwardingSession outer) {
                session = outer.inner();
            }
            List<QueryLabel> labels = ((ClusterSession) session)
                    .admin().searchAll(GraphQuery.of(GraphQuery.Scope.QUERIES)).graphs().stream()
                            .map(graph -> graph.details().query().orElseThrow())
                            .toList();
            assertThat(labels)
                    .filteredOn(label -> label.step().equals("run"))
                    .extracting(QueryLabel::text)
                    .containsExactly(
                            "select {'password': ***, 'url': 'postgresql://***@db/shop'}",
                            "select shop, sum(amount) from '" + file + "' group by shop order by shop");
        }

        try (GraphJournal journal = GraphJournal.open(directory.resolve("journal"))) {
            List<Shape.Group> stages = JournalOptions.graphs(journal).stream()
                    .filter(graph -> !graph.equals("again"))
                    .flatMap(graph -> groups(journal, graph).stream())
                    .filter(group -> group.plan().isPresent())
                    .toList();
            assertThat(stages).extracting(Shape.Group::name).startsWith("stage 1");
            assertThat(stages)
                    .allSatisfy(stage -> assertThat(explained)
                            .contains(stage.plan()
                                    .orElseThrow()
                                    .substring(3)
                                    .lines()
                                    .toList()));
        }
    }

    private static List<Shape.Group> groups(GraphJournal journal, String graph) {
        RunHistory history = new RunHistory(new GraphId(graph), new TableStages());
        journal.forEach(
                JournalOptions.historyOf(graph),
                GraphEventSchema.INSTANCE,
                stored -> history.accept(stored.number(), stored.wallMillis(), stored.event()));
        return history.shape().groups();
    }
}
