package io.akkord.storage.internal.store;

import java.io.IOException;
import java.util.Optional;

/** A store with real folders, which it renames atomically. */
public interface RenamingStore extends Store {
    void makeFolders(Location folder) throws IOException;

    /** Fails if the new name is taken or its folder is missing. */
    void rename(Location from, Location to) throws IOException;

    /** Returns nothing if the location is missing, or if the file system has no POSIX permissions. */
    Optional<Permissions> permissions(Location location) throws IOException;

    /** This and the next two methods throw an {@link java.nio.file.AccessDeniedException} if the change is not permitted. */
    void setMode(Location location, int mode) throws IOException;

    void setGroup(Location location, String group) throws IOException;

    void setOwner(Location location, String owner) throws IOException;
}
