package io.akkord.storage.internal;

import io.akkord.storage.internal.OutputFolder.Part;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Commits by replacing one object, the {@link Manifest}, on the condition that nobody else has replaced it. It then
 * deletes the other files that it listed before. Uncommitted parts among these belong to writes that began before this
 * commit, and that therefore can no longer succeed.
 *
 * <p>Other programs ignore the manifest. Tasks therefore stage their parts under hidden names, and the commit begins by copying
 * them to their visible ones. The manifest is replaced only after a listing has shown each copy with its full size.
 */
record ManifestCommitter(FlatStore store, Location target, OutputFolder output) implements Committer {
    @Override
    public FolderVersion version() throws IOException {
        return version(Manifest.read(store, target), files());
    }

    /** Parts are represented by their manifests, because uncommitted ones must not change the version. */
    private FolderVersion version(Optional<Manifest> manifest, Map<String, Entry> files) {
        Set<String> doomed = manifest.map(Manifest::doomed).orElse(Set.of());
        Stream<String> others = files.entrySet().stream()
                .filter(file -> !doomed.contains(file.getKey()))
                .filter(file -> isNestedMarker(file.getKey()) || isForeignData(file.getKey()))
                .map(file -> FolderVersion.describe(file.getKey(), file.getValue()));
        return FolderVersion.of(Stream.concat(manifest.map(Manifest::id).stream(), others));
    }

    @Override
    public void requireFree() throws IOException {
        if (store.stat(target).filter(found -> !found.isFolder()).isPresent()) {
            throw new FileAlreadyExistsException(
                    target.toString(), null, "is a file; delete it, or write to another directory");
        }
        if (!output.overwrite() && !files().keySet().stream().allMatch(this::isLeftOver)) {
            throw Committer.taken(target);
        }
        store.requireConditions(marker());
    }

    @Override
    public void write(Part part, Store.Bytes bytes) throws IOException {
        store.write(target.resolve(Manifest.staged(target, part)), bytes, true);
    }

    @Override
    public void commit(List<Part> parts) throws IOException {
        try {
            publish(parts);
        } catch (FileSystemException e) {
            // Another attempt of this commit may have overtaken this one.
            if (!isCommitted(Manifest.read(store, target))) {
                discardIfOvertaken(parts);
                throw e;
            }
        }
        cleanUp();
        seal();
    }

    /** Other programs would read the copies of a commit that can no longer succeed. */
    private void discardIfOvertaken(List<Part> parts) throws IOException {
        // In this order, a change by another attempt of this commit is not taken for a conflict.
        Map<String, Entry> files = files();
        Optional<Manifest> current = Manifest.read(store, target);
        if (!isCommitted(current) && version(current, files).conflictsWith(output.id())) {
            delete(parts.stream()
                    .flatMap(part -> Stream.of(Manifest.tagged(target, part), Manifest.staged(target, part)))
                    .filter(files::containsKey)
                    .toList());
        }
    }

    private void delete(List<String> paths) throws IOException {
        Concurrently.map(paths, path -> {
            store.deleteFile(target.resolve(path));
            return path;
        });
    }

    private void publish(List<Part> parts) throws IOException {
        Optional<Entry> marker = store.stat(marker());
        Optional<Manifest> current = read(marker);
        if (isCommitted(current)) {
            return;
        }
        byte[] next = successor(current, parts).bytes();
        boolean written = marker.isPresent()
                ? store.replace(marker.get(), next)
                : store.write(marker(), out -> out.write(next), false);
        if (written) {
            return;
        }
        if (store.stat(marker()).equals(marker)) {
            throw new FileSystemException(
                    marker().toString(),
                    null,
                    "has not changed, but the server refused to write it on that condition; check that the server"
                            + " supports conditional writes");
        }
        // This is not yet a conflict, because the preceding commit rewrites its manifest after cleaning up.
        publish(parts);
    }

    private Manifest successor(Optional<Manifest> current, List<Part> parts) throws IOException {
        requireFree();
        Set<String> doomed = current.map(Manifest::doomed).orElse(Set.of());
        Map<String, Entry> files = filesOfBase(current);
        if (copyStaged(parts, without(files, doomed))) {
            files = filesOfBase(current);
        }
        requireAll(parts, Manifest::tagged, without(files, doomed));
        Set<String> names =
                parts.stream().map(part -> Manifest.tagged(target, part)).collect(Collectors.toSet());
        List<String> earlier = current.stream()
                .flatMap(Manifest::commits)
                .limit(REMEMBERED_COMMITS)
                .toList();
        return new Manifest(output.id(), names, without(without(files.keySet(), names), Set.of(MARKER)), earlier);
    }

    /** Lists the files, and fails if another writer has changed them. */
    private Map<String, Entry> filesOfBase(Optional<Manifest> current) throws IOException {
        Map<String, Entry> files = files();
        if (version(current, files).conflictsWith(output.id())) {
            throw Committer.conflict(target);
        }
        return files;
    }

