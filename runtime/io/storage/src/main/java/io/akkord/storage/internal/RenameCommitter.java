package io.akkord.storage.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.os.FileNames;
import io.akkord.storage.internal.OutputFolder.Part;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.PartitionSpelling;
import io.akkord.storage.internal.store.RenamingStore;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Store;
import io.akkord.storage.internal.store.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Commits by renaming a folder. Beside the target lie two hidden ones: that of the tries, and that of the {@link Swap}, which
 * is deleted last.
 *
 * <p>Only one writer can move the target away. It then compares what it has moved with the version at which it began, and
 * puts it back if they differ.
 *
 * <p>The IDs of this commit and the preceding ones are in the names of empty files, because Polars refuses a folder in
 * which any other file has content.
 */
record RenameCommitter(RenamingStore store, Location target, OutputFolder output) implements Committer {
    private static final Retries PUTTING_BACK = new Retries(Duration.ofMinutes(1));
    private static final String TRIES = ".tries";
    private static final String TRASH = ".trash";
    private static final String EARLIER_FILE = ID_FILE + "after_";
    private static final int MOST_SWAPS = 3;

    /** Whether this is one of the files that a commit adds to its parts. */
    static boolean isMarker(Entry entry) {
        String name = entry.location().name();
        return name.equals(MARKER) || name.startsWith(ID_FILE);
    }

    @Override
    public void recover() throws IOException {
        Swap.undoAround(store, target);
    }

    @Override
    public FolderVersion version() throws IOException {
        return versionOf(target);
    }

    private FolderVersion versionOf(Location folder) throws IOException {
        List<String> files = new ArrayList<>();
        Entry found = store.stat(folder).orElse(null);
        if (found != null) {
            describe(found, "", files);
        }
        return FolderVersion.of(files.stream());
    }

    private void describe(Entry entry, String path, List<String> files) throws IOException {
        if (entry.location().isLocal() && Files.isSymbolicLink(entry.location().toPath())) {
            // A relative link leads elsewhere once its directory has been moved.
            files.add(path);
        } else if (!entry.isFolder()) {
            files.add(FolderVersion.describe(path, entry));
        } else {
            for (Entry child : store.children(entry.location())) {
                String name = child.location().name();
                if (!Glob.isHidden(name) || name.startsWith(ID_FILE)) {
                    describe(child, path + "/" + name, files);
                }
            }
        }
    }

    @Override
    public void requireFree() throws IOException {
        Entry found = output.overwrite() ? null : store.stat(target).orElse(null);
        if (found != null && !(found.isFolder() && store.children(target).isEmpty())) {
            throw Committer.taken(target);
        }
    }

    @Override
    public void write(Part part, Store.Bytes bytes) throws IOException {
        restoreParents();
        try {
            FolderPermissions.makeStaging(store, target, beside(TRIES));
            store.write(beside(TRIES).resolve(part.attempt()), bytes, true);
        } catch (NoSuchFileException e) {
            // The commit of another writer deletes the files of this one.
            requireBase(target);
            throw e;
        }
    }

    /** A parent that its own commit has moved away must not be created anew, because that would hide its contents. */
    private void restoreParents() throws IOException {
        Swap.undoAround(store, target.parent());
    }

    @Override
    public void commit(List<Part> parts) throws IOException {
        restoreParents();
        try {
            if (!isCommitted()) {
                replaceTarget(assemble(parts));
            }
        } catch (IOException e) {
            // Another try of this commit may have overtaken.
            if (!isCommitted()) {
                discardIfOvertaken();
                throw e;
            }
        }
        cleanUp();
    }

    /** Reports a conflict if there is one, because it can be the cause of a failure in any step. */
    private void discardIfOvertaken() throws IOException {
        if (!version().conflictsWith(output.id()) || (exists(old()) && !exists(target)) || isCommitted()) {
            return;
        }
        if (!exists(old())) {
            discard(swap(), swap().folder());
            store.delete(beside(TRIES));
        } else {
            // Readers must not take the old content for the present one if the target is ever deleted.
            discard(swap(), swap().fresh());
        }
        throw conflict();
    }

    private void requireBase(Location folder) throws IOException {
        if (versionOf(folder).conflictsWith(output.id())) {
            throw conflict();
        }
    }

    private IOException conflict() {
        return output.overwrite() ? Committer.conflict(target) : Committer.taken(target);
    }

    private Location assemble(List<Part> parts) throws IOException {
        Location fresh = swap().fresh();
        FolderPermissions.makeStaging(store, target, swap().folder());
        store.write(fresh.resolve(MARKER), out -> {}, true);
        store.write(fresh.resolve(ID_FILE + output.id()), out -> {}, true);
        List<String> earlier = commits().stream().limit(REMEMBERED_COMMITS).toList();
        if (!earlier.isEmpty()) {
            store.write(fresh.resolve(EARLIER_FILE + String.join("_", earlier)), out -> {}, true);
        }
        UnaryOperator<String> spelled = target.isLocal() && FileNames.ignoresCase(fresh.toPath())
                ? PartitionSpelling.distinguishing(
                        parts.stream().map(Part::name).toList())
                : UnaryOperator.identity();
        for (Part part : parts) {
            Location tried = beside(TRIES).resolve(part.attempt());
            Location named = fresh.resolve(spelled.apply(part.name()));
            Optional<Entry> waiting = store.stat(tried);
            Optional<Entry> file = waiting.isPresent() ? waiting : store.stat(named);
            Committer.requireComplete(target, part, file.orElseThrow(() -> Committer.lost(target, part)));
            if (waiting.isPresent()) {
                store.makeFolders(named.parent());
                store.rename(tried, named);
            }
        }
        FolderPermissions.copy(store, target, fresh);
        return fresh;
    }

