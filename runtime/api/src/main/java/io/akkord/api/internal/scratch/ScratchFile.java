package io.akkord.api.internal.scratch;

import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * A file, or a range of a shared one, that never changes, with a count of its {@link Holds}. The file is deleted when all its ranges
 * are released. Read and written through plain streams, which an interrupt does not close.
 */
public final class ScratchFile {
    private static final int PIECE = 64 * 1024;

    private final BackingFile backing;
    private final long start;
    private final long size;
    private final int crc32c;
    private final AtomicInteger holds = new AtomicInteger(1);

    ScratchFile(BackingFile backing, long start, long size, int crc32c) {
        this.backing = backing;
        this.start = start;
        this.size = size;
        this.crc32c = crc32c;
        backing.retain();
    }

    /** Moves a file into a folder; it is among these holds. */
    public static ScratchFile take(Path file, Path folder, Holds holds) throws IOException {
        BackingFile own = new BackingFile(folder);
        try (InputStream in =
                new FileInputStream(Files.move(file, own.file.toPath()).toFile())) {
            long size = Files.size(own.file.toPath());
            ScratchFile taken = new ScratchFile(own, 0, size, copy(in, size, OutputStream.nullOutputStream()));
            holds.adopt(taken);
            return taken;
        } finally {
            own.sealQuietly();
        }
    }

    /** Copies the next so many bytes, and gives their CRC32C. */
    public static int copy(InputStream from, long size, OutputStream to) throws IOException {
        CRC32C crc = new CRC32C();
        byte[] piece = new byte[(int) Math.min(size, PIECE)];
        for (long left = size; left > 0; ) {
            int read = from.read(piece, 0, (int) Math.min(left, piece.length));
            if (read < 0) {
                throw new EOFException("the stream ended " + left + " bytes early");
            }
            crc.update(piece, 0, read);
            to.write(piece, 0, read);
            left -= read;
        }
        return (int) crc.getValue();
    }

    public long size() {
        return size;
    }

    public int crc32c() {
        return crc32c;
    }

    /** Whether it is there, with the size and the time that it had. */
    public boolean isIntact() {
        return backing.isIntactUpTo(start + size);
    }

    /** Who reads it all gets an exception instead of the last bytes if they are not what was written. */
    public InputStream open() throws IOException {
        requireIntact();
        InputStream in = new FileInputStream(backing.file);
        try {
            in.skipNBytes(start);
            return new Verifying(in);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** A second name for it, or a copy where there can be none. */
    public void linkAs(Path name) throws IOException {
        if (!backing.isSealedAt(size)) {
            try (InputStream in = open()) {
                Files.copy(in, name);
            }
            return;
        }
        requireIntact();
        try {
            Files.createLink(name, backing.file.toPath());
        } catch (IOException | UnsupportedOperationException noLink) {
            Files.copy(backing.file.toPath(), name);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    private void requireIntact() throws IOException {
        if (holds.get() == 0) {
            throw new IOException("the blob of " + size + " bytes was deleted when the tasks that used it finished;"
                    + " pass it on as a result instead of keeping it in a field");
        }
        if (!isIntact()) {
            throw damaged();
        }
    }

    private IOException damaged() {
        backing.delete();
        return new IOException("the file " + backing.file + " of a blob is missing or damaged");
    }

    /** False if it is too late. */
    boolean retain() {
        return holds.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    void release() {
        if (holds.decrementAndGet() == 0) {
            backing.release();
        }
    }

    private final class Verifying extends CheckedInputStream {
        private long unread = size;

        /** Bytes that were neither read nor skipped. */
        private long left = size;

        Verifying(InputStream in) {
            super(in, new CRC32C());
        }

        @Override
        public int read() throws IOException {
            int read = left == 0 ? -1 : super.read();
            count(read < 0 ? 0 : 1);
            return read;
        }

        @Override
        public int read(byte[] bytes, int from, int most) throws IOException {
            int read = left == 0 && most > 0 ? -1 : super.read(bytes, from, (int) Math.min(most, left));
            count(Math.max(0, read));
            return read;
        }

        @Override
        public long skip(long bytes) throws IOException {
            long skipped = in.skip(Math.max(0, Math.min(bytes, left)));
            left -= skipped;
            return skipped;
        }

        @Override
        public int available() {
            return (int) Math.min(left, Integer.MAX_VALUE);
        }

        private void count(int read) throws IOException {
            unread -= read;
            left -= read;
            if (unread == 0 && (int) getChecksum().getValue() != crc32c) {
                throw damaged();
            }
        }
    }
}
