package io.akkord.stream.inbox;

import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.scratch.FileClaim;
import io.akkord.api.internal.scratch.Fsync;
import io.akkord.formats.json.JsonText;
import io.akkord.storage.internal.store.AccessPoints;
import io.akkord.storage.internal.store.Location;
import io.akkord.stream.internal.Frame;
import io.akkord.stream.value.StreamException;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Stores records from a program, HTTP requests or TCP connections in a directory, so that streams can reread them after
 * a failure. Streams read the directory through {@link Segments}, even while the inbox is closed.
 *
 * <p>Only one process can have an inbox open at a time. This class is thread-safe.
 *
 * <pre>{@code
 * try (Inbox inbox = Inbox.open(Path.of("inbox"))) {
 *   inbox.append(List.of("door opened", "door closed"));
 *   Streams.in(akkord).text(inbox.source()).start("events", JsonFiles.in("events"));
 * }
 * }</pre>
 */
public final class Inbox implements Closeable {

    static final String LOCK = "inbox.lock";

    private static final long SEGMENT_BYTES = 64 << 20;

    /** A task records at most twice as many values between two calls, including its clock readings. */
    private static final int MOST_RECORDED = 50_000;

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

    /** Opens or creates an inbox that retains records for one week. See {@link #open(Path, Duration)}. */
    public static Inbox open(Path folder) throws IOException {
        return open(folder, Duration.ofDays(7));
    }

    /**
     * Opens or creates an inbox with the given retention time. Expired records are deleted in segments of 64 MiB, and a
     * stream that still needs deleted records fails.
     *
     * @param keep the minimum time for which records are retained
     * @throws StreamException if the inbox is already open
     */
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
                    "the inbox " + folder + " is open elsewhere; close it there, or use another directory");
        }
        List<Segment> segments = Segment.allIn(folder);
        Segment last = segments.isEmpty() ? Segment.in(folder, 0) : segments.getLast();
        end = segments.isEmpty() ? 0 : last.end(last.first(), Long.MAX_VALUE);
        file = goOnIn(last);
    }

    private boolean lock() throws IOException {
        FileClaim lock = FileClaim.tryLock(folder.resolve(LOCK));
        if (lock == null) {
            return false;
        }
        parts.push(lock);
        return true;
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

    /** Returns the source through which a stream reads this inbox. */
    public Segments source() {
        return Segments.in(folder.toString());
    }

    /**
     * Appends records atomically, and blocks until they are on disk. Byte arrays are stored unchanged, strings as
     * UTF-8, and all other objects as JSON.
     *
     * <p>In a workflow, the append is recorded with the next call of the session, and a replay then does not repeat it.
     */
    public void append(List<?> records) throws IOException {
        if (records.isEmpty()) {
            store(new byte[0], true);
        } else {
            storeUnlessReplayed(frameOf(records), true);
        }
    }

    /**
     * Appends an iterator's records one at a time, and blocks until the last record is on disk. Records are encoded as
     * in {@link #append}, but the call is not atomic. A workflow records the first 50,000 of them, and its replay
     * fails if there are more.
     */
    public void appendAll(Iterator<?> records) throws IOException {
        boolean isReplay = false;
        for (int count = 0; count < MOST_RECORDED && records.hasNext(); count++) {
            isReplay = !storeUnlessReplayed(frameOf(List.of(records.next())), false);
        }
        if (isReplay && records.hasNext()) {
            throw new IllegalStateException(
                    "a replay would append all but the first " + MOST_RECORDED + " records of an iterator to the inbox "
                            + folder + " again; append them as lists, or in an effect");
        }
        while (records.hasNext()) {
            store(frameOf(List.of(records.next())), false);
        }
        store(new byte[0], true);
    }

    private static byte[] frameOf(List<?> records) {
        return Frame.of(records.stream().map(Inbox::bytes).toList());
    }

    /** Returns false if an earlier attempt of the current task has appended the same records at this point. */
    private boolean storeUnlessReplayed(byte[] frame, boolean forces) throws IOException {
        int checksum = Frame.checksum(ByteBuffer.wrap(frame, Frame.HEADER, frame.length - Frame.HEADER));
        AtomicBoolean isNew = new AtomicBoolean();
        int recorded;
        try {
            recorded = Recorded.value("the append to the inbox " + folder, () -> {
                try {
                    isNew.set(true);
                    store(frame, forces);
                    return checksum;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        if (recorded != checksum) {
            throw new IllegalStateException(
                    "a replay would append other records to the inbox " + folder + " than its earlier attempt;"
                            + " take times and random values from the session, or append in an effect");
        }
        return isNew.get();
    }

    private void store(byte[] frame, boolean forces) throws IOException {
        if (Surroundings.ofThisThread() == null) {
            write(frame, forces);
            return;
        }
        AccessPoints.write("appending to", Location.of(folder), () -> {
            write(frame, forces);
            return true;
        });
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
     * Starts an HTTP server that appends each line of a POST body as a record. An {@code application/json} body is
     * appended as a single record. The server responds with status 204 once the records are on disk. It listens on the
     * loopback interface without authentication, so every user of this machine can send records.
     *
     * @param port the port to listen on, or 0 for any free port
     * @return the port on which the server listens
     */
    public int listenHttp(int port) throws IOException {
        return keep(new HttpPort(this::append, port)).port();
    }

    /**
     * Starts a TCP server that appends each received line as a record. After a sender shuts down its output, the server
     * closes the connection once the records are on disk. The server listens on the loopback interface without
     * authentication.
     *
     * @param port the port to listen on, or 0 for any free port
     * @return the port on which the server listens
     */
    public int listenTcp(int port) throws IOException {
        return keep(new TcpPort(this::append, port)).port();
    }

    private synchronized <P extends Closeable> P keep(P port) {
        parts.push(port);
        return port;
    }

    /** Closes the inbox and stops its HTTP and TCP servers. The stored records remain available to streams. */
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
