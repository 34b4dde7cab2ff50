package io.akkord.stream.inbox;

import io.akkord.api.internal.UnicodeText;
import io.akkord.api.scratch.Fsync;
import io.akkord.formats.json.JsonText;
import io.akkord.stream.value.StreamException;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A folder that takes records from a program, by HTTP or by TCP, and keeps them for streams, which read it as {@link Segments}. One
 * process at a time has it open; streams go on without. Safe for use by several threads.
 */
public final class Inbox implements Closeable {

    static final String LOCK = "inbox.lock";

    private static final long SEGMENT_BYTES = 64 << 20;

    /** Closing a second channel to the lock would free it. */
    private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final Duration keep;
    private final long segmentBytes;
    private final Deque<Closeable> parts = new ArrayDeque<>();
    private @Nullable RandomAccessFile file;
    private long first;
    private long end;

    private Inbox(Path folder, Duration keep, long segmentBytes) {
        this.folder = folder;
        this.keep = keep;
        this.segmentBytes = segmentBytes;
    }

    /** As {@link #open(Path, Duration)}, for a week. */
    public static Inbox open(Path folder) throws IOException {
        return open(folder, Duration.ofDays(7));
    }

    /** @param keep older records are deleted, 64 MiB at a time; a stream that still needs them fails */
    public static Inbox open(Path folder, Duration keep) throws IOException {
        return open(folder, keep, SEGMENT_BYTES);
    }

    static Inbox open(Path folder, Duration keep, long segmentBytes) throws IOException {
        Inbox inbox = new Inbox(Files.createDirectories(folder).toRealPath(), keep, segmentBytes);
        try {
            inbox.recover();
            return inbox;
        } catch (IOException | RuntimeException e) {
            inbox.close();
            throw e;
        }
    }

    private synchronized void recover() throws IOException {
        if (!lock()) {
            throw new StreamException(
                    "the inbox " + folder + " is open elsewhere; close it there, or take another folder");
        }
        List<Segment> segments = Segment.allIn(folder);
        Segment last = segments.isEmpty() ? Segment.in(folder, 0) : segments.get(segments.size() - 1);
        end = segments.isEmpty() ? 0 : last.end(last.first(), Long.MAX_VALUE);
        file = goOnIn(last);
    }

    private boolean lock() throws IOException {
        if (!OPEN.add(folder)) {
            return false;
        }
        parts.push(() -> OPEN.remove(folder));
        FileChannel lock = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        parts.push(lock);
        return lock.tryLock() != null;
    }

    /** No channel, which an interrupt of any sender would close for all. */
    private RandomAccessFile goOnIn(Segment segment) throws IOException {
        RandomAccessFile next = new RandomAccessFile(segment.path().toFile(), "rw");
        first = segment.first();
        next.setLength(end - first);
        next.seek(end - first);
        next.getFD().sync();
        Fsync.folder(folder);
        return next;
    }

    /** What a stream reads it by. */
    public Segments source() {
        return Segments.in(folder.toString());
    }

    /** Appends all or none, and returns when they are on the disk. Bytes stay as they are, strings are UTF-8, and all else is JSON. */
    public void append(List<?> records) throws IOException {
        write(records, true);
    }

    /** Appends each as it comes, as {@link #append} does, and returns when the last one is on the disk. */
    public void appendAll(Iterator<?> records) throws IOException {
        while (records.hasNext()) {
            write(List.of(records.next()), false);
        }
        write(List.of(), true);
    }

    private void write(List<?> records, boolean forces) throws IOException {
        write(
                records.isEmpty()
                        ? new byte[0]
                        : Segment.frame(records.stream().map(Inbox::bytes).toList()),
                forces);
    }

    /** After a failure nobody knows what is in the file, so nothing is put behind it. */
    private synchronized void write(byte[] frame, boolean forces) throws IOException {
        RandomAccessFile to = file;
        if (to == null) {
            throw new IOException("the inbox " + folder + " is closed, or has failed to write; open it again");
        }
        file = null;
        try {
            if (end - first >= segmentBytes) {
                to = roll(to);
            }
            to.write(frame);
            if (forces) {
                to.getFD().sync();
            }
        } catch (IOException e) {
            to.close();
            throw e;
        }
        end += frame.length;
        file = to;
    }

    private RandomAccessFile roll(RandomAccessFile full) throws IOException {
        full.getFD().sync();
        full.close();
        Instant oldest = Instant.now().minus(keep);
        for (Segment segment : Segment.allIn(folder)) {
            if (segment.first() == first
                    || Files.getLastModifiedTime(segment.path()).toInstant().isAfter(oldest)) {
                break;
            }
            Files.delete(segment.path());
        }
        return goOnIn(Segment.in(folder, end));
    }

    private static byte[] bytes(Object record) {
        if (record instanceof byte[] bytes) {
            return bytes;
        }
        return record instanceof String text ? UnicodeText.toUtf8("the record", text) : JsonText.of(record);
    }

    /**
     * Takes each line of a POST as a record, or the whole of one that is {@code application/json}, and answers 204 when they are on the disk.
     *
     * @param port on loopback, open to all users of this machine; 0 for any
     * @return the port
     */
    public int listenHttp(int port) throws IOException {
        return keep(new HttpPort(this::append, port)).port();
    }

    /** As {@link #listenHttp}, for lines by TCP. When a sender has shut its side, the connection is closed once they are on the disk. */
    public int listenTcp(int port) throws IOException {
        return keep(new TcpPort(this::append, port)).port();
    }

    private synchronized <P extends Closeable> P keep(P port) {
        parts.push(port);
        return port;
    }

    /** With its ports. */
    @Override
    public synchronized void close() throws IOException {
        try (RandomAccessFile last = file) {
            file = null;
            while (!parts.isEmpty()) {
                parts.pop().close();
            }
        }
    }
}
