package io.akkord.storage.internal;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Retries;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * In a bucket and on the web, {@code a//b} and {@code a/b} are different names. A URL means what it spells if that exists.
 * Otherwise it was most likely joined from a folder that ends with a slash, and means the name with single slashes.
 */
public final class DoubleSlashes {
    private static final int MOST_REMEMBERED = 1_000;
    private static final Set<Location> WARNED = ConcurrentHashMap.newKeySet();

    private DoubleSlashes() {}

    /** Runs a search for the name as it is spelled. That name may lie outside of the rights that cover the other. */
    public static <T> T search(Retries.Call<T> search, T nothing) throws IOException {
        try {
            return search.call();
        } catch (AccessDeniedException e) {
            return nothing;
        }
    }

    /** Logs the warning, but only once for all that lies below the same two slashes. */
    public static void warnOnce(Location spelled) {
        if (WARNED.size() >= MOST_REMEMBERED) {
            WARNED.clear();
        }
        if (WARNED.add(spelled.withPath(spelled.path().split("//", 2)[0]))) {
            System.getLogger(Storage.class.getName()).log(System.Logger.Level.WARNING, warning(spelled));
        }
    }

    static String warning(Location spelled) {
        return spelled + " was not found or may not be read, so it is taken for " + spelled.withSingleSlashes()
                + "; write single slashes if you mean that";
    }
}
