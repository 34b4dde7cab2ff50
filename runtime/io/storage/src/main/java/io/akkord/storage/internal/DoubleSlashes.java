package io.akkord.storage.internal;

import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Optional;

/**
 * In a bucket and on the web, {@code a//b} and {@code a/b} are different names, and a URL means what it spells. If only the other name
 * exists, the URL was most likely joined from a folder that ends with a slash, so it is refused instead of counting as absent.
 */
public final class DoubleSlashes {

    /** Looks for what a name stands for. */
    public interface Search<T> {
        Optional<T> at(Location location) throws IOException;
    }

    private DoubleSlashes() {}

    /** Returns the result of a search for the name as it is spelled. It throws if only the name with single slashes is found. */
    public static <T> Optional<T> find(Location spelled, Search<T> search) throws IOException {
        Optional<T> found;
        try {
            found = search.at(spelled);
        } catch (AccessDeniedException denied) {
            // Rights may cover only the other name.
            requireAbsent(spelled, search);
            throw denied;
        }
        if (found.isEmpty()) {
            requireAbsent(spelled, search);
        }
        return found;
    }

    private static void requireAbsent(Location spelled, Search<?> search) throws IOException {
        try {
            if (!spelled.hasEmptyName()
                    || search.at(spelled.withSingleSlashes()).isEmpty()) {
                return;
            }
        } catch (AccessDeniedException e) {
            return;
        }
        throw new FileSystemException(
                spelled.toString(),
                null,
                "has two slashes in a row, and was not found or may not be read; write " + spelled.withSingleSlashes()
                        + " if you mean that");
    }
}
