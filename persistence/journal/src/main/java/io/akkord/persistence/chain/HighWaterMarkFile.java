package io.akkord.persistence.chain;

import io.akkord.api.internal.scratch.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file of fixed length that holds many high-water marks. Syncing a new mark changes no metadata of the file system,
 * and one sync covers all new marks.
 *
 * <p>Each has a page of 1 KiB: two slots 512 bytes apart, as in a file of its own, and behind the first the persistence id: its
 * length in UTF-8 (2), the text, CRC32C of both (4). A blank page is free. Safe for use by several threads.
 */
final class HighWaterMarkFile implements AutoCloseable {

    static final int PAGE = 1024;
    private static final int PAGES = 256;
    private static final int ID_AT = HighWaterMarkSlot.LENGTH;
    /** Those of graphs are far shorter. */
    private static final int LONGEST_ID = HighWaterMark.SLOT_DISTANCE - ID_AT - Short.BYTES - Integer.BYTES;

    private final Path path;
    private final AtomicLong writes = new AtomicLong();
    private long synced;
    private @Nullable FileChannel channel;

    HighWaterMarkFile(Path path) {
        this.path = path;
    }

    /** A book of blank pages, on the disk. */
    static HighWaterMarkFile make(Path path) throws IOException {
        Path directory = path.toAbsolutePath().resolveSibling("");
        Files.createDirectories(directory);
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer blank = ByteBuffer.allocate(PAGES * PAGE);
            while (blank.hasRemaining()) {
                file.write(blank);
            }
            file.force(true);
        }
        Fsync.folder(directory);
        return new HighWaterMarkFile(path);
    }

    /** The id whose mark is in the page; null if it cannot be read. */
    static @Nullable String id(byte[] page) {
        ByteBuffer in = ByteBuffer.wrap(page, ID_AT, HighWaterMark.SLOT_DISTANCE - ID_AT);
        int length = in.getShort();
        if (length < 1 || length > LONGEST_ID) {
            return null;
        }
        int end = ID_AT + Short.BYTES + length;
        return ByteBuffer.wrap(page).getInt(end) == crc(page, end)
                ? new String(page, ID_AT + Short.BYTES, length, StandardCharsets.UTF_8)
                : null;
    }

    private static int crc(byte[] page, int end) {
        CRC32C crc = new CRC32C();
        crc.update(page, ID_AT, end - ID_AT);
        return (int) crc.getValue();
    }

    /** All pages, one behind the other. */
    byte[] read() throws IOException {
        byte[] pages = Files.readAllBytes(path);
        return pages.length % PAGE == 0 ? pages : Arrays.copyOf(pages, pages.length / PAGE * PAGE);
    }

    /** Leaves no file open that was not open for writing before. */
    synchronized byte[] read(long page) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(PAGE);
        if (channel != null) {
            channel.read(bytes, page * PAGE);
        } else {
            try (FileChannel file = FileChannel.open(path)) {
                file.read(bytes, page * PAGE);
            }
        }
        return bytes.array();
    }

    /** Gives a page to an id, with both slots at this place; that is durable after the next {@link #sync}. */
    void begin(long page, String persistenceId, ChainPosition mark) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(PAGE).put(HighWaterMarkSlot.bytes(mark, persistenceId));
        byte[] id = persistenceId.getBytes(StandardCharsets.UTF_8);
        bytes.putShort((short) id.length).put(id);
        bytes.putInt(crc(bytes.array(), bytes.position()));
        bytes.position(HighWaterMark.SLOT_DISTANCE).put(HighWaterMarkSlot.bytes(mark, persistenceId));
        write(bytes.rewind(), page * PAGE);
    }

    void writeSlot(long page, int slot, ByteBuffer bytes) throws IOException {
        write(bytes, page * PAGE + (long) slot * HighWaterMark.SLOT_DISTANCE);
    }

    /** Frees a page; that is durable after the next {@link #sync}. */
    void blank(long page) throws IOException {
        write(ByteBuffer.allocate(PAGE), page * PAGE);
    }

    private void write(ByteBuffer bytes, long at) throws IOException {
        FileChannel file = open();
        for (long next = at; bytes.hasRemaining(); ) {
            next += file.write(bytes, next);
        }
        writes.incrementAndGet();
    }

    private synchronized FileChannel open() throws IOException {
        FileChannel open = channel;
        if (open == null) {
            open = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
            channel = open;
        }
        return open;
    }

    /** What was written before is on the disk after this; whoever waited meanwhile finds that his is there too. */
    void sync() throws IOException {
        FileChannel file = open();
        long mine = writes.get();
        synchronized (writes) {
            if (synced < mine) {
                long covered = writes.get();
                file.force(false);
                synced = covered;
            }
        }
    }

    Path path() {
        return path;
    }

    @Override
    public synchronized void close() throws IOException {
        FileChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
