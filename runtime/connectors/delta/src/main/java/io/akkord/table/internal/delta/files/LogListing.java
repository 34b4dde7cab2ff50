package io.akkord.table.internal.delta.files;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.StorageAccess;
import io.akkord.storage.internal.store.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a log by their names, listed from the last checkpoint, and further back only on demand. The newest version is
 * fixed by the first listing. For one thread.
 *
 * <p>Azure cannot begin a listing at a name, so the log is listed in blocks of versions whose names have a common prefix.
 */
public final class LogListing {
    public static final String LAST_CHECKPOINT = "_last_checkpoint";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern COMMIT = Pattern.compile("0{2}\\d{18}\\.json");
    private static final Pattern CHECKPOINT = Pattern.compile(
            "0{2}\\d{18}\\.checkpoint(?:\\.parquet|\\.\\d{10}\\.(\\d{10})\\.parquet|\\.[-\\p{XDigit}]{36}\\.(?:json|parquet))");
    private static final int DIGITS = 20;
    private static final int BLOCK = 100;
    private static final int DIGITS_OF_A_BLOCK = DIGITS - 2;

    /** A page of a complete listing holds about as many versions as this number of blocks. */
    private static final int MAX_BLOCKS = 10;

    private final Storage storage;
    private final String folder;
    private final NavigableMap<String, StoredFile> files = new TreeMap<>();
    private JsonNode lastCheckpoint = MissingNode.getInstance();
    private boolean isListed;

    /** No file of this or a later version is left out. */
    private long start;

    public LogListing(Storage storage, String folder) {
        this.storage = storage;
        this.folder = folder;
    }

    /** How the names of the log's files for a version begin. */
    public static String prefix(long version) {
        return String.format(Locale.ROOT, "%020d", version);
    }

    public static boolean isCommit(StoredFile file) {
        return COMMIT.matcher(file.name()).matches();
    }

    public static boolean isCheckpoint(StoredFile file) {
        return CHECKPOINT.matcher(file.name()).matches();
    }

    public static long versionOf(StoredFile file) {
        return Long.parseLong(file.name().substring(0, DIGITS));
    }

    /** Returns what has been listed so far, without a request. */
    public NavigableMap<String, StoredFile> known() {
        return files;
    }

    /** Returns at least the files from the last checkpoint on. */
    public NavigableMap<String, StoredFile> recent() throws IOException {
        if (!isListed) {
            lastCheckpoint = readLastCheckpoint();
            listRecent();
            if (hasGap()) {
                // A listing of a directory may miss a file that appears meanwhile, and yet see the next one.
                long last = lastCommit();
                listRecent();
                files.tailMap(prefix(last + 1)).clear();
            }
            isListed = true;
        }
        return files;
    }

    /** Returns at least the files from a version on. */
    public NavigableMap<String, StoredFile> from(long version) throws IOException {
        recent();
        if (start - version > MAX_BLOCKS * BLOCK) {
            storage.files(folder, 1).stream()
                    .filter(file -> file.name().compareTo(prefix(start)) < 0)
                    .forEach(this::add);
            start = 0;
        }
        for (; start > Math.max(0, version); start -= BLOCK) {
            listBlock(start - BLOCK);
        }
        return files;
    }

    /** Lists all that is needed to read a version. */
    public void reachCheckpointOf(long version) throws IOException {
        from(version);
        for (long earlier : new long[] {version - BLOCK, 0}) {
            if (checkpointUpTo(version).isEmpty()) {
                from(earlier);
            }
        }
    }

    /** The newest version, or -1 if there is no table. */
    public long latest() throws IOException {
        recent();
        return lastCommit();
    }

    /** The content of {@link #LAST_CHECKPOINT}, which is only a hint and may be missing. */
    public JsonNode lastCheckpoint() throws IOException {
        recent();
        return lastCheckpoint;
    }

    /** Returns the newest checkpoint, among those listed so far, that is complete and not after a version. */
    public OptionalLong checkpointUpTo(long version) {
        Map<String, Long> parts = new HashMap<>();
        for (StoredFile file :
                files.headMap(prefix(version + 1), false).descendingMap().values()) {
            Matcher name = CHECKPOINT.matcher(file.name());
            if (name.matches() && file.size() > 0) {
                long needed = name.group(1) == null ? 1 : Long.parseLong(name.group(1));
                if (parts.merge(versionOf(file) + " of " + needed, 1L, Long::sum) == needed) {
                    return OptionalLong.of(versionOf(file));
                }
            }
        }
        return OptionalLong.empty();
    }

    private void listRecent() throws IOException {
        long hinted = lastCheckpoint.path("version").asLong(-1);
        start = hinted - hinted % BLOCK;
        if (hinted < 0 || !listBlocksFromStart() || lastCommit() < hinted) {
            storage.files(folder, 1).forEach(this::add);
            start = 0;
        }
    }

    /** Returns whether the log has ended. The second block is always listed, so that a missing commit cannot pass for the end. */
    private boolean listBlocksFromStart() throws IOException {
        for (long block = start; block < start + MAX_BLOCKS * BLOCK; block += BLOCK) {
            listBlock(block);
            if (block > start && lastCommit() < block + BLOCK - 1) {
                return true;
            }
        }
        return false;
    }

    private void listBlock(long first) throws IOException {
        StorageAccess.INSTANCE
                .filesStartingWith(storage, folder, prefix(first).substring(0, DIGITS_OF_A_BLOCK))
                .forEach(this::add);
    }

    private void add(StoredFile file) {
        files.put(file.name(), file);
    }

    private long lastCommit() {
        return files.descendingMap().values().stream()
                .filter(LogListing::isCommit)
                .mapToLong(LogListing::versionOf)
                .findFirst()
                .orElse(-1);
    }

    private boolean hasGap() {
        List<StoredFile> commits =
                files.values().stream().filter(LogListing::isCommit).toList();
        return !commits.isEmpty() && lastCommit() - versionOf(commits.getFirst()) >= commits.size();
    }

    private JsonNode readLastCheckpoint() throws IOException {
        Optional<StoredFile> file = storage.find(folder + "/" + LAST_CHECKPOINT);
        if (file.isEmpty()) {
            return MissingNode.getInstance();
        }
        try (InputStream in = storage.open(file.get())) {
            return JSON.readTree(in.readAllBytes());
        } catch (Entry.Changed | NoSuchFileException replaced) {
            return readLastCheckpoint();
        } catch (JsonProcessingException damaged) {
            return MissingNode.getInstance();
        }
    }
}
