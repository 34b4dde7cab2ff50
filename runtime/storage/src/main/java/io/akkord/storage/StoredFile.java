package io.akkord.storage;

import io.akkord.storage.store.Entry;
import io.akkord.storage.store.Location;
import java.io.IOException;
import java.nio.file.FileSystemException;

/**
 * A file as it was when it was listed. It travels between tasks, and all that read it get the same bytes or an error.
 *
 * @param url absolute; of a local file its plain path
 * @param size in bytes
 * @param version changes with the content; means nothing else
 */
public record StoredFile(String url, long size, String version) {
    static StoredFile of(Entry file) throws IOException {
        if (file.size() < 0) {
            throw new FileSystemException(
                    file.location().toString(),
                    null,
                    "is a pipe, a device or a link to nothing; only files can be read");
        }
        String path = file.location().path() + "/";
        if (path.contains("/./") || path.contains("/../")) {
            throw new FileSystemException(
                    file.location().toString(), null, "has a key that no URL can name; rename it");
        }
        return new StoredFile(file.location().url(), file.size(), file.version());
    }

    /** The last name of its path. */
    public String name() {
        return Location.of(url).name();
    }

    Entry entry() {
        return Entry.file(Location.of(url), size, version);
    }
}
