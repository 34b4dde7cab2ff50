package io.akkord.api.scratch;

import java.io.EOFException;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * A file that never changes, with a count of its {@link Holds}. It is deleted when the last one is released, or else when the garbage
 * collector finds it. Read and written through plain streams, which an interrupt does not close.
 */
public final class ScratchFile {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final AtomicLong NAMES = new AtomicLong();
    private static final int PIECE = 64 * 1024;

    private final File file;
    private final long size;
    private final long modified;
    private final int crc32c;
    private final AtomicInteger holds = new AtomicInteger(1);
    private final Cleaner.Cleanable deletion;

    private ScratchFile(File file, int crc32c) {
        this.file = file;
        this.size = file.length();
        this.modified = file.lastModified();
        this.crc32c = crc32c;
        this.deletion = CLEANER.register(this, file::delete);
    }

    /** Moves a file into a folder; it is among these holds. */
    public static ScratchFile take(Path file, Path folder, Holds holds) throws IOException {
        Path own = newName(folder);
        try (InputStream in = new FileInputStream(Files.move(file, own).toFile())) {
            return of(own, copy(in, Files.size(own), OutputStream.nullOutputStream()), holds);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(own);
            throw e;
        }
    }

    static Path newName(Path folder) {
        return folder.resolve(NAMES.incrementAndGet() + ".blob");
    }

    static ScratchFile of(Path written, int crc32c, Holds holds) {
        ScratchFile made = new ScratchFile(written.toFile(), crc32c);
        holds.adopt(made);
        return made;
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
        return file.length() == size && file.lastModified() == modified;
    }

    /** Who reads it all gets an exception instead of the last bytes if they are not what was written. */
    public InputStream open() throws IOException {
        requireIntact();
        return new Verifying(new FileInputStream(file));
    }

    /** A second name for it, or a copy where there can be none. */
    public void linkAs(Path name) throws IOException {
        requireIntact();
        try {
            Files.createLink(name, file.toPath());
        } catch (IOException | UnsupportedOperationException noLink) {
            Files.copy(file.toPath(), name);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    private void requireIntact() throws IOException {
        if (holds.get() == 0) {
            throw new IOException("the blob of " + size + " bytes has ended with the tasks that had it;"
                    + " pass it on as a result instead of keeping it in a field");
        }
        if (!isIntact()) {
            throw damaged();
        }
    }

    private IOException damaged() {
        deletion.clean();
        return new IOException("the file " + file + " of a blob is gone or damaged");
    }

    /** False if it is too late. */
    boolean retain() {
        return holds.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    void release() {
        if (holds.decrementAndGet() == 0) {
            deletion.clean();
        }
    }

    private final class Verifying extends CheckedInputStream {
        private long unread = size;

        Verifying(InputStream in) {
            super(in, new CRC32C());
        }

        @Override
        public int read() throws IOException {
            int read = super.read();
            count(read < 0 ? 0 : 1);
            return read;
        }

        @Override
        public int read(byte[] bytes, int from, int most) throws IOException {
            int read = super.read(bytes, from, most);
            count(Math.max(0, read));
            return read;
        }

        @Override
        public long skip(long bytes) throws IOException {
            return in.skip(Math.max(0, bytes));
        }

        private void count(int read) throws IOException {
            unread -= read;
            if (unread == 0 && (int) getChecksum().getValue() != crc32c) {
                throw damaged();
            }
        }
    }
}
