package io.akkord.storage.store;

import java.io.IOException;

/** A store with real folders, which it renames atomically. */
public interface RenamingStore extends Store {
    void makeFolders(Location folder) throws IOException;

    /** Fails if the new name is taken or its folder is missing. */
    void rename(Location from, Location to) throws IOException;
}
