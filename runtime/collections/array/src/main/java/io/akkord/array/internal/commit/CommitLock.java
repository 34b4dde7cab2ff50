package io.akkord.array.internal.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.Surroundings;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.FileVersions;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Retries;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Lets one write at a time move files in the directory of an array. Each move changes the names in the directory, so a holder
 * counts as dead when these have stayed the same for a while.
 *
 * @param owner is the same for all attempts of a commit
 */
record CommitLock(ArrayFolder folder, String owner) {
    static final String NAME = ".commit";

    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int QUIET_LOOKS = 120;

    /** Returns whether a commit was interrupted here, be it an earlier attempt or that of another write. */
    boolean acquire() throws IOException {
        Storage storage = folder.storage();
        List<String> before = List.of();
        for (int quiet = 0; quiet < 2 * QUIET_LOOKS; ) {
            String version = FileVersions.of(storage, url());
            Optional<String> holder = holder();
            if (holder.equals(Optional.of(owner))
                    || ((holder.isEmpty() || quiet >= QUIET_LOOKS)
                            && FileVersions.replace(
                                    storage, url(), version, Storage.Content.of(owner.getBytes(UTF_8))))) {
                return holder.isPresent();
            }
            List<String> names = storage.names(folder.location().url());
            quiet = names.equals(before) ? quiet + 1 : 0;
            before = names;
            pause();
        }
        throw new FileSystemException(
                url(), null, "cannot be written; check that the store supports conditional writes");
    }

    void requireHeld() throws IOException {
        if (!holder().equals(Optional.of(owner))) {
            throw new FileSystemException(null, null, "another write has overtaken this one; save the array again");
        }
    }

    void release() throws IOException {
        if (holder().equals(Optional.of(owner))) {
            folder.storage().delete(url());
        }
    }

    private Optional<String> holder() throws IOException {
        Optional<StoredFile> file = folder.storage().find(url());
        try {
            return file.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new String(folder.storage().read(file.get(), 0, owner.length()), UTF_8));
        } catch (Entry.Changed | NoSuchFileException released) {
            return holder();
        }
    }

    private void pause() throws IOException {
        try {
            Surroundings.sleep(PAUSE);
        } catch (InterruptedException e) {
            throw Retries.interrupted(folder.location());
        }
    }

    private String url() {
        return folder.urlOf(NAME);
    }
}
