package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Retries;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a server honors the conditions of writes, before a write depends on them. A process tries that once for
 * each bucket, with an empty hidden file. Amazon, Google and Azure are known to honor them.
 *
 * @param hasOneWriter whether the user has declared that a look before a write is enough
 */
record Conditions(Bucket bucket, Service service, Retries retries, boolean hasOneWriter) {
    static final String ONE_WRITER = "AKKORD_STORAGE_SINGLE_WRITER";

    private static final Map<String, Finding> FINDINGS = new ConcurrentHashMap<>();

    enum Kind {
        ABSENT("If-None-Match"),
        UNCHANGED("If-Match");

        private final String header;

        Kind(String header) {
            this.header = header;
        }
    }

    private static final class Finding {
        private @Nullable Set<Kind> honored;
    }

    /** Returns whether the server checks a condition, or false if the only writer has to look itself. */
    boolean require(Kind kind, Location file) throws IOException {
        boolean isHonored = isHonored(kind, file);
        if (!isHonored && !hasOneWriter) {
            throw new FileSystemException(
                    file.toString(),
                    null,
                    "the server " + service.server()
                            + " cannot commit safely, because it ignores or refuses conditional"
                            + " writes (" + kind.header
                            + "), so one of two simultaneous writes could be lost; upgrade the"
                            + " server, or set " + ONE_WRITER
                            + "=true on the workers if only one job writes a file or directory at a time");
        }
        return isHonored;
    }

    boolean isHonored(Kind kind, Location file) throws IOException {
        if (!service.kind().equals("s3") || service.server().matches("https://[^/]*\\.amazonaws\\.com/?")) {
            return true;
        }
        Finding finding = FINDINGS.computeIfAbsent(service.server() + " " + file.withPath(""), _ -> new Finding());
        return retries.get(file, () -> {
            synchronized (finding) {
                Set<Kind> honored = finding.honored;
                // A server is tried again before each refusal, because it may have been upgraded.
                if (honored == null || !(honored.contains(kind) || hasOneWriter)) {
                    honored = probeBeside(file);
                    finding.honored = honored;
                }
                return honored.contains(kind);
            }
        });
    }

    private Set<Kind> probeBeside(Location file) throws IOException {
        Location probe = file.parent().child(FlatStore.PROBE + UUID.randomUUID());
        byte[] none = new byte[0];
        try {
            bucket.put(probe, none, true);
        } catch (AccessDeniedException e) {
            throw new AccessDeniedException(
                    file.toString(), null, e.getReason() + " (the first conditional write tries " + probe + ")");
        }
        try {
            Set<Kind> honored = EnumSet.noneOf(Kind.class);
            if (isChecked(() -> bucket.put(probe, none, false))) {
                honored.add(Kind.ABSENT);
            }
            if (isChecked(() -> bucket.putIfUnchanged(Entry.file(probe, 0, "0".repeat(32)), none))) {
                honored.add(Kind.UNCHANGED);
            }
            return honored;
        } finally {
            discard(probe);
        }
    }

    /** Returns whether an upload fails for its condition, which does not hold. */
    private static boolean isChecked(Retries.Action upload) throws IOException {
        try {
            upload.run();
            return false;
        } catch (FileAlreadyExistsException | NoSuchFileException refused) {
            return true;
        } catch (FileSystemException e) {
            if (String.valueOf(e.getReason()).contains("HTTP 501")) {
                return false;
            }
            throw e;
        }
    }

    private void discard(Location probe) {
        try {
            bucket.delete(probe);
        } catch (IOException _) {
            // Who may write need not be allowed to delete, and readers ignore the file.
        }
    }
}
