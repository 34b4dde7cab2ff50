package io.akkord.storage;

import io.akkord.api.TaskEnvironment;
import io.akkord.storage.store.Entry;
import io.akkord.storage.store.Guard;
import io.akkord.storage.store.LocalAccess;
import io.akkord.storage.store.LocalStore;
import io.akkord.storage.store.Location;
import io.akkord.storage.store.Store;
import io.akkord.storage.store.Variables;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Files by URL or plain path. For any thread; all calls block.
 *
 * <p>What is missing is a {@link NoSuchFileException}, what is forbidden an {@link java.nio.file.AccessDeniedException}, a malformed
 * URL an {@link IllegalArgumentException}. Every message names the file.
 */
public final class Storage {
    private static final Pattern URL = Pattern.compile("(?i)[a-z][a-z0-9+-]+://|file:/");
    private static final System.Logger LOG = System.getLogger(Storage.class.getName());

    private final Guard guard;

    /** Writes the bytes of a file, once. It may close the stream. If it throws, no file appears. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;

        /** The bytes of a local file, which stays. */
        static Content of(Path file) {
            return out -> Files.copy(file, out);
        }

        static Content of(byte[] bytes) {
            return out -> out.write(bytes);
        }
    }

    private Storage(Guard guard) {
        this.guard = guard;
    }

    /** For tasks: reaches only what {@code akkord.files.allow} of the worker allows. */
    public static Storage guarded() {
        return allowing(TaskEnvironment.current().allowedFiles());
    }

    /**
     * For tasks of arrays and images: {@link #guarded}, but {@link #unguarded} for a local file on a worker whose
     * {@code akkord.files.allow} is empty. Such a worker logs one warning.
     */
    public static Storage guardedUnlessLocal(String url) {
        return Location.of(url).isLocal() ? new Storage(LocalAccess.guard()) : guarded();
    }

    /** Reaches all that this process may. */
    public static Storage unguarded() {
        return allowing(List.of("*"));
    }

    /** Reaches only what lies below these folders and URLs, wherever links and redirects lead. */
    public static Storage allowing(List<String> folders) {
        return new Storage(new Guard(folders));
    }

    /** A URL, path or pattern as it means the same in every process; local ones as plain paths. Touches no file. */
    public static String absolute(String url) {
        return Location.of(url).url();
    }

    /** Whether a text is written as a URL; else it is a path. */
    public static boolean isUrl(String text) {
        return URL.matcher(text).lookingAt();
    }

    /** The URL of something in a folder. */
    public static String resolve(String folder, String relative) {
        return Location.of(folder).resolve(relative).url();
    }

    /**
     * The files of a pattern, sorted by URL. {@code *} and {@code ?} match within a name, {@code **} any folders,
     * <code>{a,b}</code> either. A folder stands for all below it. Unless the pattern spells them so, names that begin
     * with {@code .} or {@code _} or end in {@code .crc} are left out; so is output that is not committed. A warning
     * is logged if a hidden name looks like data. Brackets, as in {@code [0-9]}, are a character class unless the pattern matches
     * names that contain them.
     *
     * @return nothing only for a folder without files
     * @throws NoSuchFileException if nothing matches
     * @throws java.nio.file.FileSystemException if a folder or a wildcard reaches into a table of Delta Lake, Iceberg or Hudi
     */
    public List<StoredFile> list(String pattern) throws IOException {
        Listing listing = Listing.of(this, pattern);
        listing.warnings().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        return listing.files();
    }

    /** The names of the files and folders that lie directly in a folder, hidden ones too, sorted; none if it is missing. */
    public List<String> names(String folder) throws IOException {
        Location location = locate(folder);
        return store(location).children(location).stream()
                .map(child -> child.location().name())
                .filter(name -> !Set.of("", ".", "..").contains(name))
                .sorted()
                .toList();
    }

    /** The files in a folder, hidden ones too, and with a depth above 1 those in its folders; in no order. */
    public List<StoredFile> files(String folder, int depth) throws IOException {
        Location location = locate(folder);
        Folders folders = new Folders(store(location));
        if (depth == Integer.MAX_VALUE) {
            folders.fetch(location, "");
        }
        return files(folders, location, depth);
    }

    private List<StoredFile> files(Folders folders, Location folder, int depth) throws IOException {
        List<StoredFile> files = new ArrayList<>();
        for (Entry child : folders.children(folder)) {
            if (!child.isFolder()) {
                files.add(StoredFile.of(child));
            } else if (depth > 1) {
                files.addAll(files(folders, guard.check(child.location()), depth - 1));
            }
        }
        return files;
    }

    /** The file with exactly this URL. */
    public StoredFile stat(String url) throws IOException {
        return find(url)
                .orElseThrow(() -> new NoSuchFileException(Location.of(url).toString(), null, "no such file"));
    }

    /** The file with exactly this URL; empty if there is none, or a folder. */
    public Optional<StoredFile> find(String url) throws IOException {
        Location spelled = Location.of(url);
        Entry found = spelled.hasEmptyName() ? statAsSpelled(spelled).orElse(null) : null;
        if (found == null) {
            Location location = withSingleSlashes(spelled);
            found = store(location).stat(location).orElse(null);
        }
        return found == null || found.isFolder() ? Optional.empty() : Optional.of(StoredFile.of(found));
    }

    /** All bytes, as {@link #open(StoredFile, long, long)} gives them. */
    public InputStream open(StoredFile file) throws IOException {
        return open(file, 0, file.size());
    }

    /**
     * A range of bytes, shorter where the file ends; not buffered. If the file is no longer that version, then opening,
     * reading or, at the latest, closing fails.
     */
    public InputStream open(StoredFile file, long offset, long length) throws IOException {
        if (offset < 0 || length < 0) {
            throw new IllegalArgumentException("Cannot read " + length + " bytes at " + offset + " of " + file.name());
        }
        long within = Math.max(0, Math.min(length, file.size() - offset));
        return new RangeStream(store(locate(file)), file.entry(), offset, within);
    }

    /** A range of bytes, shorter where the file ends. */
    public byte[] read(StoredFile file, long offset, int length) throws IOException {
        try (InputStream in = open(file, offset, length)) {
            byte[] bytes = new byte[(int) Math.max(0, Math.min(length, file.size() - offset))];
            in.readNBytes(bytes, 0, bytes.length);
            return bytes;
        }
    }

    /** The {@code Content-Type} that a web server declares for a file, which may take a request. Other stores declare none. */
    public Optional<String> contentType(StoredFile file) throws IOException {
        return Optional.of(store(locate(file)).contentType(file.entry())).filter(type -> !type.isEmpty());
    }

    /** The path of a local file, which is still that version. Who reads it calls {@link #requireUnchanged} after that. */
    public Optional<Path> localPath(StoredFile file) throws IOException {
        Location location = locate(file);
        if (!location.isLocal()) {
            return Optional.empty();
        }
        requireUnchanged(file);
        return Optional.of(location.toPath());
    }

    /** Fails if the file is no longer that version. */
    public void requireUnchanged(StoredFile file) throws IOException {
        store(locate(file)).requireUnchanged(file.entry());
    }

    /** Makes a file appear whole or not at all, in place of one that is there, whose permissions it keeps. Links are followed, and folders are made. */
    public void write(String url, Content content) throws IOException {
        Location file = locate(url);
        store(file).write(file, content::writeTo, true);
    }

    /** As {@link #write}, but leaves a file that is there, and then gives false. Of many at once, one wins. */
    public boolean createIfAbsent(String url, Content content) throws IOException {
        Location file = locate(url);
        return store(file).write(file, content::writeTo, false);
    }

    /** Moves a file in place of one that is there. In one step only on a local disk; elsewhere it is copied, then deleted. */
    public void move(String from, String to) throws IOException {
        Location source = locate(from);
        Location target = locate(to);
        if (source.isLocal() && target.isLocal() && !Files.isSymbolicLink(target.toPath())) {
            new LocalStore().move(source, target);
        } else if (!isSameFile(source, target)) {
            StoredFile file = stat(from);
            write(to, out -> {
                try (InputStream in = open(file)) {
                    in.transferTo(out);
                }
            });
            delete(from);
        }
    }

    private static boolean isSameFile(Location one, Location other) throws IOException {
        return one.equals(other)
                || (other.isLocal()
                        && Files.exists(other.toPath())
                        && LocalStore.real(one).equals(LocalStore.real(other)));
    }

    /** Deletes a file, or a folder with all in it, if it is there. */
    public void delete(String url) throws IOException {
        Location location = locate(url);
        store(location).delete(location);
    }

    Location locate(String url) throws IOException {
        Location spelled = Location.of(url);
        return spelled.hasEmptyName() && statAsSpelled(spelled).isPresent() ? spelled : withSingleSlashes(spelled);
    }

    private Optional<Entry> statAsSpelled(Location spelled) throws IOException {
        return DoubleSlashes.search(() -> store(guard.check(spelled)).stat(spelled), Optional.empty());
    }

    private Location withSingleSlashes(Location spelled) throws IOException {
        if (!spelled.hasEmptyName()) {
            return guard.check(spelled);
        }
        DoubleSlashes.warnOnce(spelled);
        return guard.check(spelled.withSingleSlashes());
    }

    private Location locate(StoredFile file) throws IOException {
        return guard.check(Location.of(file.url()));
    }

    Guard guard() {
        return guard;
    }

    Store store(Location location) throws IOException {
        return Stores.of(location, guard, Variables.OF_PROCESS);
    }

    TableFormats tableFormats(Location location) throws IOException {
        Store store = store(location);
        return new TableFormats(store, guard, new Folders(store));
    }
}
