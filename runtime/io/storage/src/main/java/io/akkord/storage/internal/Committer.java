package io.akkord.storage.internal;

import io.akkord.storage.internal.OutputFolder.Part;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** How one kind of store keeps the promise of an {@link OutputFolder}. */
public interface Committer {
    /** The file that says that a folder is complete. */
    String MARKER = "_SUCCESS";

    /** How the names of the empty files begin that identify a commit. */
    String ID_FILE = "." + MARKER + ".";

    /** How many replaced commits a directory remembers, so that repeating one of them is not taken for a conflict. */
    int REMEMBERED_COMMITS = 8;

    /** Restores what an interrupted commit of another write has left in disorder. */
    default void recover() throws IOException {}

    FolderVersion version() throws IOException;

    /** Returns the IDs of the commits that the target remembers, newest first. */
    List<String> commits() throws IOException;

    /** Fails if there is content that must not be overwritten. */
    void requireFree() throws IOException;

    void write(Part part, Store.Bytes bytes) throws IOException;

    /** May be cut off anywhere, and then repeated. */
    void commit(List<Part> parts) throws IOException;

    static IOException taken(Location target) {
        return new FileAlreadyExistsException(
                target.toString(),
                null,
                "exists already; write to another directory, or enable overwriting, as with overwrite()");
    }

    static IOException conflict(Location target) {
        return new FileSystemException(
                target.toString(),
                null,
                "was changed by another writer after this write began, and keeps that writer's data; run the job"
                        + " again");
    }

    static IOException lost(Location target, Part part) {
        return new NoSuchFileException(
                target.toString(),
                null,
                "the part " + part.name() + " disappeared before its commit; all workers must see the same directory");
    }

    /** Fails unless a file has the size with which its part was written. */
    static void requireComplete(Location target, Part part, Entry file) throws IOException {
        long size = part.size().orElse(file.size());
        if (file.size() != size) {
            throw new FileSystemException(
                    target.toString(),
                    null,
                    "the part " + part.name() + " has " + file.size() + " bytes instead of " + size
                            + ", so nothing was committed; check the store, and run the job again");
        }
    }
}
