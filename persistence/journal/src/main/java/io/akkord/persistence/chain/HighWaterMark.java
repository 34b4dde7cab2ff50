package io.akkord.persistence.chain;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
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
import org.jspecify.annotations.Nullable;

/**
 * The high-water mark of one persistence id: the position of its last commit, stored beside the journal. A chain cannot
 * see that its own end is missing; the mark can.
 *
 * <p>It stands in a {@link HighWaterMarkFile}. Earlier versions gave each mark a small file of its own; where there is one, it counts.
 *
 * <p>Two slots 512 bytes apart are written in turn, so that a torn write leaves the other. They are synced once, soon after the mark
 * is made (see {@link HighWaterMarkFiles#deferSyncs}). Later writes are not: the journal's own fsync has come before, so the mark can only
 * be behind it, never ahead, and a mark that is behind after a power failure merely guards a little less. What it is for,
 * a journal that lost its end to rot, happens long after the pages are on disk.
 *
 * <p>Not safe for use by several threads.
 */
public final class HighWaterMark implements AutoCloseable {

    static final int SLOT_DISTANCE = 512;
    private static final int LENGTH = SLOT_DISTANCE + HighWaterMarkSlot.LENGTH;

    private final String persistenceId;
    private final HighWaterMarkFiles books;
    private HighWaterMarkFiles.@Nullable Place place;
    private @Nullable FileChannel channel;
    private @Nullable ChainPosition newest;
    private int newestSlot;
    private boolean damaged;
    private boolean closed;

    private HighWaterMark(String persistenceId, HighWaterMarkFiles books) {
        this.persistenceId = persistenceId;
        this.books = books;
        this.place = books.hasOwnFile(persistenceId)
                ? null
                : books.find(persistenceId).orElse(null);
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
        HighWaterMark file = new HighWaterMark(persistenceId, books.retain());
        try {
            file.load();
        } catch (IOException e) {
            file.close();
            throw new UncheckedIOException("the high-water mark " + file.path() + " cannot be read", e);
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
        try (HighWaterMarkFiles books = HighWaterMarkFiles.use(directory)) {
            return books.ids();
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
    }

    /**
     * Makes marks durable that a crash may have left unsynced. A lost one is created again at the origin of its history, and
     * the next replay advances it.
     */
    public static void restore(HighWaterMarkFiles books, Collection<String> persistenceIds) throws IOException {
        for (String id : persistenceIds) {
            try (HighWaterMark mark = open(books, id)) {
                mark.create(mark.read().orElseGet(() -> ChainPosition.origin(id)), false);
            }
        }
        books.sync(persistenceIds);
    }

    /** Removes this mark. */
    void delete() {
        closeChannel();
        try {
            delete(books, List.of(persistenceId));
        } catch (IOException e) {
            throw new UncheckedIOException("the high-water mark " + path() + " cannot be deleted", e);
        }
        place = null;
        newest = null;
        newestSlot = 1;
    }

    private void load() throws IOException {
        if (place == null && !books.hasOwnFile(persistenceId)) {
            return;
        }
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
        try (InputStream in = Files.newInputStream(books.ownFile(persistenceId))) {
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
                "the journal ends at " + last + ", but its high-water mark " + path()
                        + (damaged ? " is damaged" : " is missing") + ", so later events may be lost"));
    }

    /** The file that it stands in. */
    public Path path() {
        HighWaterMarkFiles.Place page = place;
        return page == null ? books.ownFile(persistenceId) : page.book().path();
    }

    /**
     * Makes the mark, or makes it anew, with both slots at this place, and syncs it to disk.
     *
     * @throws UncheckedIOException if that fails
     */
    public void reset(ChainPosition mark) {
        create(mark, true);
    }

    /** As {@link #reset}, before the first event of a history. A running journal syncs the mark later. */
    void begin(ChainPosition mark) {
        create(mark, !books.defer(persistenceId));
    }

    private void create(ChainPosition mark, boolean syncsNow) {
        closeChannel();
        try {
            HighWaterMarkFiles.Place page = books.take(persistenceId);
            page.book().begin(page.page(), persistenceId, mark);
            if (syncsNow || books.hasOwnFile(persistenceId)) {
                page.book().sync();
            }
            place = page;
            books.deleteOwnFile(persistenceId);
        } catch (IOException e) {
            throw new UncheckedIOException("the high-water mark " + path() + " cannot be created", e);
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
            throw new UncheckedIOException("the high-water mark " + path() + " cannot be written", e);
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
            open = FileChannel.open(books.ownFile(persistenceId), StandardOpenOption.WRITE);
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
                throw new UncheckedIOException("the high-water mark " + path() + " cannot be closed", e);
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
