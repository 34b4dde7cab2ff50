package io.akkord.storage.internal.store;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A store that cannot rename, and in which a name may be a file and a folder at once. */
public interface FlatStore extends Store {
    /** Returns the object with exactly this key, in one request. */
    Optional<Entry> file(Location location) throws IOException;

    /**
     * Lists, without a request for each subfolder, everything below a folder whose relative path begins with a prefix.
     *
     * @return the children of the folder and of each folder below it; nothing if there is no such key
     */
    Map<Location, List<Entry>> tree(Location folder, String prefix) throws IOException;

    /**
     * Replaces a small file if it still has the version that was seen. Only one of several competing calls succeeds.
     *
     * @return false if the file has changed, possibly through this very call if an answer was lost
     */
    boolean replace(Entry seen, byte[] bytes) throws IOException;

    /** Warns if the server ignores the conditions of writes, by trying to write an existing empty file again. */
    void probeConditions(Location emptyFile);

    /** Copies a file that never changes to a free name, within the server if possible, and returns when the copy is complete. */
    void copy(Entry file, Location to) throws IOException;

    /** Leaves what lies below its name. */
    void deleteFile(Location file) throws IOException;
}
