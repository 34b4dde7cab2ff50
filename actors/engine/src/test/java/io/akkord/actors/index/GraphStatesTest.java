package io.akkord.actors.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.Ops;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestSettings;
import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import io.akkord.core.admin.GraphSummary;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.manage.JournalRepair;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.verify.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The journal keeps the state of each graph with its events, and the catalogue and listings rely on that. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GraphStatesTest {

    private IndexedNode node;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = new IndexedNode(TestSettings.in(directory).get());
    }

    @AfterAll
    void stop() {
        node.close();
    }

    static String failsOnce(String signal) {
        Ops.failUntil("follows", 2);
        return signal;
    }

    @Test
    void theStateFollowsSubmissionFailureRetryAndDeletionWithoutACommitOfTheCatalogue() {
        ClusterSession session = node.session();
        session.compute(Task.call(Ops::constant));
        long catalogue = session.admin().journal().highestSequenceNumber("catalogue");
        Task<String> first = Task.awaiting("go", String.class).map(GraphStatesTest::failsOnce);
        Graph graph = new Graph(Map.of("first", first, "second", Task.awaiting("again", String.class)));

        GraphHandle<?> handle =
                session.submit(graph, GraphOptions.DEFAULT.withId("follows").withFailFast());
        assertThat(node.state("follows")).isEqualTo("OPEN");
        session.signal("follows", "go", "now");
        node.awaitAssert(() -> assertThat(node.state("follows")).isEqualTo("FAILED"));
        Patience.get(handle.retry("ada"));
        assertThat(node.state("follows")).isEqualTo("OPEN");
        Patience.get(handle.cancel("enough"));
        assertThat(node.state("follows")).isEqualTo("CANCELLED");
        session.delete(new GraphId("follows"));
        node.awaitAssert(() -> assertThat(node.state("follows")).isEmpty());

        assertThat(session.admin().ids(true)).doesNotContain(new GraphId("follows"));
        assertThat(session.admin().journal().highestSequenceNumber("catalogue")).isEqualTo(catalogue);
    }

    @Test
    void listingsAndSearchesStartNoSupervisorAlsoIfACrashHasLostTheEntries() {
        node.session().compute("listed/done", Task.call(Ops::constant));
        Patience.get(node.session()
                .submit("listed/withdrawn", Task.awaiting("never", String.class))
                .cancel("no"));
        List<GraphSummary> before = describe();
        node.restart();

        assertThat(describe())
                .hasSize(2)
                .usingRecursiveComparison()
                .ignoringFields("coordinator", "status.workers")
                .isEqualTo(before);
        assertThat(Patience.get(node.session().graphs()))
                .extracting(GraphStatus::id)
                .contains(new GraphId("listed/done"));
        assertThat(node.supervisorsStarted()).isZero();
        assertThat(Patience.get(node.index().resting(List.of(new GraphId("listed/done")))))
                .as("the entry, which spares the next listing the history")
                .hasSize(1);
    }

    private List<GraphSummary> describe() {
        return node.session()
                .admin()
                .describe(Patience.get(node.session().graphs(GraphFilter.ALL.withPrefix("listed/"))));
    }

    @Test
    void aRepairDerivesAWrongIndexFromTheHistoriesAgain() {
        node.session().compute("old/done", Task.call(Ops::constant));
        node.session().submit("old/open", Task.awaiting("go", String.class));

        node.restart(node.settings, () -> {
            NodeSettings.Storage storage = node.settings.storage();
            falsify(storage.journal());
            assertThat(node.objections()).hasSize(3).allMatch(Finding.State.class::isInstance);
            new JournalRepair(storage.journal(), storage.snapshots())
                    .keep("catalogue", CatalogueEventSchema.INSTANCE, 0);
        });

        assertThat(node.session().admin().ids(false)).containsExactly(new GraphId("old/open"));
        assertThat(node.session().admin().ids(true))
                .contains(new GraphId("old/done"))
                .doesNotContain(new GraphId("gone"));
        Patience.get(node.session().attach("old/open").cancel("enough"));
        node.restart(node.settings, () -> assertThat(node.objections()).isEmpty());
    }

    @Test
    void aGraphThatTheJournalHasLostIsListedAsDamaged() {
        Path marks = HighWaterMark.directoryBeside(node.settings.storage().journal());
        node.restart(node.settings, () -> {
            try (HighWaterMark mark = HighWaterMark.open(marks, GraphHistories.idOf("lost"))) {
                mark.reset(new ChainPosition(4, 1));
            }
        });

        assertThat(Patience.get(node.session().graphs(GraphFilter.ALL.withPrefix("lost"))))
                .extracting(GraphStatus::state)
                .containsExactly(GraphStatus.State.DAMAGED);

        node.restart(
                node.settings,
                () -> assertThatNoException()
                        .isThrownBy(() -> HighWaterMark.delete(marks, GraphHistories.idOf("lost"))));
    }

    private static void falsify(Path journal) {
        try (DB db = JniDBFactory.factory.open(journal.toFile(), new Options())) {
            byte[] open = ByteBuffer.allocate(12)
                    .putLong(0)
                    .put("OPEN".getBytes(StandardCharsets.US_ASCII))
                    .array();
            db.delete(stateKey("old/open"));
            db.put(stateKey("old/done"), open);
            db.put(stateKey("gone"), open);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As docs/reference/journal-format.md describes it. */
    private static byte[] stateKey(String graph) {
        byte[] key = new GraphId(graph).key().getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(20 + key.length)
                .putInt(5)
                .position(20)
                .put(key)
                .array();
    }
}
