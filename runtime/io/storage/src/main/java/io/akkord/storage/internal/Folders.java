package io.akkord.storage.internal;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists folders for one operation, in one thread. In a bucket, a whole tree can be fetched ahead by one flat listing. */
public final class Folders {
    private final Store store;
    private final Map<Location, List<Entry>> fetched = new HashMap<>();
    private boolean isFlatRefused;

    public Folders(Store store) {
        this.store = store;
    }

    public List<Entry> children(Location folder) throws IOException {
        List<Entry> known = fetched.get(folder);
        return known == null ? store.children(folder) : known;
    }

    public void remember(Location folder, List<Entry> children) {
        fetched.put(folder, children);
    }

    /** Whether a folder is known to exist, and listing it takes no further request. */
    boolean isFetched(Location folder) {
        return fetched.containsKey(folder);
    }

    /** Fetches all that lies below a folder and begins with a prefix, if the store can list it flat. */
    public void fetch(Location folder, String prefix) throws IOException {
        if (isFlatRefused || isFetched(folder) || !(store instanceof FlatStore flat)) {
            return;
        }
        try {
            fetched.putAll(flat.tree(folder, prefix));
            if (!prefix.isEmpty()) {
                fetched.remove(folder);
            }
        } catch (AccessDeniedException e) {
            // A policy may demand a delimiter. If it forbids all listing, the next request reports that.
            isFlatRefused = true;
        }
    }

    /** Fetches some subfolders of one folder together, unless their common prefix also covers a folder that is not wanted. */
    void fetchTogether(List<Location> wanted, List<Location> unwanted) throws IOException {
        String prefix = wanted.stream()
                .map(Location::name)
                .reduce(Folders::commonPrefix)
                .orElseThrow();
        List<String> covered = unwanted.stream()
                .map(Location::name)
                .filter(name -> name.startsWith(prefix) && !Glob.isHidden(name))
                .toList();
        // Partitions of one table are of similar size, whereas any other folder may be huge.
        if (covered.isEmpty() || (prefix.contains("=") && covered.size() <= wanted.size())) {
            fetch(wanted.getFirst().parent(), prefix);
        }
    }

    private static String commonPrefix(String one, String other) {
        int same =
                Arrays.mismatch(one.codePoints().toArray(), other.codePoints().toArray());
        return same < 0 ? one : one.substring(0, one.offsetByCodePoints(0, same));
    }
}
