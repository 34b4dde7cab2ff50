package io.akkord.table.internal.delta;

import static io.akkord.table.internal.delta.files.LogListing.prefix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.internal.delta.files.LogListing;
import io.akkord.table.internal.lake.LibraryErrors;
import io.akkord.table.internal.lake.SeekableFile;
import io.akkord.table.schema.TableException;
import io.delta.kernel.TableManager;
import io.delta.kernel.internal.SnapshotImpl;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The files of one Delta table. Commits after the first look at its log are not seen. For one thread. */
final class DeltaLog {
    /** What the kernel is told in place of the table's URL, which it would escape and normalize by Hadoop's rules. */
    static final String ROOT = "akkord:/table";

    static final String FOLDER = ROOT + "/_delta_log/";

    private static final Pattern ABSOLUTE = Pattern.compile("/|[a-zA-Z][-+.\\w]*:/");
    private static final int HEAD_BYTES = 256 << 10;
    private static final int KEPT_HEADS = 128;
    static final ObjectMapper JSON = new ObjectMapper();

    private final Storage storage;
    private final String location;
    private final LogListing listing;
    private final Map<StoredFile, byte[]> heads = new HashMap<>();
    private final Map<String, String> spellings = new HashMap<>();

    DeltaLog(Storage storage, String location) {
        this.storage = storage;
        this.location = location;
        this.listing = new LogListing(storage, location + "/_delta_log");
    }

    String location() {
        return location;
    }

    LogListing listing() {
        return listing;
    }

    /** The newest version, or -1 if there is no table. */
    long latest() throws IOException {
        return listing.latest();
    }

    /** Returns this version, unless its commit has expired, and then the oldest that is still in the log. */
    long oldestFrom(long version) throws IOException {
        return listing.from(version).tailMap(prefix(version)).values().stream()
                .filter(LogListing::isCommit)
                .mapToLong(LogListing::versionOf)
                .findFirst()
                .orElse(version);
    }

    String urlOfCommit(long version) {
        return urlOf(prefix(version) + ".json");
    }

    String urlOf(String name) {
        return location + "/_delta_log/" + name;
    }

    Storage storage() {
        return storage;
    }

    /** Returns false if another writer has taken the version. */
    boolean create(long version, List<? extends JsonNode> actions) throws IOException {
        return storage.createIfAbsent(urlOfCommit(version), out -> {
            for (JsonNode action : actions) {
                out.write(JSON.writeValueAsBytes(action));
                out.write('\n');
            }
        });
    }

    /** The paths that had to be escaped for the kernel, each with its spelling in the log. */
    Map<String, String> spellings() {
        return spellings;
    }

    /** Other readers compare paths as texts, so every action must spell a path as the log does. */
    String spelled(String path) {
        return spellings.getOrDefault(path, path);
    }

    SnapshotImpl snapshot(long version, KernelEngine engine) throws IOException {
        listing.reachCheckpointOf(version);
        try {
            SnapshotImpl snapshot = (SnapshotImpl)
                    TableManager.loadSnapshot(ROOT).atVersion(version).build(engine);
            DeltaFormat.requireReadable(snapshot, location);
            return snapshot;
        } catch (RuntimeException e) {
            throw failure(e);
        }
    }

    long version(Optional<Long> wanted) throws IOException {
        requireTable();
        long version = wanted.orElse(latest());
        if (version < 0 || version > latest() || oldestFrom(version) > version) {
            throw new TableException("The Delta table %s has no version %d; its log has the versions %d to %d"
                    .formatted(location, version, oldestFrom(0), latest()));
        }
        return version;
    }

    /** Goes by the times in the commits, which unlike those of their files survive copying the table. */
    long versionAt(Instant time) throws IOException {
        long version = lastVersionUntil(time, this::timeOf);
        if (version < 0) {
            throw new TableException("The Delta table %s has no version at %s; its log begins at %s"
                    .formatted(location, time, timeOf(commits().getFirst())));
        }
        return version;
    }

    /** Returns the last version that is known to be at least so old, or -1. */
    long lastVersionUntil(long millis) throws IOException {
        return lastVersionUntil(Instant.ofEpochMilli(millis), this::timeOrFileTimeOf);
    }

