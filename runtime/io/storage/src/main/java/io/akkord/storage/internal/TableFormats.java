package io.akkord.storage.internal;

import io.akkord.api.internal.Surroundings;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.LocalStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the folders of Delta Lake, Apache Iceberg and Apache Hudi. Only the metadata of such a table says which of its files
 * are current, so reading them all gives wrong rows, and writing among them damages the table.
 *
 * <p>A folder that a walk has listed is judged by that listing. Other folders, such as those above the start of a pattern, are
 * not listed, because they may be huge. They are asked for the markers, which in a bucket takes a request for each. A reader
 * of a bucket therefore looks above a folder only if its name is one that tables give to their subfolders. A folder that may not
 * be looked at counts as ordinary. An instance serves one operation, in one thread.
 */
public final class TableFormats {
    private static final String DELTA_LOG = "_delta_log";
    private static final String HUDI_TIMELINE = ".hoodie";
    private static final String HUDI_PARTITION = ".hoodie_partition_metadata";
    private static final String ICEBERG_METADATA = "metadata";
    private static final Pattern ICEBERG_FILE = Pattern.compile("version-hint\\.text|snap-\\d+-.+\\.avro"
            + "|(v\\d+|\\d+-[\\p{XDigit}-]{36})(\\.gz)?\\.metadata\\.json(\\.gz)?");

    /** How Iceberg's libraries for Java and Python name a data file: partition, task, the UUID of the write, and a count. */
    private static final Pattern ICEBERG_DATA_FILE = Pattern.compile(
            "\\d{5}-\\d+-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}(-.+)?\\.(parquet|orc|avro)");

    /** How Hudi names a base file: the file's id, a write token, and the time of the commit. */
    private static final Pattern HUDI_DATA_FILE =
            Pattern.compile("[\\p{XDigit}-]{36,}_\\d+-\\d+-\\d+_\\d{14,17}\\.(parquet|orc)");

    /** Partitions by key or by date, Delta Lake's random prefixes, Iceberg's two folders, and hidden folders. */
    private static final Pattern SUBFOLDER_OF_TABLE =
            Pattern.compile("(?s).*=.*|[\\d-]+|\\p{Alnum}{2}|data|metadata|[_.].*");

    private static final String TRUSTS_PARTITIONS = "AKKORD_STORAGE_TRUST_PARTITIONS";

    private static final int MOST_REMEMBERED = 1_000;

    /** Remote folders to which this process may append. A sink asks before each batch, which would cost requests. */
    private static final Set<Location> APPENDABLE = ConcurrentHashMap.newKeySet();

    /** A table format. Its text is the name of its project. */
    public enum Format {
        DELTA("Delta Lake"),
        ICEBERG("Apache Iceberg"),
        HUDI("Apache Hudi");

        private final String title;

