package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.AccessPoints;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Unavailable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Copies within a server, and checks the outcome by its size. OpenDAL reports success when Azure has only created an empty blob
 * that it fills later, and when S3 has put an error into an answer with the status 200.
 */
record Copies(Bucket bucket, Retries retries) {
    /** S3 copies no more in one request. */
    private static final long MAX_BYTES = 5_000_000_000L;

    private static final int MAX_FAILURES = 3;

    /** A failed copy looks like a pending one, so it is requested again after so many looks. */
    private static final int MAX_LOOKS = 15;

    /** Returns false if the server has not made the copy. */
    boolean copy(Entry file, Location to) throws IOException {
        for (int failures = 0; failures < MAX_FAILURES && file.size() <= MAX_BYTES; ) {
            boolean isStarted =
                    retries.get(to, () -> AccessPoints.write("copying a part to", to, () -> start(file, to)));
            if (awaitSize(to, file.size())) {
                return true;
            }
            failures += isStarted ? 1 : 0;
        }
        return false;
    }

    /** Returns false if an earlier copy to that name is still pending. */
    private boolean start(Entry file, Location to) throws IOException {
        try {
            bucket.copy(file, to);
            return true;
        } catch (FileAlreadyExistsException pending) {
            return false;
        }
    }

    private boolean awaitSize(Location copy, long size) throws IOException {
        AtomicInteger looks = new AtomicInteger();
        return retries.read("checking the copy", copy, () -> {
            long found = sizeOf(copy);
            if (found == 0 && size > 0 && looks.incrementAndGet() < MAX_LOOKS) {
                throw new Unavailable(retries.server(), "the copy " + copy + " is still empty");
            }
            return found == size;
        });
    }

    private long sizeOf(Location file) throws IOException {
        try {
            return bucket.head(file).map(Entry::size).orElse(-1L);
        } catch (AccessDeniedException e) {
            // Rights for a prefix give this answer for a missing key.
            return -1;
        }
    }
}
