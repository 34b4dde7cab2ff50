package io.akkord.storage.internal;

import io.akkord.api.Task;
import io.akkord.api.internal.Surroundings;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.LocalStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.RenamingStore;
import io.akkord.storage.internal.store.Store;
import io.akkord.storage.internal.web.WebStore;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Coordinates tasks that write the files of one directory, so that Akkord's readers see either the complete output or
 * none of it.
 *
 * <p>Writer tasks may crash or run twice. Each attempt writes its own files, and only the files passed to the commit
 * become visible. The previous contents remain until the commit, so the directory may also be the input. All access is
 * subject to {@code akkord.files.allow}.
 *
 * <p>The commit fails if the directory has changed since {@link #open}, so only the first of several overlapping writes
 * succeeds. Open the directory before you read contents that you are going to replace.
 *
 * <pre>{@code
 * Task<OutputFolder> folder = OutputFolder.begin("out", false);
 * Task<List<OutputFolder.Part>> writer =
 *         folder.map(target -> List.of(target.write("part-0.txt", out -> out.write('a'))));
 * List<StoredFile> files = akkord.compute(OutputFolder.commit(folder, List.of(writer)));
 * }</pre>
 *
 * @param url the absolute path or URL of the directory
 * @param overwrite whether the commit may replace existing contents
 * @param id the unique ID of this write; a task generates it, so that every submission of the graph is identical
 */
public record OutputFolder(String url, boolean overwrite, String id) {
    /**
     * Identifies a file that has been written but not yet committed.
     *
     * @param name the file's path relative to the directory
     * @param attempt the ID that distinguishes this attempt from other attempts to write the file
     * @param size the number of bytes that were written, which the commit checks
     */
    public record Part(String name, String attempt, Optional<Long> size) {

        /** Identifies a part whose size is unknown. */
        public Part(String name, String attempt) {
            this(name, attempt, Optional.empty());
        }

        /** Checks that the name is a relative path without hidden segments and that the attempt ID is well-formed. */
        public Part {
            if (Arrays.stream(name.split("/", -1)).anyMatch(step -> step.isEmpty() || Glob.isHidden(step))) {
                throw new IllegalArgumentException(
                        "'" + name + "' cannot be a part of an output directory: it must be a relative path without"
                                + " hidden names");
            }
            requireDrawn(attempt);
        }
    }

    /** Checks that the ID is well-formed. Obtain instances from {@link #begin} or {@link #open}. */
    public OutputFolder {
        requireDrawn(id);
    }

    /**
     * Returns an impure task that calls {@link #open}. A relative path is resolved against the working directory of the
     * calling program.
     */
    public static Task<OutputFolder> begin(String url, boolean overwrite) {
        return Task.call(OutputFolder::open, Storage.absolute(url), overwrite).impure();
    }

    /** Returns an effect that calls {@link #publish} after all writers have finished. */
    public static Task<List<StoredFile>> commit(Task<OutputFolder> folder, List<Task<List<Part>>> writers) {
        return Task.combine(OutputFolder::publish, folder, Task.gather(writers)).effect();
    }

    /**
     * Starts a write with a new ID. The result must be recorded in the journal, either as the result of an impure task
     * or within the result of a {@code flatMap}.
     *
     * @throws java.nio.file.FileAlreadyExistsException if the destination holds data and {@code overwrite} is
     *     false
     * @throws java.nio.file.FileSystemException if writing would damage a Delta Lake, Iceberg or Hudi table
     */
    public static OutputFolder open(String url, boolean overwrite) throws IOException {
        OutputFolder folder = new OutputFolder(Storage.absolute(url), overwrite, unique());
        Committer committer = folder.checkedCommitter();
        committer.recover();
        committer.requireFree();
        FolderVersion base = overwrite ? committer.version() : FolderVersion.EMPTY;
        return new OutputFolder(folder.url, overwrite, base.newWriteId());
    }

    /**
     * Writes a file that remains invisible until it is committed.
     *
     * @param name a relative path such as {@code year=2026/part-00007.csv}; a store that cannot rename files inserts a
     *     tag before the extension
     * @return the part to pass to the commit
     */
    public Part write(String name, Storage.Content content) throws IOException {
        Part part = new Part(name, unique());
        AtomicLong size = new AtomicLong();
        committer().write(part, out -> content.writeTo(counting(out, size)));
        return new Part(name, part.attempt(), Optional.of(size.get()));
    }

    private static OutputStream counting(OutputStream target, AtomicLong size) {
        return new FilterOutputStream(target) {
            @Override
            public void write(int value) throws IOException {
                out.write(value);
                size.incrementAndGet();
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                size.addAndGet(length);
            }
        };
    }

    /**
     * Commits the parts of all writers as the contents of the directory, and returns its files. This method is
     * idempotent.
     *
     * @throws IllegalArgumentException if two parts have the same name
     * @throws java.nio.file.FileSystemException if another writer has changed the directory since it was opened,
     *     or a part is missing or incomplete; the previous contents then remain
     */
    public static List<StoredFile> publish(OutputFolder folder, List<List<Part>> written) throws IOException {
        Map<String, Part> parts = new TreeMap<>();
        for (Part part : written.stream().flatMap(List::stream).toList()) {
            if (parts.put(part.name(), part) != null) {
                throw new IllegalArgumentException("Two parts of " + folder.url + " are named " + part.name());
            }
        }
        folder.checkedCommitter().commit(List.copyOf(parts.values()));
        return Storage.guarded().list(folder.url);
    }

    /** Returns whether a directory has exactly the files that {@link #publish} has returned. */
    public static boolean holds(String url, List<StoredFile> published) throws IOException {
        try {
            return Storage.guarded().list(url).equals(published);
        } catch (NoSuchFileException _) {
            return published.isEmpty();
        }
    }

    /** Returns a part's original name by removing the tag that is added in stores that cannot rename files. */
    public static String untagged(String name) {
        return Manifest.untagged(name);
    }

    private Committer checkedCommitter() throws IOException {
        Committer committer = committer();
        Storage storage = Storage.guarded();
        Location target = LocalStore.real(StorageAccess.INSTANCE.locate(storage, url));
        StorageAccess.INSTANCE.tableFormats(storage, target).requireWritable(target, overwrite);
        return committer;
    }

    public Committer committer() throws IOException {
        Storage storage = Storage.guarded();
        Location target = LocalStore.real(StorageAccess.INSTANCE.locate(storage, url));
        return committer(StorageAccess.INSTANCE.store(storage, target), target);
    }

    public Committer committer(Store store, Location target) throws IOException {
        if (store instanceof RenamingStore renaming) {
            return new RenameCommitter(renaming, target, this);
        }
        if (store instanceof FlatStore flat) {
            return new ManifestCommitter(flat, target, this);
        }
        throw WebStore.readOnly(target);
    }

    /** It becomes part of a path, and may come from any client. */
    private static void requireDrawn(String tag) {
        if (!isId(tag)) {
            throw new IllegalArgumentException(
                    "'" + tag + "' was not generated by an OutputFolder; get one from begin or open");
        }
    }

    static boolean isId(String text) {
        return text.matches("\\p{XDigit}{16}");
    }

    private static String unique() {
        return HexFormat.of().toHexDigits(Surroundings.uniqueId().getLeastSignificantBits());
    }
}
