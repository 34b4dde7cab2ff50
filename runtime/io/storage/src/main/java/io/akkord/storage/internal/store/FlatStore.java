package io.akkord.storage.internal.store;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A store that cannot rename, and in which a name may be a file and a folder at once. */
public interface FlatStore extends Store {
    /** How the name of the file begins with which the conditions of a server are tried. */
    String PROBE = ".akkord-probe-";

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

    /** Fails if the server does not check the conditions of writes, unless the user has declared that there is one writer. */
    void requireConditions(Location file) throws IOException;

    /** Returns whether the server itself lets only one of several writers create a file. */
    boolean createsAtomically(Location file) throws IOException;

    /** Copies a file that never changes to a free name, within the server if possible, and returns when the copy is complete. */
    void copy(Entry file, Location to) throws IOException;

    /** Leaves what lies below its name. */
    void deleteFile(Location file) throws IOException;
}
