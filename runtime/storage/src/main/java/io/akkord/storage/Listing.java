package io.akkord.storage;

import io.akkord.storage.store.Entry;
import io.akkord.storage.store.Guard;
import io.akkord.storage.store.Location;
import io.akkord.storage.store.Store;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the files that a pattern means. */
record Listing(Store store, Guard guard) {
    List<StoredFile> of(Location pattern) throws IOException {
        Set<Location> alternatives = Glob.alternatives(pattern);
        if (guard.allows(pattern)) {
            // Braces may be part of a name.
            alternatives.add(pattern);
        }
        Map<String, StoredFile> files = new TreeMap<>();
        boolean folderExists = false;
        for (Location alternative : alternatives) {
            Glob glob = new Glob(alternative);
            Entry base = store.stat(guard.check(glob.base())).orElse(null);
            if (base != null) {
                folderExists |= base.isFolder() && !glob.hasWildcards();
                for (Entry file : matches(glob, base)) {
                    files.put(file.location().path(), StoredFile.of(file));
                }
            }
        }
        if (files.isEmpty() && !folderExists) {
            throw new NoSuchFileException(pattern.toString(), null, "no such file");
        }
        return List.copyOf(files.values());
    }

    private List<Entry> matches(Glob glob, Entry entry) throws IOException {
        Location location = entry.location();
        if (!(entry.isFolder() ? glob.mayMatchBelow(location) : glob.matches(location))) {
            return List.of();
        }
        guard.check(location);
        if (!entry.isFolder()) {
            return List.of(entry);
        }
        List<Entry> files = new ArrayList<>();
        for (Entry child : store.children(location)) {
            files.addAll(matches(glob, child));
        }
        return files;
    }
}
