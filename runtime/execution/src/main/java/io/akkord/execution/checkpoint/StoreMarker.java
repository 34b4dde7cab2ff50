package io.akkord.execution.checkpoint;

import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;

/**
 * A small file by which others find out whether their checkpoint store is that of a coordinator. It is written anew at each of
 * its starts, so that a copy of the store does not pass for the store.
 *
 * @param node names the file: the same at each start of a coordinator
 * @param start what the file holds
 */
public record StoreMarker(UUID node, UUID start) {

    private static final String FOLDER = ".markers";

    /** Puts a new marker in the place of the coordinator's last one. */
    public static StoreMarker place(StoreLocation store, UUID node) throws IOException {
        StoreMarker marker = new StoreMarker(node, UUID.randomUUID());
        marker.writeTo(store);
        return marker;
    }

    /** Creates the folder of the markers, which tells a directory store from an empty mount point. A coordinator does so at its start. */
    public static void establish(StoreLocation store) throws IOException {
        Optional<Path> directory = store.directory();
        if (directory.isPresent()) {
            DurableFiles.makeFolder(directory.get().resolve(FOLDER));
        }
    }

    /** @throws StoreAwayException if the store is a directory without the folder of the markers */
    public static void requireMounted(StoreLocation store) {
        if (store.directory()
                .filter(directory -> !Files.isDirectory(directory.resolve(FOLDER)))
                .isPresent()) {
            throw new StoreAwayException(
                    store,
                    "its folder " + FOLDER
                            + " is not visible; mount the store, or create that folder if the store was replaced by an empty one",
                    null);
        }
    }

    /** Puts it back if somebody has deleted it, but never into an empty mount point. */
    public void keepIn(StoreLocation store) throws IOException {
        requireMounted(store);
        if (!isIn(store)) {
            writeTo(store);
        }
    }

    private void writeTo(StoreLocation store) throws IOException {
        Optional<Path> directory = store.directory();
        if (directory.isPresent()) {
            establish(store);
            DurableFiles.write(directory.get().resolve(file()), file -> file.write(ByteBuffer.wrap(bytes())));
        } else {
            new Bucket(store, false).write(file(), Storage.Content.of(bytes()));
        }
    }

    /** @throws IOException if the store does not tell; {@link StoreAwayException} likewise */
    public boolean isIn(StoreLocation store) throws IOException {
        try {
            return Arrays.equals(ResultFiles.of(store).read(file(), ResultReader::bytes), bytes());
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private String file() {
        return FOLDER + "/" + node;
    }

    private byte[] bytes() {
        return (start + "\n").getBytes(StandardCharsets.US_ASCII);
    }
}
