package io.akkord.storage.internal;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * One walk over the files that a pattern matches, committed or not.
 *
 * <p>In a bucket, a tree that is needed whole is listed flat. Where the pattern limits the depth, as {@code *.csv} does, a flat
 * listing could enumerate a huge tree in vain. There one level is listed first, and its subfolders are fetched together if they
 * are partitions, or if they are many and nothing had to be skipped in the first of them.
 */
public final class Walk {
    private static final int MANY_FOLDERS = 8;

    private final Store store;
    private final Guard guard;
    private final Folders folders;
    private final TableFormats tables;
    private final StableTree tree;
    private final List<Glob> globs = new ArrayList<>();
    private final NavigableMap<String, Entry> files = new TreeMap<>();
    private final Map<String, Entry> hidden = new TreeMap<>();
    private final Map<Location, Entry> markers = new HashMap<>();
    private final Set<Location> seals = new HashSet<>();
    private final Set<Location> staging = new HashSet<>();
    private final Set<Location> partlyListed = new HashSet<>();
    private boolean folderExists;
    private int matches;
    private int skippedFolders;

    public Walk(Store store, Guard guard) {
        this.store = store;
        this.guard = guard;
        this.folders = new Folders(store);
        this.tables = new TableFormats(store, guard, folders);
        this.tree = new StableTree(store, guard);
    }

    /** Adds the files of the first reading of a pattern without braces that matches anything, and says whether one does. */
    public boolean add(Location pattern) throws IOException {
        for (Glob glob : Glob.readings(pattern)) {
            int before = matches;
            globs.add(glob);
            Entry base = base(glob).orElse(null);
            if (base != null) {
                folderExists |= base.isFolder() && !glob.hasWildcards();
                visit(glob, base);
                if (matches > before || !glob.hasWildcards()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the matches, sorted by path. */
    public Collection<Entry> files() {
        return files.values();
    }

    Collection<Entry> filesBelow(Location folder) {
        // The character after the slash is the zero.
        return files.subMap(folder.path() + "/", folder.path() + "0").values();
    }

    /** Returns the files and folders that were left out only because their names are hidden. */
    List<Entry> hidden() {
        return hidden.values().stream()
                .filter(entry -> globs.stream()
                        .noneMatch(glob -> glob.base().contains(entry.location()) && glob.leadsTo(entry, false)))
                .toList();
    }

    /** Returns the {@code _SUCCESS} files that were seen, by their folders. */
    Map<Location, Entry> markers() {
        return markers;
    }

    boolean hasSeenSeal(Location seal) {
        return seals.contains(seal);
    }

    /** Returns the folders of a bucket in which a write has staged parts. */
    Set<Location> staging() {
        return staging;
    }

    /** Returns the folders that were listed by a prefix, so that their markers were not seen. */
    Set<Location> partlyListed() {
        return partlyListed;
    }

    boolean folderExists() {
        return folderExists;
    }

    /** Whether the pattern matches a file that the walk did not see. */
    boolean hasMissed(Location file) {
        return !files.containsKey(file.path()) && globs.stream().anyMatch(glob -> glob.matches(file));
    }

    private Optional<Entry> base(Glob glob) throws IOException {
        Location base = guard.check(glob.base());
        if (!(store instanceof FlatStore flat)) {
            return tree.read(glob, (folder, children) -> {
                folders.remember(folder, children);
                // A table is refused before all its partitions are listed.
                if (glob.matches(folder)) {
                    tables.children(folder);
                    tables.requireReadable(folder, base);
                }
            });
        }
        if (glob.hasWildcards()) {
            return Optional.of(Entry.folder(base));
        }
        try {
            Optional<Entry> file = flat.file(base).filter(found -> found.size() > 0);
            if (file.isPresent()) {
                return file;
            }
        } catch (AccessDeniedException e) {
            // The rights may begin below this name. If it is no folder, stat reports the refusal.
        }
        folders.fetch(base, "");
        return folders.isFetched(base) ? Optional.of(Entry.folder(base)) : store.stat(base);
    }

    private void visit(Glob glob, Entry entry) throws IOException {
        Location location = entry.location();
        if (entry.isFolder()) {
            visitFolder(glob, guard.check(location));
        } else if (!location.equals(glob.base()) || !glob.hasWildcards()) {
            files.put(guard.check(location).path(), entry);
            matches++;
            // A file that is named by itself is read as it is, wherever it lies.
            if (!location.equals(glob.base())) {
                tables.requireReadable(location.parent(), glob.base());
                tables.checkMatchedFile(location);
            }
        }
    }

    private void visitFolder(Glob glob, Location folder) throws IOException {
        List<Entry> children = children(glob, folder);
        if (glob.matches(folder)) {
            tables.requireReadable(folder, glob.base());
        }
        List<Location> wanted = new ArrayList<>();
        List<Location> unwanted = new ArrayList<>();
        for (Entry child : children) {
            boolean isWanted = glob.leadsTo(child, false);
            if (child.isFolder()) {
                (isWanted ? wanted : unwanted).add(child.location());
            } else if (isWanted) {
                visit(glob, child);
            }
            if (!isWanted && Glob.isHidden(child.location().name()) && glob.leadsTo(child, true)) {
                hidden.put(child.location().path(), child);
            }
            if (!child.isFolder() && store instanceof FlatStore) {
                noteBookkeeping(folder, child);
            }
        }
        skippedFolders += unwanted.size();
        visitSubfolders(glob, wanted, unwanted);
    }

    private void noteBookkeeping(Location folder, Entry file) {
        if (file.location().name().equals(Committer.MARKER)) {
            markers.put(folder, file);
        } else if (Manifest.isSeal(file.location())) {
            seals.add(file.location());
        } else if (Manifest.isStaged(file.location())) {
            staging.add(folder);
        }
    }

    private void visitSubfolders(Glob glob, List<Location> wanted, List<Location> unwanted) throws IOException {
        if (wanted.size() > 1
                && wanted.stream().allMatch(folder -> folder.name().contains("=") || glob.needsAllBelow(folder))) {
            folders.fetchTogether(wanted, unwanted);
        }
        int skippedBefore = skippedFolders;
        for (int i = 0; i < wanted.size(); i++) {
            if (i == 1
                    && wanted.size() >= MANY_FOLDERS
                    && skippedFolders == skippedBefore
                    && !folders.isFetched(wanted.get(i))) {
                folders.fetchTogether(wanted, unwanted);
            }
            visitFolder(glob, guard.check(wanted.get(i)));
        }
    }

    private List<Entry> children(Glob glob, Location folder) throws IOException {
        if (glob.needsAllBelow(folder)) {
            folders.fetch(folder, "");
        }
        // A prefix that ends with the key of partitions would exclude only the markers, which then cost requests.
        boolean narrows = folder.equals(glob.base())
                && !glob.prefix().isEmpty()
                && !glob.prefix().endsWith("=");
        if (narrows && store instanceof FlatStore flat) {
            try {
                List<Entry> children = flat.children(folder, glob.prefix());
                partlyListed.add(folder);
                return children;
            } catch (AccessDeniedException e) {
                // A policy may allow exactly the folder as a prefix.
            }
        }
        return tables.children(folder);
    }
}
