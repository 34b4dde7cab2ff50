package io.akkord.storage;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.file.FileSystemException;

/**
 * Identifies a file in the version that it had when it was listed. You can pass this value between tasks, and every
 * reader gets either the same bytes or an exception.
 *
 * @param url the absolute URL, or the plain absolute path of a local file
 * @param size the size in bytes
 * @param version an opaque token that changes when the contents change
 */
public record StoredFile(String url, long size, String version) {
    static StoredFile of(Entry file) throws IOException {
        if (file.size() < 0) {
            throw new FileSystemException(
                    file.location().toString(), null, "is a pipe, a device or a broken link; only files can be read");
        }
        String path = file.location().path() + "/";
        if (path.contains("/./") || path.contains("/../")) {
            throw new FileSystemException(
                    file.location().toString(), null, "has a key that no URL can name; rename it");
        }
        return new StoredFile(file.location().url(), file.size(), file.version());
    }

    /** Returns the file name without its directory. */
    public String name() {
        return Location.of(url).name();
    }

    Entry entry() {
        return Entry.file(Location.of(url), size, version).actual();
    }
}