        Format(String title) {
            this.title = title;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    /** A folder or a pattern reaches into a table, whose files must not be read as plain files. */
    public static final class TableFolderException extends FileSystemException {
        private final Format format;
        private final @Nullable String root;

        private TableFolderException(Table table) {
            super(null, null, table.cannotBeRead());
            this.format = table.format();
            this.root = table.root().orElse(null);
        }

        public Format format() {
            return format;
        }

        /** Returns the table's folder as {@link Storage#absolute} spells it, or nothing if only data files were recognised. */
        public Optional<String> root() {
            return Optional.ofNullable(root);
        }
    }

    /** A table, and the file or folder by which it was recognised. */
    private record Table(Format format, Location marker) {
        Optional<String> root() {
            return Set.of(DELTA_LOG, ICEBERG_METADATA, HUDI_TIMELINE).contains(marker.name())
                    ? Optional.of(marker.parent().url())
                    : Optional.empty();
        }

        String cannotBeRead() {
            String advice = format == Format.HUDI
                    ? "Akkord cannot read that format. Export the table to an ordinary directory with a tool"
                            + " that reads it"
                    : "Read it with Tables.%1$s(\"%2$s\") or in SQL with %1$s_scan('%2$s')"
                            .formatted(format.name().toLowerCase(Locale.ROOT), root().orElse("folder of the table"));
            return described() + ". Its data files also hold rows that were deleted or replaced. " + advice
                    + ", or name a single data file to read it as it is";
        }

        String cannotBeWritten() {
            return described()
                    + ". Other files in its directory would damage the table"
                    + (format == Format.DELTA
                            ? ", which write().delta(url) can change"
                            : ", and Akkord cannot write that format")
                    + ". Write to another directory, or delete the table first if it is no longer needed";
        }

        private String described() {
            return "the folder " + marker.parent() + " belongs to a table in the " + format + " format, as its "
                    + marker.name() + " shows";
        }
    }

    private final Store store;
    private final Guard guard;
    private final Folders folders;

    /** Of each folder that was listed, the entries that may be markers. */
    private final Map<Location, List<Entry>> listed = new HashMap<>();

    /** Folders that are known to lie in no table. */
    private final Set<Location> ordinary = new HashSet<>();

    /** Pairs of a folder and the start of a pattern that have passed {@link #requireReadable}. */
    private final Set<List<Location>> readable = new HashSet<>();

    private final Map<Location, Boolean> probed = new HashMap<>();

    /** Markers that this process may not look for, and of which it has not yet warned. */
    private final Set<Location> hidden = new HashSet<>();

    public TableFormats(Store store, Guard guard, Folders folders) {
        this.store = store;
        this.guard = guard;
        this.folders = folders;
    }

    /** Returns the format of the table whose root is this folder. In a bucket, that takes up to three requests. */
    public static Optional<Format> at(Storage storage, String folder) throws IOException {
        Location location = StorageAccess.INSTANCE.locate(storage, folder);
        if (location.isWeb() || !location.canExist() || (location.isLocal() && !Files.isDirectory(location.toPath()))) {
            return Optional.empty();
        }
        return StorageAccess.INSTANCE
                .tableFormats(storage, location)
                .markedIn(location, null)
                .map(Table::format);
    }

    /** Returns why the files of a folder must not be read, if it is a table or lies in one. */
    public static Optional<String> whyNotRead(Storage storage, String folder) throws IOException {
        Location location = StorageAccess.INSTANCE.locate(storage, folder);
        return StorageAccess.INSTANCE
                .tableFormats(storage, location)
                .readIn(location, location)
                .map(Table::cannotBeRead);
    }

    /** Returns why a file must not be written, if it would lie in a table. A remote folder is examined only once. */
    public static Optional<String> whyNotWrite(Storage storage, String file) throws IOException {
        Location folder = StorageAccess.INSTANCE.locate(storage, file).parent();
        // The accesses of an inline session must not depend on earlier sessions.
        if (folder.isWeb() || (Surroundings.ofThisThread() == null && APPENDABLE.contains(folder))) {
            return Optional.empty();
        }
        Optional<Table> table =
                StorageAccess.INSTANCE.tableFormats(storage, folder).around(folder, true);
        if (table.isEmpty() && !folder.isLocal()) {
            if (APPENDABLE.size() >= MOST_REMEMBERED) {
                APPENDABLE.clear();
            }
            APPENDABLE.add(folder);
        }
        return table.map(Table::cannotBeWritten);
    }

    /** Lists a folder and remembers its markers, so that they need not be asked for. */
    List<Entry> children(Location folder) throws IOException {
        List<Entry> children = folders.children(folder);
        listed.put(folder, children.stream().filter(TableFormats::mayBeMarker).toList());
        return children;
    }

    /**
     * Fails if a folder is a table or lies in one.
     *
     * @param start where the pattern that led to the folder begins
     */
    void requireReadable(Location folder, Location start) throws IOException {
        Table table =
                readable.add(List.of(folder, start)) ? readIn(folder, start).orElse(null) : null;
        if (table != null) {
            throw new TableFolderException(table);
        }
    }

    /**
     * Examines a file that a pattern has matched, after {@link #requireReadable} has found no table around it. The data files
     * of Iceberg and Hudi are refused by their names. Those of Delta Lake are named like Spark's ordinary output, so a partition whose table
     * may not be looked at is refused too, unless the process trusts such partitions.
     */
    void checkMatchedFile(Location file) throws IOException {
        if (ICEBERG_DATA_FILE.matcher(file.name()).matches()) {
            throw new TableFolderException(new Table(Format.ICEBERG, file));
        }
        // Where the whole folder was listed, the absence of Hudi's partition marker has settled the question.
        if (!listed.containsKey(file.parent())
                && HUDI_DATA_FILE.matcher(file.name()).matches()) {
            throw new TableFolderException(new Table(Format.HUDI, file));
        }
        Location table = file.parent();
        while (table.name().contains("=")) {
            table = table.parent();
        }
        if (file.name().endsWith(".parquet")
                && hidden.contains(table.resolve(DELTA_LOG))
                && !Variables.OF_PROCESS.first(TRUSTS_PARTITIONS).equals(Optional.of("true"))) {
            throw new FileSystemException(
                    file.parent().toString(),
                    null,
                    "may be a partition of a Delta Lake table, whose files include deleted rows, and " + table
                            + " may not be looked at. Allow reading that directory, or set " + TRUSTS_PARTITIONS
                            + "=true if it is no such table");
        }
    }

    /** Fails if a folder is a table or lies in one, or if it is to be replaced and contains one. */
    void requireWritable(Location folder, boolean replaces) throws IOException {
        if (store.stat(folder).filter(found -> !found.isFolder()).isPresent()) {
            listed.put(folder, List.of());
        } else if (replaces) {
            folders.fetch(folder, "");
            listTree(folder);
        }
        Optional<Table> table = around(folder, true);
        for (Location below : List.copyOf(listed.keySet())) {
            table = table.isPresent() ? table : markedIn(below, null);
        }
        if (table.isPresent()) {
            throw new FileSystemException(null, null, table.get().cannotBeWritten());
        }
    }

    /** Links are not followed, as deleting the folder would not follow them either. */
    private void listTree(Location folder) throws IOException {
        for (Entry child : children(folder)) {
            if (child.isFolder() && LocalStore.real(child.location()).equals(child.location())) {
                listTree(child.location());
            }
        }
    }

    /** Whoever names the metadata of a table wants to read these files themselves. */
    private Optional<Table> readIn(Location folder, Location start) throws IOException {
        return around(folder, !(store instanceof FlatStore))
                .filter(table -> !table.marker().contains(start));
    }

    /** Returns the table that is this folder or contains it, by its name or behind links. */
    private Optional<Table> around(Location folder, boolean toTheRoot) throws IOException {
        Optional<Table> table = upFrom(folder, null, toTheRoot);
        return table.isPresent() ? table : upFrom(LocalStore.real(folder), null, toTheRoot);
    }

    private Optional<Table> upFrom(Location folder, @Nullable String child, boolean toTheRoot) throws IOException {
        Optional<Table> table = markedIn(folder, child);
        if (table.isPresent() || folder.path().isEmpty() || ordinary.contains(folder)) {
            return table;
        }
        if (toTheRoot
                || listed.containsKey(folder.parent())
                || SUBFOLDER_OF_TABLE.matcher(folder.name()).matches()) {
            table = upFrom(folder.parent(), folder.name(), toTheRoot);
        }
        if (table.isEmpty()) {
            ordinary.add(folder);
        }
        return table;
    }

    /**
     * Returns the table whose marker lies directly in a folder.
     *
     * @param child the name of the subfolder from which the search came, or null if it begins here
     */
    private Optional<Table> markedIn(Location folder, @Nullable String child) throws IOException {
        if (hasFolder(folder, DELTA_LOG)) {
            return Optional.of(new Table(Format.DELTA, folder.resolve(DELTA_LOG)));
        }
        if (hasFolder(folder, HUDI_TIMELINE)) {
            return Optional.of(new Table(Format.HUDI, folder.resolve(HUDI_TIMELINE)));
        }
        boolean mayBeIceberg = listed.containsKey(folder)
                ? hasFolder(folder, ICEBERG_METADATA)
                : child == null || child.equals("data") || child.equals(ICEBERG_METADATA) || child.contains("=");
        if (mayBeIceberg && isMarker(folder.resolve(ICEBERG_METADATA))) {
            return Optional.of(new Table(Format.ICEBERG, folder.resolve(ICEBERG_METADATA)));
        }
        return listed.getOrDefault(folder, List.of()).stream()
                .map(Entry::location)
                .filter(entry -> entry.name().startsWith(HUDI_PARTITION))
                .findFirst()
                .map(marker -> new Table(Format.HUDI, marker));
    }

    private boolean hasFolder(Location folder, String name) throws IOException {
        List<Entry> known = listed.get(folder);
        return known == null ? isMarker(folder.resolve(name)) : known.contains(Entry.folder(folder.resolve(name)));
    }

    private boolean isMarker(Location marker) throws IOException {
        Boolean known = probed.get(marker);
        if (known == null) {
            known = probe(marker);
            probed.put(marker, known);
        }
        return known;
    }

    private boolean probe(Location marker) throws IOException {
        try {
            if (!guard.allows(marker)) {
                hidden.add(marker);
                return false;
            }
            if (!marker.name().equals(ICEBERG_METADATA)) {
                // In a bucket a listing takes one request, and stat takes two.
                return store instanceof FlatStore
                        ? !store.children(marker).isEmpty()
                        : store.stat(marker).filter(Entry::isFolder).isPresent();
            }
            List<Entry> known = listed.get(marker);
            return (known == null ? folders.children(marker) : known)
                    .stream().anyMatch(entry -> isOfIceberg(entry.location().name()));
        } catch (AccessDeniedException e) {
            hidden.add(marker);
            return false;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private static boolean mayBeMarker(Entry entry) {
        String name = entry.location().name();
        return name.equals(DELTA_LOG)
                || name.startsWith(HUDI_TIMELINE)
                || name.equals(ICEBERG_METADATA)
                || isOfIceberg(name);
    }

    private static boolean isOfIceberg(String name) {
        return ICEBERG_FILE.matcher(name).matches();
    }
}