    /** Returns whether any part still had to be copied. Nothing is copied if one is missing. */
    private boolean copyStaged(List<Part> parts, Map<String, Entry> files) throws IOException {
        List<Part> staged =
                parts.stream().filter(part -> !isCopied(part, files)).toList();
        requireAll(staged, Manifest::staged, files);
        Concurrently.map(staged, part -> {
            try {
                store.copy(
                        Objects.requireNonNull(files.get(Manifest.staged(target, part))),
                        target.resolve(Manifest.tagged(target, part)));
                return part;
            } catch (FileSystemException e) {
                // The commit of another writer deletes the staged parts, and servers differ in how they report that.
                throw version().conflictsWith(output.id()) ? Committer.conflict(target) : e;
            }
        });
        return !staged.isEmpty();
    }

    /** An earlier attempt may have left a copy that is still pending, or has failed. */
    private boolean isCopied(Part part, Map<String, Entry> files) {
        Entry copy = files.get(Manifest.tagged(target, part));
        Entry staged = files.get(Manifest.staged(target, part));
        return copy != null && (staged == null || staged.size() == copy.size());
    }

    /** Does nothing after a later commit, which has taken over the remaining files. */
    private void cleanUp() throws IOException {
        Optional<Entry> marker = store.stat(marker());
        Manifest manifest = read(marker).orElse(null);
        if (manifest == null
                || !manifest.id().equals(output.id())
                || manifest.doomed().isEmpty()) {
            return;
        }
        List<String> doomed = new ArrayList<>();
        for (String path : new TreeSet<>(manifest.doomed())) {
            if (!isLaterManifest(path, manifest.doomed())) {
                doomed.add(path);
            }
        }
        delete(doomed);
        // The names are free again for whoever adds a file.
        store.replace(
                marker.orElseThrow(),
                new Manifest(manifest.id(), manifest.parts(), Set.of(), manifest.earlier()).bytes());
    }

    private void seal() throws IOException {
        Entry marker = store.file(marker()).orElse(null);
        Manifest manifest = marker == null ? null : Manifest.read(store, marker).orElse(null);
        // If the manifest was replaced before it was read, the seal is of a version that no reader sees again.
        if (marker != null
                && manifest != null
                && manifest.id().equals(output.id())
                && manifest.doomed().isEmpty()) {
            store.write(Manifest.seal(marker, manifest.parts()), out -> {}, true);
        }
    }

    /** Whether this is the manifest of a subdirectory that was written again while the clean-up was interrupted. */
    private boolean isLaterManifest(String path, Set<String> doomed) throws IOException {
        if (!isNestedMarker(path)) {
            return false;
        }
        Location folder = target.resolve(path).parent();
        for (String part : Manifest.read(store, folder).map(Manifest::parts).orElse(Set.of())) {
            Location file = folder.resolve(part);
            if (!doomed.contains(target.relative(file)) && store.file(file).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private void requireAll(List<Part> parts, BiFunction<Location, Part, String> naming, Map<String, Entry> files)
            throws IOException {
        for (Part part : parts) {
            Entry file = files.get(naming.apply(target, part));
            if (file == null) {
                throw version().conflictsWith(output.id()) ? Committer.conflict(target) : Committer.lost(target, part);
            }
            Committer.requireComplete(target, part, file);
        }
    }

    @Override
    public List<String> commits() throws IOException {
        return Manifest.read(store, target).stream().flatMap(Manifest::commits).toList();
    }

    private boolean isCommitted(Optional<Manifest> current) {
        return current.stream().flatMap(Manifest::commits).anyMatch(output.id()::equals);
    }

    private Optional<Manifest> read(Optional<Entry> marker) throws IOException {
        return marker.isEmpty() ? Optional.empty() : Manifest.read(store, marker.get());
    }

    private Location marker() {
        return target.resolve(MARKER);
    }

    private static boolean isNestedMarker(String path) {
        return path.endsWith("/" + MARKER);
    }

    private boolean isForeignData(String path) {
        return Stream.of(path.split("/")).noneMatch(Glob::isHidden)
                && Manifest.folderOf(target.resolve(path)).isEmpty();
    }

    private boolean isLeftOver(String path) {
        Location file = target.resolve(path);
        return Manifest.folderOf(file).equals(Optional.of(target))
                || Manifest.isSeal(file)
                || file.name().startsWith(FlatStore.PROBE);
    }

    private Map<String, Entry> files() throws IOException {
        Map<String, Entry> paths = new HashMap<>();
        Folders folders = new Folders(store);
        folders.fetch(target, "");
        addFiles(folders, target, paths);
        return paths;
    }

    private void addFiles(Folders folders, Location folder, Map<String, Entry> paths) throws IOException {
        for (Entry child : folders.children(folder)) {
            if (child.isFolder()) {
                addFiles(folders, child.location(), paths);
            } else if (!child.location().equals(child.location().withSingleSlashes())) {
                throw new FileSystemException(
                        child.location().toString(),
                        null,
                        "has a key that is not a valid path, so it cannot be replaced; delete it, or write"
                                + " to another directory");
            } else {
                paths.put(target.relative(child.location()), child);
            }
        }
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        return all.stream().filter(path -> !some.contains(path)).collect(Collectors.toSet());
    }

    private static Map<String, Entry> without(Map<String, Entry> files, Set<String> paths) {
        Map<String, Entry> rest = new HashMap<>(files);
        rest.keySet().removeAll(paths);
        return rest;
    }
}
