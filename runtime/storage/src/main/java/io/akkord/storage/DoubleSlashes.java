package io.akkord.storage;

import io.akkord.storage.store.Location;
import io.akkord.storage.store.Retries;
import java.io.IOException;
import java.nio.file.AccessDeniedException;

/**
 * In a bucket and on the web, {@code a//b} and {@code a/b} are different names. A URL means what it spells if that exists.
 * Otherwise it was most likely joined from a folder that ends with a slash, and means the name with single slashes.
 */
final class DoubleSlashes {
    private DoubleSlashes() {}

    /** Runs a search for the name as it is spelled. That name may lie outside of the rights that cover the other. */
    static boolean finds(Retries.Call<Boolean> search) throws IOException {
        try {
            return search.call();
        } catch (AccessDeniedException e) {
            return false;
        }
    }

    static String warning(Location spelled) {
        return spelled + " was not found or may not be read, so it is taken for " + spelled.withSingleSlashes()
                + "; write single slashes if you mean that";
    }
}
