package io.akkord.persistence.manage;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.ledger.LedgerNode;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.History;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.schema.SampleEvents;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogueHistoryTest {

    @TempDir
    Path directory;

    private Path journal;

    @BeforeEach
    void write() throws Exception {
        journal = directory.resolve("journal");
        try (LedgerNode node = LedgerNode.start(journal)) {
            node.write(node.open("graph|one", 0, HighWaterMark.directoryBeside(journal)), SampleEvents.graph());
        }
    }

    private void enter(String graph) {
        try (JournalEdit edit = JournalEdit.open(journal)) {
            CatalogueHistory catalogue = CatalogueHistory.read(edit.histories());
            edit.put(CatalogueHistory.ID, catalogue.with(new GraphId(graph), Optional.empty(), 1), catalogue.end())
                    .apply();
        }
    }

    private History<CatalogueEvent> read() {
        try (GraphJournal histories = GraphJournal.open(journal)) {
            return histories.history(CatalogueHistory.ID, CatalogueEventSchema.INSTANCE);
        }
    }

    @Test
    void whatIsWrittenAnewGoesOnBehindTheLastEvent() {
        for (int number = 1; number <= 3; number++) {
            enter("graph-" + number);

            assertThat(read().damage()).isEmpty();
            assertThat(read().events()).singleElement().returns((long) number, event -> event.number());
        }
        assertThat(read().events().get(0).event())
                .isInstanceOfSatisfying(
                        CatalogueEvent.CatalogueRestated.class,
                        restated -> assertThat(restated.open()).containsExactly("graph-1", "graph-2", "graph-3"));
    }

    @Test
    void aGraphOfWhichNothingIsKeptIsNeitherOpenNorClosed() {
        enter("one");
        enter("other");

        JournalRepair repair = new JournalRepair(journal, directory.resolve("snapshots"));
        repair.keep("graph|one", GraphEventSchema.INSTANCE, 0);
        repair.keep("graph|one", GraphEventSchema.INSTANCE, 0);

        assertThat(read().damage()).isEmpty();
        assertThat(read().events().get(0).event())
                .isInstanceOfSatisfying(
                        CatalogueEvent.CatalogueRestated.class,
                        restated -> assertThat(restated.open()).containsExactly("other"));
    }
}
