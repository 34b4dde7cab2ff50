package io.akkord.storage.internal;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the folders of a file system while commits replace some of them. An instance serves one operation, in one thread.
 *
 * <p>A listing is not atomic, so each folder is listed before and after its subfolders, until both listings have the same names.
 * These include the ID of the folder's commit, and so everything below an output is of one version. Only subfolders that have
 * changed are listed again. A folder that a {@link Swap} has displaced is listed under its own name, with its former contents.
 */
final class StableTree {
    private static final int MOST_TRIES = 20;

    /** After so many tries, files that come and go no longer count, because a folder of logs may never be at rest. */
    private static final int STRICT_TRIES = 3;

    /** Is given each listing of a folder before the subfolders are listed. The last one is valid. */
    interface Receiver {
        void accept(Location folder, List<Entry> children) throws IOException;
    }

    /** @param vacated the swaps whose targets were not seen */
    private record Snapshot(List<Entry> children, Set<Swap> vacated) {
        Set<String> names(Predicate<Entry> counts) {
            return children.stream()
                    .filter(counts)
                    .map(child -> child.location().name()
                            + (child.isFolder() ? "/" + child.version() : "")
                            + (child.size() < 0 ? "/?" : ""))
                    .collect(Collectors.toSet());
        }

        boolean isOfSameCommit(Snapshot other) {
            return children.isEmpty() == other.children.isEmpty()
                    && names(RenameCommitter::isMarker).equals(other.names(RenameCommitter::isMarker));
        }
    }

    private final Store store;
    private final Guard guard;

    /** What the parents of missing locations hold. It spares a pattern with many alternatives a listing for each. */
    private final Map<Location, Set<String>> namesInParents = new HashMap<>();

    StableTree(Store store, Guard guard) {
        this.store = store;
        this.guard = guard;
    }

    /** Lists the folders that may hold matches of a glob, and returns its base if that exists. */
    Optional<Entry> read(Glob glob, Receiver receiver) throws IOException {
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            Entry base = find(glob.base()).orElse(null);
            if (base == null || !base.isFolder() || read(glob, base, receiver)) {
                return Optional.ofNullable(base);
            }
        }
        throw Listing.neverAtRest(glob.base());
    }

    /** Returns false if the folder is gone. */
    private boolean read(Glob glob, Entry folder, Receiver receiver) throws IOException {
        guard.check(folder.actual().location());
        Set<Entry> done = new HashSet<>();
        Snapshot before = list(folder);
        for (int tries = 1; tries <= MOST_TRIES; tries++) {
            if (before.children.isEmpty()
                    && store.stat(folder.actual().location()).isEmpty()) {
                return false;
            }
            receiver.accept(folder.location(), before.children);
            boolean isWhole = true;
            for (Entry child : before.children) {
                if (child.isFolder() && !done.contains(child) && glob.leadsTo(child, false)) {
                    isWhole &= read(glob, child, receiver) && done.add(child);
                }
            }
            Snapshot after = list(folder);
            if (!before.isOfSameCommit(after)) {
                done.clear();
            } else if (isWhole && agree(before, after, glob, tries <= STRICT_TRIES)) {
                return true;
            }
            before = after;
        }
        throw Listing.neverAtRest(folder.location());
    }

    private static boolean agree(Snapshot one, Snapshot other, Glob glob, boolean isStrict) {
        Predicate<Entry> counts = child -> child.isFolder()
                ? glob.leadsTo(child, false)
                : isStrict && !Glob.isHidden(child.location().name());
        return one.vacated.equals(other.vacated) && one.names(counts).equals(other.names(counts));
    }

    private Optional<Entry> find(Location location) throws IOException {
        Optional<Entry> found = store.stat(location);
        Set<String> known = namesInParents.get(location.parent());
        if (found.isPresent()
                || location.path().isEmpty()
                || !location.canExist()
                || (known != null && !known.contains(location.name()))) {
            return found;
        }
        Entry parent = find(location.parent()).filter(Entry::isFolder).orElse(null);
        Optional<Entry> displaced = parent == null ? Optional.empty() : displacedIn(parent, location);
        return displaced.isPresent() ? displaced : store.stat(location);
    }

    private Optional<Entry> displacedIn(Entry parent, Location location) throws IOException {
        Snapshot siblings;
        try {
            siblings = list(parent);
        } catch (AccessDeniedException e) {
            // The right to enter a folder does not include that to list it.
            return Optional.empty();
        }
        namesInParents.put(
                parent.location(),
                Stream.concat(
                                siblings.children.stream().map(Entry::location),
                                siblings.vacated.stream().map(Swap::target))
                        .map(Location::name)
                        .collect(Collectors.toSet()));
        return siblings.children.stream()
                .filter(child -> child.location().equals(location) && child.isDisplaced())
                .findAny();
    }

    private Snapshot list(Entry folder) throws IOException {
        List<Entry> listed = store.children(folder.actual().location());
        Map<String, Entry> byName = new LinkedHashMap<>();
        listed.forEach(child -> byName.put(child.location().name(), child));
        Set<Swap> vacated = new HashSet<>();
        for (Swap swap :
                listed.stream().flatMap(child -> Swap.of(child).stream()).toList()) {
            // What is renamed while its folder is listed looks like a broken link.
            Entry seen = byName.get(swap.target().name());
            if (seen == null || seen.size() < 0) {
                vacated.add(swap);
                Swap.displaced(store, swap.target(), listed)
                        .ifPresent(old -> byName.put(swap.target().name(), old));
            }
        }
        List<Entry> children = new ArrayList<>();
        byName.forEach((name, child) ->
                children.add(child.standingFor(folder.location().child(name))));
        return new Snapshot(children, vacated);
    }
}
