package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Spool;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Uploads on the condition of a version, and finds out whether a server honors such conditions. Nothing is retried here. */
record Conditions(Bucket bucket, String server) {
    private static final System.Logger LOG = System.getLogger(Conditions.class.getName());
    private static final Set<String> PROBED = ConcurrentHashMap.newKeySet();

    /** Also looks at the file first, because Google Cloud Storage, Azure and uploads in parts cannot be given a version. */
    boolean putIfUnchanged(Location file, Optional<Entry> seen, Spool content) throws IOException {
        Retries.Call<Boolean> isUnchanged = () -> bucket.head(file).equals(seen);
        if (!isUnchanged.call()) {
            return false;
        }
        if (content.size() > Spool.MEMORY_BYTES) {
            return bucket.putByParts(file, content, isUnchanged);
        }
        byte[] bytes = content.rewind().readAllBytes();
        try {
            return isAccepted(() -> {
                if (seen.isPresent() && bucket.canPutIfUnchanged()) {
                    bucket.putIfUnchanged(seen.get(), bytes);
                } else {
                    bucket.put(file, bytes, seen.isPresent());
                }
            });
        } catch (FileSystemException e) {
            if (!String.valueOf(e.getReason()).contains("HTTP 501")) {
                throw e;
            }
            // The server does not implement conditions, so the look above has to do.
            bucket.put(file, bytes, true);
            return true;
        }
    }

    /** Warns once about a server that ignores conditions. It is not refused, because a single writer is safe there. */
    void probe(Location emptyFile) {
        if (PROBED.contains(server)) {
            return;
        }
        try {
            if (ignoresConditions(emptyFile)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The server " + server
                                + " ignores conditional writes (If-Match or If-None-Match), so one of two"
                                + " simultaneous commits to a directory can be lost; upgrade the server, or let only one"
                                + " job write a directory at a time");
            }
            PROBED.add(server);
        } catch (IOException unknown) {
            // The next commit asks again.
        }
    }

    /** A correct server accepts the first creation if another writer has just deleted the file. */
    private boolean ignoresConditions(Location emptyFile) throws IOException {
        Retries.Action create = () -> bucket.put(emptyFile, new byte[0], false);
        Entry otherVersion = Entry.file(emptyFile, 0, "0".repeat(32));
        boolean isCreated = isAccepted(create);
        return (isCreated && isAccepted(create))
                || (bucket.canPutIfUnchanged() && isAccepted(() -> bucket.putIfUnchanged(otherVersion, new byte[0])));
    }

    private static boolean isAccepted(Retries.Action upload) throws IOException {
        try {
            upload.run();
            return true;
        } catch (FileAlreadyExistsException | NoSuchFileException refused) {
            return false;
        }
    }
}
