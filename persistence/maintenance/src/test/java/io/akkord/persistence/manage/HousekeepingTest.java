package io.akkord.persistence.manage;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.ledger.LedgerNode;
import io.akkord.persistence.schema.SampleEvents;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several journals keep their results in one directory. */
class HousekeepingTest {

    private static final GraphId HALF_DELETED = new GraphId("half-deleted");
    private static final GraphId DELETED = new GraphId("deleted");
    private static final GraphId ANOTHERS = new GraphId("anothers");

    @TempDir
    Path directory;

    private Path journal;
    private CheckpointStore results;

    @BeforeEach
    void storeResults() {
        journal = directory.resolve("journal");
        results = new CheckpointStore(StoreLocation.of(directory.resolve("results")));
        List.of(HALF_DELETED, DELETED, ANOTHERS).forEach(graph -> results.store(graph, 0, new byte[10]));
    }

    private void write(GraphId graph, List<GraphEvent> events) throws Exception {
        try (LedgerNode node = LedgerNode.start(journal)) {
            node.write(node.open("graph|" + graph, 0, HighWaterMark.directoryBeside(journal)), events);
        }
    }

    @Test
    void onlyADeletionThatWasBrokenOffHasResultsLeftUnderAFreeName() throws Exception {
        write(HALF_DELETED, List.of(SampleEvents.graph().get(0), new GraphEvent.GraphPruned(2, 1, 0)));
        write(DELETED, List.of(new GraphEvent.GraphPruned(1, 1, 0)));

        Housekeeping.Plan plan = new Housekeeping(
                        journal, directory.resolve("snapshots"), StoreLocation.of(directory.resolve("results")))
                .carryOut(RetentionPolicy.EVERYTHING, 0);

        assertThat(plan.freeIds()).containsExactlyInAnyOrder(HALF_DELETED.value(), DELETED.value());
        assertThat(plan.checkpointFolders()).containsExactly(HALF_DELETED);
        assertThat(plan.unknownFolders()).hasSize(2);
        assertThat(results.graphs(any -> true)).containsExactly(ANOTHERS, DELETED);
    }

    @Test
    void resultsThatAChangeWasToDeleteGoWhenItIsCompletedLater() throws Exception {
        write(DELETED, SampleEvents.graph());
        StoredResults.writeAll(
                List.of(new StoredResults(StoreLocation.of(directory.resolve("results")), DELETED)), journal);
        new HighWaterMarkChanges(Set.of(), Map.of()).writeTo(journal);

        JournalEdit.finish(journal);

        assertThat(results.graphs(any -> true)).containsExactly(ANOTHERS, HALF_DELETED);
        assertThat(journal.toFile().list()).noneMatch(name -> name.startsWith("akkord-"));
    }
}
