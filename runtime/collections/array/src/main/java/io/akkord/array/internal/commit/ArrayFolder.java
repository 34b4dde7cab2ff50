package io.akkord.array.internal.commit;

import io.akkord.api.internal.scratch.Fsync;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directory of an array. Besides the array's files, it holds hidden ones of writes that have not ended. */
public record ArrayFolder(Storage storage, Location location, Format format) {
    /** How the name of a waiting file begins if its write may not replace an array. */
    public static final String NEW = ".new-";

    /** How it begins if the write may. */
    public static final String REPLACEMENT = ".part-";

    /** How the name of a file of the former array begins during a commit. */
    static final String OLD = ".old-";

    /** Says that chunks without metadata are those of a write, and nobody's data. */
    static final String UNFINISHED = ".unfinished";

    /** Which files make an array. Readers see no array without one of its heads. */
    public enum Format {
        ZARR(List.of(".zarray", "zarr.json"), "\\.zarray|\\.zattrs|zarr\\.json|(c|\\d+)([./]\\d+)*"),
        /** Dask describes the chunks of its stacks in the file "info". */
        STACK(List.of("0.npy"), "(0|[1-9]\\d*)\\.npy|info");

        private final List<String> heads;
        private final Pattern names;

        Format(List<String> heads, String names) {
            this.heads = heads;
            this.names = Pattern.compile(names);
        }

        boolean isHead(String path) {
            return heads.contains(path);
        }

        boolean owns(String path) {
            return names.matcher(path).matches();
        }
    }

    /** Whether a name is that of a file which a write keeps beside an array. */
    public static boolean isTemporary(String name) {
        return isWaiting(name) || name.startsWith(OLD) || name.equals(UNFINISHED) || name.equals(CommitLock.NAME);
    }

    static boolean isWaiting(String name) {
        return name.startsWith(NEW) || name.startsWith(REPLACEMENT);
    }

    /** Returns the files by their paths within the directory. */
    Map<String, StoredFile> files() throws IOException {
        Map<String, StoredFile> files = new HashMap<>();
        for (StoredFile file : storage.files(location.url(), format == Format.ZARR ? Integer.MAX_VALUE : 1)) {
            files.put(pathOf(file.url()), file);
        }
        return files;
    }

    public String pathOf(String url) {
        return location.relative(Location.of(url));
    }

    public String urlOf(String path) {
        return location.resolve(path).url();
    }

    /** Returns whether there is an array to replace, and fails if there is anything that this write may not replace. */
    public boolean requireWritable(boolean mayReplace) throws IOException {
        return requireWritable(files().keySet(), mayReplace);
    }

    boolean requireWritable(Set<String> paths, boolean mayReplace) throws IOException {
        if (storage.find(location.url()).isPresent()) {
            throw new FileAlreadyExistsException(null, null, "it is a file; save to another directory");
        }
        for (String path : format == Format.ZARR ? paths : Set.<String>of()) {
            if (!format.owns(path) && !isIgnored(path)) {
                throw new FileAlreadyExistsException(
                        null,
                        null,
                        "it holds " + path + ", which is no part of a Zarr array; save to another directory");
            }
        }
        boolean isUnfinished = paths.contains(UNFINISHED) || paths.contains(CommitLock.NAME);
        boolean hasArray = paths.stream()
                .anyMatch(path -> format.isHead(path) || path.startsWith(OLD) || (format.owns(path) && !isUnfinished));
        if (hasArray && !mayReplace) {
            throw taken();
        }
        return hasArray;
    }

    /** The files of a stack are numbered without a gap, so one such as {@code 2024.npy} is somebody else's. */
    void requireNoStray(Set<String> paths) throws IOException {
        Set<String> strays = new TreeSet<>(paths);
        strays.removeIf(path -> format != Format.STACK || !format.owns(path) || !path.endsWith(".npy"));
        for (int number = 0; strays.remove(number + ".npy"); number++) {
            // It belongs to the stack.
        }
        if (!strays.isEmpty() && paths.stream().noneMatch(path -> path.startsWith(OLD))) {
            throw new FileAlreadyExistsException(
                    null,
                    null,
                    "it holds " + strays.iterator().next()
                            + ", which is no part of a stack; save to another directory");
        }
    }

    /** Hidden files do not count, unless they show that a directory with the name of a chunk is another array or a group. */
    private static boolean isIgnored(String path) {
        return path.startsWith(".")
                || (path.contains("/.") && !path.endsWith("/.zarray") && !path.endsWith("/.zgroup"));
    }

    public static IOException taken() {
        return new FileAlreadyExistsException(
                null,
                null,
                "an array exists there already; save to another directory, or overwrite it with"
                        + " ChunkedArrays.overwrite(), ZarrArrays.replacing or NumpyFiles.replacingStack");
    }

    /** Lets a later write take the place of one that puts its chunks in place at once, and then fails. */
    public void markUnfinished() throws IOException {
        storage.write(urlOf(UNFINISHED), _ -> {});
    }

    /** Makes the names of moved files outlast a power loss, which a move on a local disk does not do by itself. */
    void sync(Stream<String> paths) throws IOException {
        if (location.isLocal()) {
            for (Location folder : paths.flatMap(path ->
                            Stream.iterate(location.resolve(path), below -> !below.equals(location), Location::parent))
                    .map(Location::parent)
                    .distinct()
                    .toList()) {
                Fsync.folder(folder.toPath());
            }
        }
    }

    /** With another number of axes, a chunk needs the name of what was a directory. */
    void deleteEmptyChunkFolders() throws IOException {
        if (format == Format.ZARR) {
            Set<String> used = files().keySet().stream()
                    .filter(format::owns)
                    .map(path -> path.split("/")[0])
                    .collect(Collectors.toSet());
            for (String name : storage.names(location.url())) {
                if (format.owns(name) && !used.contains(name)) {
                    storage.delete(urlOf(name));
                }
            }
        }
    }
}
