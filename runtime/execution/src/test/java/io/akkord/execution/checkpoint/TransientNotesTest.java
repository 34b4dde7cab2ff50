package io.akkord.execution.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransientNotesTest {

    private static final GraphId OURS = new GraphId("~ours");
    private static final GraphId THEIRS = new GraphId("~theirs");

    @TempDir
    Path directory;

    @Test
    void onlyTheResultsOfNotedGraphsAreDeletedByTheNextLife() {
        CheckpointStore store = new CheckpointStore(StoreLocation.of(directory.resolve("results")));
        store.store(OURS, 0, new byte[10]);
        store.store(THEIRS, 0, new byte[10]);
        TransientNotes notes = new TransientNotes(directory.resolve("marks"));
        notes.deleteResults(store);
        assertThat(store.graphs(any -> true)).containsExactly(OURS, THEIRS);

        notes.add(OURS);
        notes.add(OURS);
        new TransientNotes(directory.resolve("marks")).deleteResults(store);

        assertThat(store.graphs(any -> true)).containsExactly(THEIRS);
        store.store(OURS, 0, new byte[10]);
        notes.deleteResults(store);
        assertThat(store.exists(OURS, 0)).as("a note counts once").isTrue();
    }
}
