package io.akkord.persistence.chain;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The {@link HighWaterMarkFile}s of one directory, which are read once for all their concurrent users in this process.
 * Loading the index reads every mark, so code that visits many ids keeps one instance for all of them. Safe for use by
 * several threads.
 */
public final class HighWaterMarkFiles implements AutoCloseable {

    private static final String SUFFIX = ".marks";
    private static final String OWN_SUFFIX = ".mark";

    /** Those in use. */
    private static final Map<Path, HighWaterMarkFiles> OPEN = new HashMap<>();

    /** How often this process has loaded an index. Tests use it to count work. */
    static final LongAdder LOADS = new LongAdder();

    /** Where the mark of an id is. */
    record Place(HighWaterMarkFile book, long page) {}

    private final Path directory;
    private final List<HighWaterMarkFile> books = new ArrayList<>();
    private final Map<String, Place> places = new HashMap<>();
    private final Deque<Place> free = new ArrayDeque<>();

    /** The ids whose marks an earlier version stored in files of their own. No such file is created any more. */
    private final Set<String> withOwnFile = ConcurrentHashMap.newKeySet();

    /** The ids whose new marks are neither synced nor claimed. */
    private final Set<String> unclaimed = ConcurrentHashMap.newKeySet();

    private volatile boolean defersSyncs;
    private int users;

    private HighWaterMarkFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * The books of a directory, which need not exist. All callers in this process share one index until the last of them
     * has closed it. No other process writes marks meanwhile, because a writer holds the journal's lock.
     *
     * @throws UncheckedIOException if they cannot be read
     */
    public static HighWaterMarkFiles use(Path directory) {
        Path key = directory.toAbsolutePath().normalize();
        synchronized (OPEN) {
            HighWaterMarkFiles books = OPEN.get(key);
            if (books == null) {
                books = forReading(key);
                OPEN.put(key, books);
                return books;
            }
            return books.retain();
        }
    }

    /**
     * A private index for a reader that does not hold the journal's lock. Another process may outdate it, so it is never
     * shared with a writer, and no mark may be written through it. It keeps no file open and need not be closed.
     *
     * @throws UncheckedIOException if the books cannot be read
     */
    public static HighWaterMarkFiles forReading(Path directory) {
        HighWaterMarkFiles books =
                new HighWaterMarkFiles(directory.toAbsolutePath().normalize());
        books.load();
        return books.retain();
    }

    /** Adds a user, who has to call {@link #close} once. */
    HighWaterMarkFiles retain() {
        synchronized (OPEN) {
            users++;
            return this;
        }
    }

    boolean hasOwnFile(String persistenceId) {
        return withOwnFile.contains(persistenceId);
    }

    Path ownFile(String persistenceId) {
        return directory.resolve(URLEncoder.encode(persistenceId, StandardCharsets.UTF_8) + OWN_SUFFIX);
    }

    void deleteOwnFile(String persistenceId) throws IOException {
        if (hasOwnFile(persistenceId)) {
            Files.deleteIfExists(ownFile(persistenceId));
            withOwnFile.remove(persistenceId);
        }
    }

    /** While this is on, the marks of new histories are not synced. The journal must {@link #claim} and sync them. */
    public void deferSyncs(boolean on) {
        defersSyncs = on;
    }

    /** Leaves the sync of a new mark to the journal; false if no journal takes care of that. */
    boolean defer(String persistenceId) {
        if (!defersSyncs) {
            return false;
        }
        unclaimed.add(persistenceId);
        return true;
    }

    /** Whether the id has a new mark, which the caller now has to {@link #sync}. It is true once for each such mark. */
    public boolean claim(String persistenceId) {
        return unclaimed.remove(persistenceId);
    }

    /** Makes the marks of these ids durable, with one sync for each file. */
    public void sync(Collection<String> persistenceIds) throws IOException {
        syncFiles(persistenceIds.stream().flatMap(id -> find(id).stream()).toList());
    }

    private static void syncFiles(List<Place> pages) throws IOException {
        for (HighWaterMarkFile book : pages.stream().map(Place::book).distinct().toList()) {
            book.sync();
        }
    }

    private void load() {
        LOADS.increment();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(SUFFIX)) {
                    HighWaterMarkFile book = new HighWaterMarkFile(file);
                    books.add(book);
                    index(book, book.read());
                } else if (name.endsWith(OWN_SUFFIX)) {
                    String id = name.substring(0, name.length() - OWN_SUFFIX.length());
                    withOwnFile.add(URLDecoder.decode(id, StandardCharsets.UTF_8));
                }
            }
        } catch (NoSuchFileException e) {
            return;
        } catch (IOException e) {
            throw new UncheckedIOException("the high-water marks in " + directory + " cannot be read", e);
        }
    }

    private void index(HighWaterMarkFile book, byte[] pages) {
        byte[] bytes = new byte[HighWaterMarkFile.PAGE];
        for (int page = 0; page < pages.length / bytes.length; page++) {
            System.arraycopy(pages, page * bytes.length, bytes, 0, bytes.length);
            String id = HighWaterMarkFile.id(bytes);
            if (id != null) {
                // The journal has the same text.
                places.put(id.intern(), new Place(book, page));
            } else if (HighWaterMarkSlot.isBlank(bytes)) {
                free.add(new Place(book, page));
            }
        }
    }

    synchronized Optional<Place> find(String persistenceId) {
        return Optional.ofNullable(places.get(persistenceId));
    }

    synchronized Set<String> ids() {
        Set<String> ids = new HashSet<>(places.keySet());
        ids.addAll(withOwnFile);
        return ids;
    }

    /** The page of an id, which gets one if it has none. */
    synchronized Place take(String persistenceId) throws IOException {
        Place present = places.get(persistenceId);
        if (present != null) {
            return present;
        }
        if (free.isEmpty()) {
            HighWaterMarkFile book = HighWaterMarkFile.make(nextName());
            books.add(book);
            index(book, book.read());
        }
        Place place = free.remove();
        places.put(persistenceId, place);
        return place;
    }

    private Path nextName() {
        int number = books.size();
        Path name;
        do {
            number++;
            name = directory.resolve(String.format(Locale.ROOT, "%06d", number) + SUFFIX);
        } while (Files.exists(name));
        return name;
    }

    /** Forgets the marks of some ids durably, with one sync for each book. Their next marks may be in other books. */
    void remove(Collection<String> persistenceIds) throws IOException {
        List<Place> removed;
        synchronized (this) {
            removed = persistenceIds.stream()
                    .flatMap(id -> Stream.ofNullable(places.remove(id)))
                    .toList();
        }
        for (Place place : removed) {
            place.book().blank(place.page());
        }
        syncFiles(removed);
        synchronized (this) {
            free.addAll(removed);
        }
        for (String id : persistenceIds) {
            unclaimed.remove(id);
            deleteOwnFile(id);
        }
    }

    @Override
    public void close() {
        synchronized (OPEN) {
            if (--users == 0) {
                OPEN.remove(directory, this);
                books.forEach(HighWaterMarkFiles::close);
            }
        }
    }

    private static void close(HighWaterMarkFile book) {
        try {
            book.close();
        } catch (IOException e) {
            throw new UncheckedIOException("the high-water marks " + book.path() + " cannot be closed", e);
        }
    }
}
