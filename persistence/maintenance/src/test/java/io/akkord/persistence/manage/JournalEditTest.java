package io.akkord.persistence.manage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.ledger.LedgerNode;
import io.akkord.persistence.leveldb.LevelDbJournalReader;
import io.akkord.persistence.leveldb.PreflightProcess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.SampleEvents;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalOpenElsewhereException;
import io.akkord.persistence.store.Series;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalEditTest {

    private static final String ID = "graph|one";

    @TempDir
    Path directory;

    private Path journal;

    @BeforeEach
    void write() throws Exception {
        journal = directory.resolve("journal");
        try (LedgerNode node = LedgerNode.start(journal)) {
            node.write(node.open(ID, 0, HighWaterMark.directoryBeside(journal)), SampleEvents.graph());
        }
    }

    /** Events that are asked for while the new journal is written; what is said then is kept. */
    private static final class Asking extends AbstractList<JournalEntry> {
        private final List<JournalEntry> events;
        private final Supplier<String> question;
        private String answer = "";

        Asking(List<JournalEntry> events, Supplier<String> question) {
            this.events = events;
            this.question = question;
        }

        @Override
        public JournalEntry get(int index) {
            if (answer.isEmpty()) {
                answer = question.get();
            }
            return events.get(index);
        }

        @Override
        public int size() {
            return events.size();
        }
    }

    private String preflight() {
        try {
            return PreflightProcess.run(journal);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void nobodyCanOpenAJournalFromBeforeItIsReadUntilItIsWrittenAnew() {
        List<JournalEntry> events = new ArrayList<>();
        try (LevelDbJournalReader reader = LevelDbJournalReader.open(journal)) {
            reader.forEach(ID, events::add);
        }
        ChainPosition end =
                HighWaterMark.read(HighWaterMark.directoryBeside(journal), ID).orElseThrow();
        Asking asking = new Asking(events, this::preflight);

        try (JournalEdit edit = JournalEdit.open(journal)) {
            assertThat(preflight()).contains("is open in process");
            edit.put(ID, Series.of(asking), end).apply();
            assertThat(preflight()).contains("is open in process");
        }

        assertThat(asking.answer)
                .contains("is open in process " + ProcessHandle.current().pid());
        assertThat(preflight()).startsWith("fine");
        try (GraphJournal graphs = GraphJournal.open(journal)) {
            assertThat(graphs.history(ID).damage()).isEmpty();
            assertThat(graphs.history(ID).events()).hasSameSizeAs(events);
        }
    }

    @Test
    void aJournalThatIsOpenIsNotWrittenAnew() throws Exception {
        try (LedgerNode node = LedgerNode.start(journal)) {
            LedgerNode.Live ledger = node.open(ID, 0, HighWaterMark.directoryBeside(journal));
            assertThatThrownBy(() -> JournalEdit.open(journal))
                    .isInstanceOf(JournalOpenElsewhereException.class)
                    .hasMessageContaining("this process");
            node.write(ledger, SampleEvents.graph());
        }
        try (GraphJournal graphs = GraphJournal.open(journal)) {
            assertThat(graphs.history(ID).damage()).isEmpty();
        }
    }
}
