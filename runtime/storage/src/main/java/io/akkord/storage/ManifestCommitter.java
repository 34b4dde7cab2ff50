package io.akkord.storage;

import io.akkord.storage.OutputFolder.Part;
import io.akkord.storage.store.Entry;
import io.akkord.storage.store.FlatStore;
import io.akkord.storage.store.Location;
import io.akkord.storage.store.Store;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Commits by writing one object, the {@link Manifest}; then deletes what that has replaced. */
record ManifestCommitter(FlatStore store, Location target, OutputFolder output) implements Committer {
    @Override
    public void requireFree() throws IOException {
        if (store.stat(target).filter(found -> !found.isFolder()).isPresent()) {
            throw new FileAlreadyExistsException(
                    target.toString(), null, "is a file; delete it, or write to another directory");
        }
        if (!output.overwrite() && !files().stream().allMatch(this::isTry)) {
            throw Committer.taken(target);
        }
    }

    @Override
    public void write(Part part, Store.Bytes bytes) throws IOException {
        store.write(target.resolve(Manifest.tagged(target, part)), bytes, true);
    }

    @Override
    public void commit(List<Part> parts) throws IOException {
        try {
            if (ours().isEmpty()) {
                publish(parts);
            }
        } catch (FileAlreadyExistsException e) {
            // Another try of this commit may have overtaken.
            if (ours().isEmpty()) {
                throw e;
            }
        }
        cleanUp(ours().orElseThrow(() -> Committer.taken(target)));
        // A second writer, which there should not be, may have deleted some meanwhile.
        requireAll(parts, files());
    }

    private void publish(List<Part> parts) throws IOException {
        requireFree();
        Set<String> condemned =
                Manifest.read(store, target).map(Manifest::doomed).orElse(Set.of());
        Set<String> files = files();
        requireAll(parts, without(files, condemned));
        Set<String> names =
                parts.stream().map(part -> Manifest.tagged(target, part)).collect(Collectors.toSet());
        Manifest manifest = new Manifest(output.id(), names, without(without(files, names), Set.of(MARKER)));
        if (!store.write(target.resolve(MARKER), manifest::writeTo, output.overwrite())) {
            throw Committer.taken(target);
        }
    }

    private void cleanUp(Manifest manifest) throws IOException {
        for (String path : manifest.doomed()) {
            store.deleteFile(target.resolve(path));
        }
        // The names are free again for whoever adds a file.
        if (!manifest.doomed().isEmpty() && ours().isPresent()) {
            store.write(target.resolve(MARKER), new Manifest(manifest.id(), manifest.parts(), Set.of())::writeTo, true);
        }
    }

    private void requireAll(List<Part> parts, Set<String> files) throws IOException {
        for (Part part : parts) {
            if (!files.contains(Manifest.tagged(target, part))) {
                throw Committer.lost(target, part);
            }
        }
    }

    private Optional<Manifest> ours() throws IOException {
        return Manifest.read(store, target).filter(manifest -> manifest.id().equals(output.id()));
    }

    private boolean isTry(String path) {
        return Manifest.folderOf(target.resolve(path)).equals(Optional.of(target));
    }

    private Set<String> files() throws IOException {
        Set<String> paths = new HashSet<>();
        Folders folders = new Folders(store);
        folders.fetch(target, "");
        addFiles(folders, target, paths);
        return paths;
    }

    private void addFiles(Folders folders, Location folder, Set<String> paths) throws IOException {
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
                paths.add(target.relative(child.location()));
            }
        }
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        return all.stream().filter(path -> !some.contains(path)).collect(Collectors.toSet());
    }
}
