package io.akkord.execution.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreMarkerTest {

    private static final UUID NODE = new UUID(1, 2);

    @TempDir
    Path directory;

    @Test
    void aMarkerIsFoundOnlyInItsStoreAndNotInACopyFromAnEarlierStart() throws IOException {
        StoreLocation store = StoreLocation.of(directory.resolve("store"));
        StoreLocation copy = StoreLocation.of(directory.resolve("copy"));
        StoreMarker.place(copy, NODE);

        StoreMarker marker = StoreMarker.place(store, NODE);

        assertThat(marker.isIn(store)).isTrue();
        assertThat(marker.isIn(copy)).isFalse();
        assertThat(marker.isIn(StoreLocation.of(directory.resolve("none")))).isFalse();
    }

    @Test
    void aMarkerIsPutBackIntoAnEmptiedStoreButNotIntoAMountPoint() throws IOException {
        StoreLocation store = StoreLocation.of(directory.resolve("store"));
        StoreMarker marker = StoreMarker.place(store, NODE);
        DurableFiles.deleteTree(directory.resolve("store"));

        assertThatThrownBy(() -> marker.keepIn(store)).isInstanceOf(StoreAwayException.class);
        StoreMarker.establish(store);
        marker.keepIn(store);

        assertThat(marker.isIn(store)).isTrue();
    }

    @Test
    void startsOfACoordinatorLeaveOneFileAndNoGraph() throws IOException {
        StoreLocation store = StoreLocation.of(directory);
        StoreMarker.place(store, NODE);
        StoreMarker.place(store, NODE);

        assertThat(directory.resolve(".markers").toFile().list()).hasSize(1);
        assertThat(new CheckpointStore(store).graphs(any -> true)).isEmpty();
    }
}
