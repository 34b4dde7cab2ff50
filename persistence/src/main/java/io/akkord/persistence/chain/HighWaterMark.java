package io.akkord.persistence.chain;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The high-water mark of one persistence id: the position of its last commit, stored beside the journal. A chain cannot
 * see that its own end is missing; the mark can.
 *
 * <p>It stands in a {@link HighWaterMarkFile}. Earlier versions gave each mark a small file of its own; where there is one, it counts.
 *
 * <p>Two slots 512 bytes apart are written in turn, so that a torn write leaves the other. They are synced once, when the mark
 * is made. Later writes are not: the journal's own fsync has come before, so the mark can only
 * be behind it, never ahead, and a mark that is behind after a power failure merely guards a little less. What it is for,
 * a journal that lost its end to rot, happens long after the pages are on disk.
 *
 * <p>Not safe for use by several threads.
 */
public final class HighWaterMark implements AutoCloseable {

    static final int SLOT_DISTANCE = 512;
    private static final String SUFFIX = ".mark";
    private static final int LENGTH = SLOT_DISTANCE + HighWaterMarkSlot.LENGTH;

    private final String persistenceId;
    private final Path ownPath;
    private final HighWaterMarkFiles books;
    private HighWaterMarkFiles.@Nullable Place place;
    private @Nullable FileChannel channel;
    private @Nullable ChainPosition newest;
    private int newestSlot;
    private boolean damaged;
    private boolean closed;

    private HighWaterMark(String persistenceId, Path ownPath, HighWaterMarkFiles books) {
        this.persistenceId = persistenceId;
        this.ownPath = ownPath;
        this.books = books;
        this.place = Files.exists(ownPath) ? null : books.find(persistenceId).orElse(null);
    }

    /**
     * The mark of an id, which need not exist yet. Nothing is opened for writing before it is written.
     *
     * @param directory where all marks lie; not the journal's own directory, see {@link #directoryBeside}
     * @throws UncheckedIOException if it exists and cannot be read
     */
    public static HighWaterMark open(Path directory, String persistenceId) {
        try (HighWaterMarkFiles books = HighWaterMarkFiles.use(directory)) {
            return open(books, persistenceId);
        }
    }

    /** As {@link #open(Path, String)}, in books that are already loaded. Its cost does not depend on the number of marks. */
    public static HighWaterMark open(HighWaterMarkFiles books, String persistenceId) {
        HighWaterMark file = new HighWaterMark(persistenceId, pathOf(books.directory(), persistenceId), books.retain());
        try {
            file.load();
        } catch (IOException e) {
            file.close();
            throw new UncheckedIOException("the mark " + file.path() + " cannot be read", e);
        }
        return file;
    }

    /** Where the marks of a journal lie: {@code journal-marks} beside {@code journal}. */
    public static Path directoryBeside(Path journal) {
        Path absolute = journal.toAbsolutePath().normalize();
        return absolute.resolveSibling(absolute.getFileName() + "-marks");
    }

    /** The last commit of an id; empty if its mark is missing or damaged. */
    public static Optional<ChainPosition> read(Path directory, String persistenceId) {
        try (HighWaterMark file = open(directory, persistenceId)) {
            return file.read();
        }
    }

    /**
     * Ids that have a mark, damaged or not.
     *
     * @throws UncheckedIOException if the directory cannot be listed
     */
    public static Set<String> ids(Path directory) {
        return new TreeSet<>(unsortedIds(directory));
    }

    /** As {@link #ids}, in no particular order, which is much quicker for many. */
    public static Set<String> unsortedIds(Path directory) {
        try (HighWaterMarkFiles books = HighWaterMarkFiles.use(directory);
                Stream<Path> files = Files.list(directory)) {
            Set<String> ids = books.ids();
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .forEach(name -> ids.add(URLDecoder.decode(name, StandardCharsets.UTF_8)));
            return ids;
        } catch (NoSuchFileException e) {
            return Set.of();
        } catch (IOException e) {
            throw new UncheckedIOException("the marks in " + directory + " cannot be listed", e);
        }
    }

    /** Removes the mark of an id whose journal is deleted. */
    public static void delete(Path directory, String persistenceId) throws IOException {
        try (HighWaterMarkFiles books = HighWaterMarkFiles.use(directory)) {
            delete(books, List.of(persistenceId));
        }
    }

