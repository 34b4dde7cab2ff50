package io.akkord.storage;

import io.akkord.api.Internal;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Optional;

/** Replaces a single file only if it has kept its version, which is a text so that a workflow can record it. */
@Internal
public final class FileVersions {
    /** With this version, a write replaces whatever it finds. */
    public static final String ANY = "?";

    private static final String ABSENT = "";

    private FileVersions() {}

    public static String of(Storage storage, String url) throws IOException {
        Location file = storage.locate(url);
        try {
            return file.isWeb()
                    ? ANY
                    : storage.store(file)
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
        Location file = storage.locate(url);
        if (version.equals(ANY)) {
            return storage.store(file).write(file, content::writeTo, true);
        }
        String[] halves = version.split(" ", 2);
        Optional<Entry> seen = version.equals(ABSENT)
                ? Optional.empty()
                : Optional.of(Entry.file(file, Long.parseLong(halves[0]), halves[1]));
        return storage.store(file).writeIfUnchanged(file, seen, content::writeTo);
    }
}
