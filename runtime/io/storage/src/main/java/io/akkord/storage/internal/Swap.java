package io.akkord.storage.internal;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.RenamingStore;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hidden folder through which one commit replaces its target. The first rename moves the target to {@code old}, and the
 * second moves {@code new} to the target. While both exist and the target does not, {@code old} is the committed content.
 */
record Swap(Location target, String writeId) {
    private static final Pattern NAME = Pattern.compile("(?s)\\.(.+)\\.(\\p{XDigit}{16})\\.commit");

    /** Returns the swap that a listed entry is the folder of. */
    static Optional<Swap> of(Entry entry) {
        Matcher name = NAME.matcher(entry.location().name());
        return name.matches()
                ? Optional.of(new Swap(entry.location().parent().child(name.group(1)), name.group(2)))
                : Optional.empty();
    }

    /** Returns the content of a missing target, if a commit has moved it away and not yet put anything in its place. */
    static Optional<Entry> displaced(Store store, Location target, List<Entry> siblings) throws IOException {
        List<Entry> found = new ArrayList<>();
        for (Entry sibling : siblings) {
            Swap swap = of(sibling).filter(each -> each.target.equals(target)).orElse(null);
            Entry old = swap == null ? null : store.stat(swap.old()).orElse(null);
            if (swap != null && old != null && store.stat(swap.fresh()).isPresent()) {
                found.add(old);
            }
        }
        if (found.size() > 1) {
            throw new FileSystemException(
                    target.toString(),
                    null,
                    "is missing, and several interrupted writes have kept its former contents, in "
                            + found.stream().map(Entry::location).toList() + "; move the newest of them back");
        }
        return found.stream().findAny();
    }

    /** Moves a displaced location back, and before it those above it. A commit that is still running swaps again. */
    static void undoAround(RenamingStore store, Location location) throws IOException {
        if (location.path().isEmpty() || store.stat(location).isPresent()) {
            return;
        }
        undoAround(store, location.parent());
        Entry old =
                displaced(store, location, store.children(location.parent())).orElse(null);
        try {
            if (old != null) {
                store.rename(old.location(), location);
            }
        } catch (FileSystemException e) {
            // The commit may have gone on meanwhile.
            if (store.stat(location).isEmpty()) {
                throw e;
            }
        }
    }

    Location folder() {
        return beside(".commit");
    }

    Location old() {
        return folder().resolve("old");
    }

    Location fresh() {
        return folder().resolve("new");
    }

    /** Returns another hidden folder of the same write. */
    Location beside(String ending) {
        return target.parent().child("." + target.name() + "." + writeId + ending);
    }
}