    /** As {@link #delete(Path, String)}, for many ids at once in books that are already loaded. */
    public static void delete(HighWaterMarkFiles books, Collection<String> persistenceIds) throws IOException {
        books.remove(persistenceIds);
        for (String id : persistenceIds) {
            Files.deleteIfExists(pathOf(books.directory(), id));
        }
    }

    /** Removes this mark. */
    void delete() {
        closeChannel();
        try {
            delete(books, List.of(persistenceId));
        } catch (IOException e) {
            throw new UncheckedIOException("the mark " + path() + " cannot be deleted", e);
        }
        place = null;
        newest = null;
        newestSlot = 1;
    }

    private static Path pathOf(Path directory, String persistenceId) {
        return directory.resolve(URLEncoder.encode(persistenceId, StandardCharsets.UTF_8) + SUFFIX);
    }

    private void load() throws IOException {
        byte[] content = content();
        for (int slot = 0; slot < 2; slot++) {
            Optional<ChainPosition> mark = HighWaterMarkSlot.read(content, slot * SLOT_DISTANCE, persistenceId);
            if (mark.isPresent() && (newest == null || mark.get().number() > newest.number())) {
                newest = mark.get();
                newestSlot = slot;
            }
        }
        damaged = newest == null && !HighWaterMarkSlot.areBlank(content);
    }

    private byte[] content() throws IOException {
        HighWaterMarkFiles.Place page = place;
        if (page != null) {
            return page.book().read(page.page());
        }
        try (InputStream in = Files.newInputStream(ownPath)) {
            return Arrays.copyOf(in.readNBytes(LENGTH), LENGTH);
        } catch (NoSuchFileException e) {
            return new byte[LENGTH];
        }
    }

    /** The last commit; empty if the file is missing, was never completed, or both slots are damaged. */
    public Optional<ChainPosition> read() {
        return Optional.ofNullable(newest);
    }

    /** Why this mark does not vouch for a journal that ends at {@code last}, apart from the number in it. */
    public Optional<Damage> objection(long last) {
        if (newest != null || (last == 0 && !damaged)) {
            return Optional.empty();
        }
        return Optional.of(Damage.at(
                persistenceId,
                last + 1,
                Damage.Kind.TAIL,
                "the journal ends at " + last + ", but its mark " + path() + (damaged ? " is damaged" : " is missing")
                        + ", so later events may be lost"));
    }

    /** The file that it stands in. */
    public Path path() {
        HighWaterMarkFiles.Place page = place;
        return page == null ? ownPath : page.book().path();
    }

    /**
     * Makes the mark, or makes it anew, with both slots at this place, and syncs it to disk.
     *
     * @throws UncheckedIOException if that fails
     */
    public void reset(ChainPosition mark) {
        closeChannel();
        try {
            HighWaterMarkFiles.Place page = books.take(persistenceId);
            page.book().begin(page.page(), persistenceId, mark);
            place = page;
            Files.deleteIfExists(ownPath);
        } catch (IOException e) {
            throw new UncheckedIOException("the mark " + path() + " cannot be made", e);
        }
        newest = mark;
        newestSlot = 1;
        damaged = false;
    }

    /** As {@link #write(ChainPosition)}. */
    public void write(long number, long hash) {
        write(new ChainPosition(number, hash));
    }

    /**
     * Notes a commit; call it only after the journal has confirmed. Takes a few microseconds, without fsync.
     *
     * @throws UncheckedIOException if that fails
     */
    public void write(ChainPosition mark) {
        try {
            writeSlot(1 - newestSlot, mark);
        } catch (IOException e) {
            throw new UncheckedIOException("the mark " + path() + " cannot be written", e);
        }
        newest = mark;
        newestSlot = 1 - newestSlot;
    }

    private void writeSlot(int slot, ChainPosition mark) throws IOException {
        ByteBuffer bytes = HighWaterMarkSlot.bytes(mark, persistenceId);
        HighWaterMarkFiles.Place page = place;
        if (page != null) {
            page.book().writeSlot(page.page(), slot, bytes);
            return;
        }
        FileChannel open = channel;
        if (open == null) {
            open = FileChannel.open(ownPath, StandardOpenOption.WRITE);
            channel = open;
        }
        for (long at = (long) slot * SLOT_DISTANCE; bytes.hasRemaining(); ) {
            at += open.write(bytes, at);
        }
    }

    private void closeChannel() {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                throw new UncheckedIOException("the mark " + path() + " cannot be closed", e);
            }
        }
    }

    @Override
    public void close() {
        closeChannel();
        if (!closed) {
            closed = true;
            books.close();
        }
    }
}
