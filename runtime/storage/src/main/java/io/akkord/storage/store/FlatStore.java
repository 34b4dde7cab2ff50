package io.akkord.storage.store;

import java.io.IOException;

/** A store that cannot rename, and in which a name may be a file and a folder at once. */
public interface FlatStore extends Store {
    /** Leaves what lies below its name. */
    void deleteFile(Location file) throws IOException;
}
