package io.akkord.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.OutputFolder.Part;
import io.akkord.storage.store.Entry;
import io.akkord.storage.store.Location;
import io.akkord.storage.store.RenamingStore;
import io.akkord.storage.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Commits by renaming a folder. Beside the target lie two hidden ones: that of the tries, and that of the commit, with
 * the {@code new} content and, from the first of two renames on, the {@code old} one, which is deleted last.
 *
 * <p>The id of the writing is in the name of an empty file, because Polars refuses a folder in which any other file has content.
 */
record RenameCommitter(RenamingStore store, Location target, OutputFolder output) implements Committer {
    private static final String TRIES = ".tries";
    private static final String COMMIT = ".commit";
    private static final String TRASH = ".trash";

    @Override
    public void requireFree() throws IOException {
        Entry found = output.overwrite() ? null : store.stat(target).orElse(null);
        if (found != null && !(found.isFolder() && store.children(target).isEmpty())) {
            throw Committer.taken(target);
        }
    }

    @Override
    public void write(Part part, Store.Bytes bytes) throws IOException {
        FolderPermissions.makeStaging(store, target, beside(TRIES));
        store.write(beside(TRIES).resolve(part.attempt()), bytes, true);
    }

    @Override
    public void commit(List<Part> parts) throws IOException {
        try {
            if (!isCommitted()) {
                swap(assemble(parts));
            }
        } catch (IOException e) {
            // Another try of this commit may have overtaken.
            if (!isCommitted()) {
                throw e;
            }
        }
        cleanUp();
    }

    private Location assemble(List<Part> parts) throws IOException {
        Location fresh = beside(COMMIT).resolve("new");
        FolderPermissions.makeStaging(store, target, beside(COMMIT));
        store.write(fresh.resolve(MARKER), out -> {}, true);
        store.write(idFileIn(fresh), out -> {}, true);
        for (Part part : parts) {
            Location tried = beside(TRIES).resolve(part.attempt());
            Location named = fresh.resolve(part.name());
            if (exists(tried)) {
                store.makeFolders(named.parent());
                store.rename(tried, named);
            } else if (!exists(named)) {
                throw Committer.lost(target, part);
            }
        }
        FolderPermissions.copy(store, target, fresh);
        return fresh;
    }

    private void swap(Location fresh) throws IOException {
        requireFree();
        Location old = beside(COMMIT).resolve("old");
        try {
            if (exists(target)) {
                store.rename(target, old);
            }
            if (!output.overwrite() && !store.children(old).isEmpty()) {
                throw Committer.taken(target);
            }
            store.rename(fresh, target);
        } catch (IOException e) {
            if (exists(old) && !exists(target)) {
                store.rename(old, target);
            }
            throw e;
        }
    }

    /** Also after writings that never came to their commit. */
    private void cleanUp() throws IOException {
        if (exists(beside(COMMIT))) {
            // In one step, so that a late try of this commit has nowhere to move the target to.
            store.delete(beside(TRASH));
            store.rename(beside(COMMIT), beside(TRASH));
        }
        for (Location left : leftBeside(store, target, TRIES, TRASH)) {
            store.delete(left);
        }
    }

    private static List<Location> leftBeside(Store store, Location target, String... endings) throws IOException {
        Pattern ours = Pattern.compile(
                Pattern.quote("." + target.name() + ".") + "\\p{XDigit}{16}(" + String.join("|", endings) + ")");
        return store.children(target.parent()).stream()
                .map(Entry::location)
                .filter(location -> ours.matcher(location.name()).matches())
                .toList();
    }

    private boolean isCommitted() throws IOException {
        if (store.stat(target).filter(Entry::isFolder).isEmpty()) {
            return false;
        }
        if (exists(idFileIn(target))) {
            return true;
        }
        // Earlier releases wrote the id into the marker.
        Entry marker = store.stat(target.resolve(MARKER)).orElse(null);
        if (marker == null || marker.size() != output.id().length()) {
            return false;
        }
        try (InputStream in = new RangeStream(store, marker, 0, marker.size())) {
            return new String(in.readAllBytes(), UTF_8).equals(output.id());
        }
    }

    private Location idFileIn(Location folder) {
        return folder.resolve("." + MARKER + "." + output.id());
    }

    private boolean exists(Location location) throws IOException {
        return store.stat(location).isPresent();
    }

    private Location beside(String ending) {
        return target.parent().resolve("." + target.name() + "." + output.id() + ending);
    }
}