    private void replaceTarget(Location fresh) throws IOException {
        for (int swaps = 1; ; swaps++) {
            requireFree();
            boolean isAway = false;
            try {
                moveTargetAway();
                isAway = true;
                requireBase(old());
                if (!output.overwrite() && !store.children(old()).isEmpty()) {
                    throw Committer.taken(target);
                }
                store.rename(fresh, target);
                return;
            } catch (IOException e) {
                // A write that began between the two renames has moved the target back, or created it anew.
                boolean wasUndone = !putBack(isAway) && isAway && exists(target) && exists(fresh);
                if (!wasUndone || swaps == MOST_SWAPS) {
                    throw e;
                }
            }
        }
    }

    /** A writer of a subdirectory may have created the target anew between the two renames, for nothing but its staging. */
    private boolean removeEmptyTarget() throws IOException {
        if (!exists(target) || !exists(old()) || !version().equals(FolderVersion.EMPTY)) {
            return false;
        }
        Location aside = swap().folder().resolve("empty");
        store.rename(target, aside);
        if (!versionOf(aside).equals(FolderVersion.EMPTY)) {
            store.rename(aside, target);
            return false;
        }
        store.delete(aside);
        return true;
    }

    private void moveTargetAway() throws IOException {
        if (exists(target)) {
            requireBase(target);
            store.rename(target, old());
        } else if (!exists(old())
                && Swap.displaced(store, target, store.children(target.parent()))
                        .isPresent()) {
            throw conflict();
        }
    }

    /**
     * Returns whether the target was missing. Waits for a local file system that has stopped working, as other stores do, because
     * other programs would miss the target.
     */
    private boolean putBack(boolean wasJustMoved) throws IOException {
        return PUTTING_BACK.get(target, () -> {
            try {
                boolean wasInTheWay = wasJustMoved && removeEmptyTarget();
                boolean isAway = exists(old()) && !exists(target);
                if (isAway) {
                    store.rename(old(), target);
                }
                return isAway && !wasInTheWay;
            } catch (FileSystemException e) {
                // The subclasses are definite answers, such as a missing permission.
                throw target.isLocal() && e.getClass() == FileSystemException.class
                        ? new Unavailable(
                                "of the file system", e.getReason() + "; the former contents may be in " + old())
                        : e;
            }
        });
    }

    /** Also deletes the files of other writes that can no longer commit. */
    private void cleanUp() throws IOException {
        discard(swap(), swap().folder());
        store.delete(beside(TRIES));
        Pattern staging = Pattern.compile(
                Pattern.quote("." + target.name() + ".") + "(\\p{XDigit}{16})(" + TRIES + "|" + TRASH + ")");
        for (Entry sibling : store.children(target.parent())) {
            Matcher name = staging.matcher(sibling.location().name());
            try {
                if (name.matches() && !version().isBaseOf(name.group(1))) {
                    store.delete(sibling.location());
                }
                Swap other = Swap.of(sibling).orElse(null);
                if (other != null && other.target().equals(target)) {
                    discardIfOutdated(other);
                }
            } catch (FileSystemException e) {
                // Its writer is still adding files, or is another user. Neither concerns this commit.
            }
        }
    }

    /**
     * The folder of a swap that has not begun stays, because a stalled commit may yet move the target into it. The target is
     * checked last: while it is this commit, no swap holds the only copy of the data.
     */
    private void discardIfOutdated(Swap other) throws IOException {
        boolean hasBegun = exists(other.old());
        if (!version().isBaseOf(other.writeId()) && exists(target.resolve(ID_FILE + output.id()))) {
            discard(other, hasBegun ? other.folder() : other.fresh());
        }
    }

    /** The folder vanishes in one step, so that no reader and no late attempt of a commit finds a part of it. */
    private void discard(Swap swap, Location folder) throws IOException {
        Location trash = swap.beside(TRASH);
        if (exists(folder)) {
            store.delete(trash);
            store.rename(folder, trash);
        }
        store.delete(trash);
    }

    private boolean isCommitted() throws IOException {
        return commits().contains(output.id());
    }

    @Override
    public List<String> commits() throws IOException {
        List<String> ids = new ArrayList<>();
        if (store.stat(target).filter(Entry::isFolder).isEmpty()) {
            return ids;
        }
        for (Entry child : store.children(target)) {
            String name = child.location().name();
            if (name.startsWith(EARLIER_FILE)) {
                ids.addAll(List.of(name.substring(EARLIER_FILE.length()).split("_")));
            } else if (name.startsWith(ID_FILE)) {
                ids.add(0, name.substring(ID_FILE.length()));
            } else if (name.equals(MARKER) && child.size() == output.id().length()) {
                // Release 0.2 wrote the ID into the marker.
                try (InputStream in = new RangeStream(store, child, 0, child.size())) {
                    ids.add(0, new String(in.readAllBytes(), UTF_8));
                }
            }
        }
        return ids.stream().filter(OutputFolder::isId).toList();
    }

    private Location old() {
        return swap().old();
    }

    private Swap swap() {
        return new Swap(target, output.id());
    }

    private boolean exists(Location location) throws IOException {
        return store.stat(location).isPresent();
    }

    private Location beside(String ending) {
        return swap().beside(ending);
    }
}