    private long lastVersionUntil(Instant time, Concurrently.Request<StoredFile, Instant> clock) throws IOException {
        List<StoredFile> commits = commits();
        int low = 0;
        int high = commits.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (clock.apply(commits.get(middle)).isAfter(time)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low == 0 ? -1 : LogListing.versionOf(commits.get(low - 1));
    }

    Instant timeOrFileTimeOf(StoredFile commit) throws IOException {
        Optional<Instant> recorded = recordedTime(new SeekableFile(storage, commit, new byte[0]));
        return recorded.isPresent()
                ? recorded.get()
                : storage.lastModified(commit).orElse(Instant.MAX);
    }

    /**
     * Returns whether the times of the log's files, by which Spark goes, select another version. They select none if all are
     * later, as in a copy.
     */
    boolean filesDisagree(long version, Instant time) throws IOException {
        List<StoredFile> commits = commits();
        StoredFile chosen = commitFile(version);
        if (recordedTime(open(FOLDER + chosen.name()), "inCommitTimestamp").isPresent()) {
            return false;
        }
        int next = commits.indexOf(chosen) + 1;
        return isWrittenAfter(chosen, time)
                ? !isWrittenAfter(commits.getFirst(), time)
                : next < commits.size() && !isWrittenAfter(commits.get(next), time);
    }

    private boolean isWrittenAfter(StoredFile commit, Instant time) throws IOException {
        return storage.lastModified(commit)
                .filter(written -> written.toEpochMilli() > time.toEpochMilli())
                .isPresent();
    }

    private Instant timeOf(StoredFile commit) throws IOException {
        return recordedTime(new SeekableFile(storage, commit, new byte[0]))
                .orElseThrow(() -> new TableException(
                        commit.url() + " does not record when it was committed; choose the version by its number"));
    }

    StoredFile commitFile(long version) throws IOException {
        return find(FOLDER + prefix(version) + ".json");
    }

    Optional<Instant> timeOf(long version) throws IOException {
        return recordedTime(open(FOLDER + prefix(version) + ".json"));
    }

    private static Optional<Instant> recordedTime(InputStream commit) throws IOException {
        return recordedTime(commit, "timestamp");
    }

    /** @param field is read if the commit has no in-commit timestamp */
    private static Optional<Instant> recordedTime(InputStream commit, String field) throws IOException {
        try (MappingIterator<JsonNode> actions = actionsIn(commit)) {
            while (actions.hasNextValue()) {
                JsonNode info = actions.nextValue().path("commitInfo");
                JsonNode time = info.path(info.hasNonNull("inCommitTimestamp") ? "inCommitTimestamp" : field);
                if (time.isIntegralNumber()) {
                    return Optional.of(Instant.ofEpochMilli(time.asLong()));
                }
            }
        }
        return Optional.empty();
    }

    static MappingIterator<JsonNode> actionsIn(InputStream commit) throws IOException {
        return JSON.readerFor(JsonNode.class).readValues(commit);
    }

    /** Lists the whole log. */
    private List<StoredFile> commits() throws IOException {
        requireTable();
        return listing.from(0).values().stream().filter(LogListing::isCommit).toList();
    }

    private void requireTable() throws IOException {
        if (latest() < 0) {
            throw new TableException(location + " is not a Delta table: it has no _delta_log directory with commits");
        }
    }

    /** Returns the URL for the path of a data file, which the log has as a URI. */
    String dataUrl(String recorded) {
        String path = URLDecoder.decode(recorded.replace("+", "%2B"), StandardCharsets.UTF_8);
        return ABSOLUTE.matcher(recorded).lookingAt() ? SeekableFile.urlOf(path) : location + "/" + path;
    }

    /** Files are compared by their names alone, so that no other spelling of a path can make a needed file look unknown. */
    String nameOf(String recorded) {
        return lastName(dataUrl(recorded));
    }

    static String nameOf(StoredFile file) {
        return lastName(file.url());
    }

    private static String lastName(String url) {
        return url.substring(url.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    }

    StoredFile delete(StoredFile file) throws IOException {
        storage.delete(file.url());
        return file;
    }

    StoredFile find(String kernelPath) throws IOException {
        // The listing has used it, and by now it may name a checkpoint that the listing lacks.
        if (kernelPath.equals(FOLDER + LogListing.LAST_CHECKPOINT)) {
            throw new FileNotFoundException(kernelPath);
        }
        StoredFile known =
                kernelPath.startsWith(FOLDER) ? listing.known().get(kernelPath.substring(FOLDER.length())) : null;
        return known != null
                ? known
                : storage.stat(
                        kernelPath.startsWith(ROOT)
                                ? location + kernelPath.substring(ROOT.length())
                                : SeekableFile.urlOf(kernelPath));
    }

    /** The kernel reads the commits twice, from the last back to a checkpoint, so they are fetched ahead and kept. */
    SeekableFile open(String kernelPath) throws IOException {
        StoredFile file = find(kernelPath);
        if (LogListing.isCommit(file) && !heads.containsKey(file)) {
            if (heads.size() > KEPT_HEADS) {
                heads.clear();
            }
            List<StoredFile> ahead = listing.known().headMap(file.name(), true).descendingMap().values().stream()
                    .takeWhile(earlier -> !earlier.name().contains(".checkpoint."))
                    .filter(LogListing::isCommit)
                    .limit(Concurrently.REQUESTS)
                    .toList();
            Iterator<byte[]> fetched = Concurrently.map(ahead, commit -> storage.read(commit, 0, HEAD_BYTES))
                    .iterator();
            ahead.forEach(commit -> heads.put(commit, fetched.next()));
        }
        return new SeekableFile(storage, file, heads.getOrDefault(file, new byte[0]));
    }

    TableException failure(RuntimeException thrown) {
        return LibraryErrors.of("The Delta table " + location, thrown, message -> message.replace(ROOT, location));
    }
}
