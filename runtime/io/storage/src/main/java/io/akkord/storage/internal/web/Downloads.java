package io.akkord.storage.internal.web;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Copies of the web files whose servers tell no version, in the scratch folder. The version of such a file is the hash of its
 * content. Beyond the limits, the copies that were used least recently are deleted. For any thread.
 */
final class Downloads {
    private static final String ALGORITHM = "SHA-256";
    private static final long MOST_BYTES = 1L << 30;
    private static final int MOST_FILES = 10_000;

    private final Map<Entry, Path> kept = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** A copy that is open, and so stays readable even if it is deleted. */
    record Copy(Entry file, FileChannel content) {}

    static boolean isVersionOf(Entry file) {
        return file.version().startsWith(ALGORITHM);
    }

    Copy keep(Location file, Exchange answer) throws IOException {
        Path copy = WorkerEnvironment.current().scratch().resolve(UUID.randomUUID() + ".download");
        MessageDigest digest = newDigest();
        try {
            long size;
            try (OutputStream out = DiskReserve.current().guard(Files.newOutputStream(copy))) {
                size = new DigestInputStream(answer, digest).transferTo(out);
            }
            return add(Entry.file(file, size, ALGORITHM + ": " + HexFormat.of().formatHex(digest.digest())), copy);
        } catch (IOException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
    }

    synchronized Optional<Copy> open(Entry file) throws IOException {
        Path copy = kept.get(file);
        try {
            return copy == null ? Optional.empty() : Optional.of(new Copy(file, FileChannel.open(copy)));
        } catch (NoSuchFileException e) {
            // It was deleted with the scratch folder of a worker that has ended.
            return Optional.empty();
        }
    }

    private synchronized Copy add(Entry file, Path copy) throws IOException {
        remove(file);
        // The newest copy does not count, so that a file of any size is kept.
        while (bytes > MOST_BYTES || kept.size() >= MOST_FILES) {
            remove(kept.keySet().iterator().next());
        }
        kept.put(file, copy);
        bytes += file.size();
        return new Copy(file, FileChannel.open(copy));
    }

    private void remove(Entry file) throws IOException {
        Path copy = kept.remove(file);
        if (copy != null) {
            bytes -= file.size();
            Files.deleteIfExists(copy);
        }
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance(ALGORITHM);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has " + ALGORITHM, e);
        }
    }
}
