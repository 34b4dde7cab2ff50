package io.akkord.storage.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.Surroundings;
import io.akkord.storage.internal.store.Entry;
import java.util.HexFormat;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fingerprint of a directory's committed contents. The ID of a write begins with the version that it will replace, so
 * its commit can detect that another writer came first.
 *
 * <p>A version has 31 bits. Releases 0.2 and 0.3 drew random IDs with the highest bit set, which name no version.
 */
record FolderVersion(int bits) {
    static final FolderVersion EMPTY = of(Stream.of());

    /** Returns the version of a directory, given a description of each of its files in any order. */
    static FolderVersion of(Stream<String> files) {
        byte[] text = files.sorted().collect(Collectors.joining("\n")).getBytes(UTF_8);
        return new FolderVersion(UUID.nameUUIDFromBytes(text).hashCode() & Integer.MAX_VALUE);
    }

    static String describe(String path, Entry file) {
        return path + " " + file.size() + " " + file.version();
    }

    String newWriteId() {
        return HexFormat.of().toHexDigits(bits)
                + HexFormat.of().toHexDigits(Surroundings.uniqueId().hashCode());
    }

    boolean isBaseOf(String writeId) {
        return bitsOf(writeId) == bits;
    }

    /** Whether the write is known to have begun at another version. */
    boolean conflictsWith(String writeId) {
        return bitsOf(writeId) >= 0 && !isBaseOf(writeId);
    }

    /** Whether two writes began at the same version, so that at most one of them has committed. */
    static boolean haveSameBase(String writeId, String otherId) {
        return bitsOf(writeId) == bitsOf(otherId);
    }

    private static int bitsOf(String writeId) {
        return HexFormat.fromHexDigits(writeId, 0, 8);
    }
}
