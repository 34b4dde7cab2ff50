package io.akkord.storage.internal.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The files of one file system, bucket or server. For any thread. */
public interface Store {
    /** Writes the bytes of a file; the stream need not be closed. */
    interface Bytes {
        void writeTo(OutputStream out) throws IOException;
    }

    Optional<Entry> stat(Location location) throws IOException;

    /** What lies directly in a folder; nothing if there is none. */
    List<Entry> children(Location folder) throws IOException;

    /** Returns the files and folders directly in a folder whose names begin with a prefix. */
    default List<Entry> children(Location folder, String prefix) throws IOException {
        return children(folder).stream()
                .filter(child -> child.location().name().startsWith(prefix))
                .toList();
    }

    /** At least this range, which is within the file. The caller sees to its end. */
    InputStream open(Entry file, long offset, long length) throws IOException;

    /** Whether {@link #open} fails by itself at bytes of another version; else the caller asks before and after. */
    default boolean readsOneVersion() {
        return false;
    }

    /**
     * Makes a file appear whole, and its folders with it.
     *
     * @return false if it exists and is not to be replaced
     */
    boolean write(Location file, Bytes bytes, boolean replace) throws IOException;

    /**
     * Creates or replaces a file unless another writer has come first. A store that cannot make this atomic looks as late as it can.
     *
     * @param seen the file as it was, or nothing if there was none
     * @return false if the file is no longer as it was seen
     */
    default boolean writeIfUnchanged(Location file, Optional<Entry> seen, Bytes bytes) throws IOException {
        try (Spool content = Spool.of(bytes)) {
            return stat(file).filter(found -> !found.isFolder()).equals(seen)
                    && write(file, out -> content.rewind().transferTo(out), true);
        }
    }

    /** Deletes a file, or a folder with all in it, if it is there. */
    void delete(Location location) throws IOException;

    /** Throws unless the file is still as it was seen. */
    default void requireUnchanged(Entry file) throws IOException {
        if (!stat(file.location()).equals(Optional.of(file))) {
            throw file.changed();
        }
    }

    /** When a file was last written, by the store's clock. It is empty if the file is gone or the store does not tell. */
    default Optional<Instant> lastModified(Entry file) throws IOException {
        return Optional.empty();
    }
}
