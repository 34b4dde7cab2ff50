package io.akkord.storage;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.storage.internal.DoubleSlashes;
import io.akkord.storage.internal.Folders;
import io.akkord.storage.internal.Listing;
import io.akkord.storage.internal.RangeStream;
import io.akkord.storage.internal.Stores;
import io.akkord.storage.internal.TableFormats;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.LocalStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.OutageWaits;
import io.akkord.storage.internal.store.Store;
import io.akkord.storage.internal.store.Variables;
import io.akkord.storage.internal.web.SignedUrls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes files by path or URL, on local disks, in object stores and on HDFS, and reads files from web
 * servers. Instances are thread-safe, and all I/O methods block. Inside a task, use {@link #guarded}.
 *
 * <p>A missing file causes a {@link NoSuchFileException}, a forbidden location an
 * {@link java.nio.file.AccessDeniedException}, and a malformed URL an {@link IllegalArgumentException}. Every message
 * includes the file name.
 *
 * <pre>{@code
 * Storage storage = Storage.unguarded();
 * for (StoredFile file : storage.list("s3://shop/sales")) {
 *     try (var in = storage.open(file)) {
 *         System.out.println(file.name() + ": " + in.readAllBytes().length);
 *     }
 * }
 * }</pre>
 */
public final class Storage {
    private static final Pattern URL = Pattern.compile("(?i)[a-z][a-z0-9+-]+://|file:/");
    private static final System.Logger LOG = System.getLogger(Storage.class.getName());

    private final Guard guard;
    private final @Nullable OutageWaits waits;

    /** Supplies the bytes of a file that is being written. */
    @FunctionalInterface
    public interface Content {
        /**
         * Writes the entire contents to the stream, and may close it. This method is called at most once per write. If
         * it throws, no file is created.
         */
        void writeTo(OutputStream out) throws IOException;

        /** Returns content that copies a local file, leaving the original in place. */
        static Content of(Path file) {
            return out -> Files.copy(file, out);
        }

        /** Returns content that writes the given array, which is not copied. */
        static Content of(byte[] bytes) {
            return out -> out.write(bytes);
        }
    }

    private Storage(Guard guard, @Nullable OutageWaits waits) {
        this.guard = guard;
        this.waits = waits;
    }

    /**
     * Returns an instance for use in tasks, restricted to the locations in the worker's {@code akkord.files.allow}
     * setting. It waits while a bucket or HDFS is unreachable, until the task is interrupted.
     */
    public static Storage guarded() {
        return allowing(WorkerEnvironment.current().allowedFiles());
    }

    /**
     * Returns an instance that ignores {@code akkord.files.allow} and can access everything that this process can. It
     * retries an unreachable server only for a limited time, even in a task.
     */
    public static Storage unguarded() {
        return new Storage(new Guard(List.of("*")), null);
    }

    /**
     * Returns an instance restricted to the given directories and URL prefixes. The restriction also applies to the
     * targets of symbolic links and redirects.
     */
    public static Storage allowing(List<String> folders) {
        return new Storage(new Guard(folders), OutageWaits.ofThisThread());
    }

    /**
     * Returns the absolute form of a URL, path or pattern, which is independent of the working directory. Local
     * locations are returned as plain paths. The query of a signed URL is replaced with a digest, so that the result can be
     * stored; this process can still read it. This method performs no I/O.
     */
    public static String absolute(String url) {
        return SignedUrls.storable(Location.of(url));
    }

    /** Returns whether a string has the form of a URL rather than a plain path. */
    public static boolean isUrl(String text) {
        return URL.matcher(text).lookingAt();
    }

    /** Resolves a relative path against the path or URL of a directory. */
    public static String resolve(String folder, String relative) {
        return Location.of(folder).resolve(relative).url();
    }

    /**
     * Returns the files that match a pattern, sorted by URL. A directory matches all files below it.
     *
     * <p>The wildcards {@code *} and {@code ?} match within one name, {@code **} matches any number of directories, and
     * {@code {a,b}} matches either alternative. Brackets such as {@code [0-9]} form a character class, unless the
     * pattern matches names that contain the brackets literally.
     *
     * <p>Names that start with {@code .} or {@code _}, or end in {@code .crc}, are skipped unless the pattern includes
     * these characters explicitly. A warning is logged if a skipped name looks like data. Uncommitted output is also
     * skipped.
     *
     * @return the matching files; empty only for a directory without files
     * @throws NoSuchFileException if nothing matches
     * @throws java.nio.file.FileSystemException if a directory or wildcard reaches into a Delta Lake, Iceberg or Hudi
     *     table
     */
    public List<StoredFile> list(String pattern) throws IOException {
        Listing listing = Listing.of(this, pattern);
        listing.warnings().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        return listing.files();
    }

    /**
     * Returns the sorted names of a directory's direct children, including hidden files and subdirectories. The list is
     * empty if the directory does not exist.
     */
    public List<String> names(String folder) throws IOException {
        Location location = locate(folder);
        return store(location).children(location).stream()
                .map(child -> child.location().name())
                .filter(name -> !Set.of("", ".", "..").contains(name))
                .sorted()
                .toList();
    }

    /**
     * Returns the files in a directory, including hidden files, in unspecified order.
     *
     * @param depth the number of levels to list: 1 for direct children, or {@code Integer.MAX_VALUE} for all
     */
    public List<StoredFile> files(String folder, int depth) throws IOException {
        Location location = locate(folder);
        Folders folders = new Folders(store(location));
        if (depth == Integer.MAX_VALUE) {
            folders.fetch(location, "");
        }
        return files(folders, location, depth);
    }

    /**
     * Returns the files directly in a directory whose names begin with a prefix, in unspecified order. In a bucket, other
     * files add nothing to the cost.
     */
    List<StoredFile> filesStartingWith(String folder, String prefix) throws IOException {
        Location location = locate(folder);
        Store store = store(location);
        Folders folders = new Folders(store);
        folders.remember(location, store.children(location, prefix));
        return files(folders, location, 1);
    }

    private List<StoredFile> files(Folders folders, Location folder, int depth) throws IOException {
        List<StoredFile> files = new ArrayList<>();
        for (Entry child : folders.children(folder)) {
            if (!child.isFolder()) {
                // The hidden draft of a concurrent writer may vanish between the listing and the look at its size.
                if (child.size() >= 0 || !child.location().name().matches("\\..*\\.tmp")) {
                    files.add(StoredFile.of(child));
                }
            } else if (depth > 1) {
                files.addAll(files(folders, guard.check(child.location()), depth - 1));
            }
        }
        return files;
    }

    /**
     * Returns the size and version of the file at a URL. Wildcards are not expanded.
     *
     * @throws NoSuchFileException if the URL does not refer to a file
     */
    public StoredFile stat(String url) throws IOException {
        return find(url)
                .orElseThrow(() -> new NoSuchFileException(Location.of(url).toString(), null, "no such file"));
    }

    /**
     * Returns the file at a URL, or an empty optional if it does not exist or is a directory. Wildcards are not
     * expanded.
     */
    public Optional<StoredFile> find(String url) throws IOException {
        Entry found = DoubleSlashes.find(Location.of(url), this::entry).orElse(null);
        return found == null || found.isFolder() ? Optional.empty() : Optional.of(StoredFile.of(found));
    }

    /** Opens an entire file. See {@link #open(StoredFile, long, long)}. */
    public InputStream open(StoredFile file) throws IOException {
        return open(file, 0, file.size());
    }

    /**
     * Opens an unbuffered stream over a byte range, which is shortened if it extends beyond the end of the file. Always
     * close the stream, because a concurrent change may be detected only on closing.
     *
     * @throws IOException if the file cannot be read or has changed since it was listed
     * @throws IllegalArgumentException if the offset or length is negative
     */
    public InputStream open(StoredFile file, long offset, long length) throws IOException {
        if (offset < 0 || length < 0) {
            throw new IllegalArgumentException("Cannot read " + length + " bytes at " + offset + " of " + file.name());
        }
        long within = Math.max(0, Math.min(length, file.size() - offset));
        return new RangeStream(store(locate(file)), file.entry(), offset, within);
    }

    /**
     * Reads a byte range into an array, which is shorter than requested if the file ends first.
     *
     * @throws IOException if the file cannot be read or has changed since it was listed
     */
    public byte[] read(StoredFile file, long offset, int length) throws IOException {
        try (InputStream in = open(file, offset, length)) {
            byte[] bytes = new byte[(int) Math.max(0, Math.min(length, file.size() - offset))];
            in.readNBytes(bytes, 0, bytes.length);
            return bytes;
        }
    }

    /**
     * Returns when a file was last written, by the clock of its store. In a bucket this takes a request. The result is
     * empty for a web server, and may be empty if the file no longer exists.
     */
    public Optional<Instant> lastModified(StoredFile file) throws IOException {
        return store(locate(file)).lastModified(file.entry());
    }

    /**
     * Returns the path of a local file after checking its version, or an empty optional for a remote file. Call
     * {@link #requireUnchanged} after you have read from the path.
     */
    public Optional<Path> localPath(StoredFile file) throws IOException {
        Location location = locate(file);
        if (!location.isLocal()) {
            return Optional.empty();
        }
        requireUnchanged(file);
        return Optional.of(location.toPath());
    }

    /**
     * Checks that a file still has the version with which it was listed.
     *
     * @throws IOException if the file has been changed or deleted
     */
    public void requireUnchanged(StoredFile file) throws IOException {
        store(locate(file)).requireUnchanged(file.entry());
    }

    /**
     * Creates or replaces a file atomically. A replaced file keeps its permissions. Symbolic links are followed, and
     * missing parent directories are created.
     */
    public void write(String url, Content content) throws IOException {
        Location file = locate(url);
        store(file).write(file, content::writeTo, true);
    }

    /**
     * Creates a file atomically unless it already exists. If several writers compete, one succeeds.
     *
     * <p>In a bucket, the file is limited to 256 MB. If a bucket's response is lost, two writers of identical bytes may
     * both report success.
     *
     * @return true if the file was created, or false if an existing file was left unchanged
     */
    public boolean createIfAbsent(String url, Content content) throws IOException {
        Location file = locate(url);
        return store(file).write(file, content::writeTo, false);
    }

    /**
     * Moves a file, replacing any file at the destination. The move is atomic only on a local disk. In other stores,
     * the file is copied, and deleted once the copy has its size.
     */
    public void move(String from, String to) throws IOException {
        Location source = locate(from);
        Location target = locate(to);
        if (source.isLocal() && target.isLocal() && !Files.isSymbolicLink(target.toPath())) {
            new LocalStore().move(source, target);
        } else if (!isSameFile(source, target)) {
            StoredFile file = stat(from);
            copy(file, target);
            if (stat(to).size() != file.size()) {
                throw new FileSystemException(
                        target.toString(), null, "is not a complete copy of " + source + ", which is therefore kept");
            }
            delete(from);
        }
    }

    /** A server's copy is checked by its size, which proves nothing if the name is taken. */
    private void copy(StoredFile file, Location target) throws IOException {
        Entry source = file.entry();
        if (store(target) instanceof FlatStore bucket
                && source.location().withPath("").equals(target.withPath(""))
                && find(target.url()).isEmpty()) {
            bucket.copy(source, target);
            return;
        }
        write(target.url(), out -> {
            try (InputStream in = open(file)) {
                in.transferTo(out);
            }
        });
    }

    private static boolean isSameFile(Location one, Location other) throws IOException {
        return one.equals(other)
                || (other.isLocal()
                        && Files.exists(other.toPath())
                        && LocalStore.real(one).equals(LocalStore.real(other)));
    }

    /** Deletes a file, or a directory with all of its contents. Does nothing if the location does not exist. */
    public void delete(String url) throws IOException {
        Location location = locate(url);
        store(location).delete(location);
    }

    Location locate(String url) throws IOException {
        Location spelled = Location.of(url);
        if (spelled.hasEmptyName()) {
            DoubleSlashes.find(spelled, this::entry);
        }
        return guard.check(spelled);
    }

    private Optional<Entry> entry(Location location) throws IOException {
        return store(guard.check(location)).stat(location);
    }

    private Location locate(StoredFile file) throws IOException {
        return guard.check(file.entry().location());
    }

    Guard guard() {
        return guard;
    }

    Store store(Location location) throws IOException {
        return Stores.of(location, guard, Variables.OF_PROCESS, waits);
    }

    TableFormats tableFormats(Location location) throws IOException {
        Store store = store(location);
        return new TableFormats(store, guard, new Folders(store));
    }
}
