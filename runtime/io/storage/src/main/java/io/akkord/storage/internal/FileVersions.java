package io.akkord.storage.internal;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Optional;

/** Replaces a single file only if it has kept its version, which is a text so that a workflow can record it. */
public final class FileVersions {
    /** With this version, a write replaces whatever it finds. */
    public static final String ANY = "?";

    private static final String ABSENT = "";

    private FileVersions() {}

    public static String of(Storage storage, String url) throws IOException {
        Location file = StorageAccess.INSTANCE.locate(storage, url);
        try {
            return file.isWeb()
                    ? ANY
                    : StorageAccess.INSTANCE
                            .store(storage, file)
                            .stat(file)
                            .filter(found -> !found.isFolder())
                            .map(found -> found.size() + " " + found.version())
                            .orElse(ABSENT);
        } catch (AccessDeniedException e) {
            // Who may write need not be allowed to read.
            return ANY;
        }
    }

    /** Returns false if another writer has changed the file. */
    public static boolean replace(Storage storage, String url, String version, Storage.Content content)
            throws IOException {
        Location file = StorageAccess.INSTANCE.locate(storage, url);
        if (version.equals(ANY)) {
            return StorageAccess.INSTANCE.store(storage, file).write(file, content::writeTo, true);
        }
        String[] halves = version.split(" ", 2);
        Optional<Entry> seen = version.equals(ABSENT)
                ? Optional.empty()
                : Optional.of(Entry.file(file, Long.parseLong(halves[0]), halves[1]));
        return StorageAccess.INSTANCE.store(storage, file).writeIfUnchanged(file, seen, content::writeTo);
    }
}
