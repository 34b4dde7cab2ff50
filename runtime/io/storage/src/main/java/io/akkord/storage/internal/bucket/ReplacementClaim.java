package io.akkord.storage.internal.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a file conditionally in a service for which OpenDAL supports only the condition "if absent".
 *
 * <p>Competing writers try to create a claim, which is named after the file's version and holds the new contents. Each
 * of them then copies the winning claim to the file, so a winner that crashes blocks nobody. The copy is unconditional:
 * a process that stalls just before it can undo a later replacement.
 */
final class ReplacementClaim {
    private ReplacementClaim() {}

    static boolean replace(FlatStore store, Entry seen, byte[] bytes) throws IOException {
        Location file = seen.location();
        Location claim = locationFor(seen);
        byte[] winner = store.write(claim, out -> out.write(bytes), false) ? bytes : read(store, claim);
        if (winner == null) {
            return false;
        }
        boolean isUnchanged = store.file(file).equals(Optional.of(seen));
        if (isUnchanged) {
            store.write(file, out -> out.write(winner), true);
        }
        store.deleteFile(claim);
        return isUnchanged && Arrays.equals(winner, bytes);
    }

    static Location locationFor(Entry seen) {
        UUID version = UUID.nameUUIDFromBytes(seen.version().getBytes(UTF_8));
        return seen.location().parent().resolve("." + seen.location().name() + "." + version);
    }

    /** Returns null if the claim has been carried out and deleted. */
    private static byte @Nullable [] read(FlatStore store, Location claim) throws IOException {
        Entry found = store.file(claim).orElse(null);
        if (found == null) {
            return null;
        }
        try (InputStream in = store.open(found, 0, found.size())) {
            return in.readAllBytes();
        } catch (Entry.Changed deleted) {
            return null;
        }
    }
}
