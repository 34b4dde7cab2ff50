package io.akkord.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.Repeats;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecoveryTest {

    /** More than the 25 tasks that all gates hold together. */
    private static final int SLOTS = 32;

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    @BeforeAll
    static void start() {
        cluster = ProcessCluster.start(ProcessCluster.Plan.of(directory.resolve("cluster"), 2)
                .withSlots(SLOTS)
                .withFlags(JvmFlags.QUICK.with("-Xmx2g"))
                // No worker is to be given up only because all programs start at once on a busy machine.
                .withSetting("akkord.coordinator.lease=10s")
                .withSetting(Place.ALL_FILES));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @TestFactory
    @Order(1)
    Stream<DynamicNode> everyFeatureGivesTheRightResultAfterEachFault() {
        return Stream.of(Fault.values()).map(fault -> {
            Round round = new Round(cluster, fault, directory);
            Stream<DynamicTest> features = Stream.of(Feature.values())
                    .map(feature -> dynamicTest(feature + " survives " + fault, () -> round.awaitEnd(feature)));
            return dynamicContainer(
                    fault.name(),
                    Stream.of(
                                    Stream.of(dynamicTest(fault + " strikes while all programs run", round::strike)),
                                    features,
                                    Stream.of(dynamicTest("the programs end", round::close)))
                            .flatMap(tests -> tests));
        });
    }

    @Test
    @Order(2)
    void theJournalShowsThatNoTaskWithADurableResultRanAgain() {
        List<GraphStatus> graphs;
        try (Session session = cluster.connect()) {
            graphs = Results.await(session.graphs());
        }
        cluster.killAll();

        try (GraphJournal journal = GraphJournal.open(cluster.directory().resolve("journal"))) {
            long durable = 0;
            for (GraphStatus graph : graphs) {
                Repeats repeats = Repeats.read(journal, graph.id().value());
                assertThat(repeats.recordedRunAgain()).as("of %s", graph.id()).isZero();
                durable += repeats.durableAtKill();
            }
            assertThat(durable).as("durable results at the kills").isGreaterThan(100);
        }
    }
}
