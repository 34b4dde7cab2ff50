package io.akkord.execution.checkpoint;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.StorageAccess;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of a checkpoint store that is reached by URL, in whatever kind of store. Every call waits for the network. Only what
 * the store says is missing is a {@link NoSuchFileException}; any other failure is a {@link StoreAwayException}.
 *
 * @param waits whether a call is repeated instead, until it succeeds or its thread is interrupted
 */
public record Bucket(StoreLocation place, boolean waits) {

    private static final Logger LOG = LoggerFactory.getLogger(Bucket.class);
    private static final long FIRST_PAUSE_MILLIS = 250;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    /** What is done with a file or a folder; it may be done again. */
    interface Call<T> {
        T at(Storage storage, String url) throws IOException;
    }

    /** The names of what lies in a folder, sorted. */
    public List<String> names(String folder) throws IOException {
        return call(folder, Storage::names);
    }

    public void upload(Path from, String file) throws IOException {
        write(file, Storage.Content.of(from));
    }

    void write(String file, Storage.Content content) throws IOException {
        call(file, (storage, url) -> {
            storage.write(url, content);
            return url;
        });
    }

    public void download(String file, Path to) throws IOException {
        call(file, (storage, url) -> {
            try (InputStream in = storage.open(storage.stat(url))) {
                return Files.copy(in, to, StandardCopyOption.REPLACE_EXISTING);
            }
        });
    }

    /**
     * Tries all that nodes need, with a file that is gone afterwards.
     *
     * @throws IOException with what does not work
     * @throws IllegalArgumentException if the URL is malformed
     */
    public void probe() throws IOException {
        Storage storage = Storage.unguarded();
        String folder = place.resolve(".probe");
        String name = UUID.randomUUID().toString();
        String url = Storage.resolve(folder, name);
        Location location = StorageAccess.INSTANCE.locate(storage, url);
        // The attempts of a task compete for its checkpoint, so there is never only one writer.
        if (StorageAccess.INSTANCE.store(storage, location) instanceof FlatStore flat
                && !flat.createsAtomically(location)) {
            throw new IOException("the server does not support conditional writes (If-None-Match)");
        }
        byte[] first = {1};
        storage.createIfAbsent(url, Storage.Content.of(first));
        StoredFile file = storage.stat(url);
        boolean isKept = Arrays.equals(storage.read(file, 0, 1), first)
                && storage.names(folder).contains(name);
        storage.delete(url);
        if (!isKept) {
            throw new IOException("the server does not list new files immediately");
        }
    }

    <T> T call(String relative, Call<T> call) throws NoSuchFileException {
        for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            try {
                return call.at(Storage.unguarded(), place.resolve(relative));
            } catch (NoSuchFileException e) {
                throw e;
            } catch (IOException | UncheckedIOException e) {
                if (!waits) {
                    throw away(e);
                }
                LOG.warn("waiting for the checkpoint store {}: {}", place, e.getMessage());
                sleep(pause, e);
            }
        }
    }

    private void sleep(long millis, Exception failure) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw away(failure);
        }
    }

    private StoreAwayException away(Exception cause) {
        return new StoreAwayException(
                place, cause.getMessage() + "; nothing is lost, try again when it answers", cause);
    }
}
