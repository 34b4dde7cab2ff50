package io.akkord.storage.internal;

import io.akkord.storage.internal.store.Concurrently;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The manifests that decide which files of a walk through a bucket are committed. */
record Manifests(Map<Location, Manifest> byFolder) {
    static final Manifests NONE = new Manifests(Map.of());

    static Manifests after(Walk walk, Store store) throws IOException {
        if (!(store instanceof FlatStore flat)) {
            return NONE;
        }
        Set<Location> outputs = new TreeSet<>(Comparator.comparing(Location::path));
        walk.files().forEach(file -> Manifest.folderOf(file.location()).ifPresent(outputs::add));
        Map<Location, Entry> markers = new HashMap<>(walk.markers());
        markers.values().removeIf(marker -> marker.size() == 0);
        for (Location folder : walk.partlyListed()) {
            try {
                flat.file(folder.resolve(Committer.MARKER)).ifPresent(marker -> markers.put(folder, marker));
            } catch (AccessDeniedException e) {
                // Rights for a prefix give this answer for a missing key. A folder with parts is asked again below.
            }
        }
        outputs.addAll(markers.keySet());
        outputs.addAll(walk.staging());
        Map<Location, Manifest> manifests = new HashMap<>();
        for (Entry marker : markers.values()) {
            sealed(marker, walk)
                    .ifPresent(manifest -> manifests.put(marker.location().parent(), manifest));
        }
        List<Location> unsealed = outputs.stream()
                .filter(folder -> !manifests.containsKey(folder))
                .toList();
        Iterator<Location> folders = unsealed.iterator();
        for (Optional<Manifest> read : Concurrently.map(unsealed, folder -> {
            Entry marker = markers.get(folder);
            return marker == null ? Manifest.read(store, folder) : Manifest.read(store, marker);
        })) {
            Location folder = folders.next();
            read.ifPresent(manifest -> manifests.put(folder, manifest));
        }
        return new Manifests(manifests);
    }

    /** Returns what a manifest says, without fetching it, if its seal confirms the files that the walk saw. */
    private static Optional<Manifest> sealed(Entry marker, Walk walk) {
        Location folder = marker.location().parent();
        Set<String> seen = walk.filesBelow(folder).stream()
                .map(file -> folder.relative(file.location()))
                .collect(Collectors.toSet());
        return walk.hasSeenSeal(Manifest.seal(marker, seen))
                ? Optional.of(new Manifest(marker.version(), seen, Set.of(), List.of()))
                : Optional.empty();
    }

    /** Whether a walk saw exactly those parts of these manifests that its pattern matches. */
    boolean agreeWith(Walk walk) {
        Set<Location> parts = all(Manifest::parts);
        return parts.stream().noneMatch(walk::hasMissed)
                && walk.files().stream().map(Entry::location).allMatch(parts::contains);
    }

    /** Fails if the walk did not see a matching part, unless a later commit of another directory has replaced it. */
    void requireComplete(Walk walk) throws FileSystemException {
        Set<Location> doomed = all(Manifest::doomed);
        for (Map.Entry<Location, Manifest> output : byFolder.entrySet()) {
            Location folder = output.getKey();
            for (String path : output.getValue().parts()) {
                Location part = folder.resolve(path);
                if (walk.hasMissed(part)
                        && !doomed.contains(part)
                        && nearestOutput(part).equals(folder)) {
                    throw new FileSystemException(
                            part.toString(),
                            null,
                            "is missing, although " + folder.resolve(Committer.MARKER)
                                    + " lists it; restore the file or write the directory again, or remove the"
                                    + " file's line from that list if you deleted it on purpose");
                }
            }
        }
    }

    private Location nearestOutput(Location part) {
        Location folder = part.parent();
        return byFolder.containsKey(folder) || folder.path().isEmpty() ? folder : nearestOutput(folder);
    }

    List<Entry> committed(Collection<Entry> files) {
        Set<Location> parts = all(Manifest::parts);
        Set<Location> doomed = all(Manifest::doomed);
        return files.stream()
                .filter(file -> !doomed.contains(file.location()))
                .filter(file -> parts.contains(file.location())
                        || Manifest.folderOf(file.location()).isEmpty())
                .toList();
    }

    private Set<Location> all(Function<Manifest, Set<String>> paths) {
        Set<Location> all = new HashSet<>();
        byFolder.forEach((folder, manifest) -> paths.apply(manifest).forEach(path -> all.add(folder.resolve(path))));
        return all;
    }
}
