package io.akkord.api;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.api.internal.scratch.ScratchFile;
import io.akkord.api.internal.scratch.ScratchOutput;
import io.akkord.api.internal.scratch.ScratchPack;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Holds an immutable sequence of bytes that tasks can accept and return. Large blobs are stored in the
 * {@linkplain WorkerEnvironment#scratch scratch directory} and use no heap, even while they are transferred. A result,
 * including its blobs, is limited to 1 TiB. This class is thread-safe.
 *
 * <pre>{@code
 * Task<Blob> data = Task.call(() -> Blob.write(out -> out.write(new byte[100_000])));
 * long size = akkord.compute(data.map(Blob::size));
 * }</pre>
 *
 * <p>A worker deletes a blob's file as soon as no running task and no result refers to the blob, so do not keep a blob
 * in a static field. Outside workers, the file is deleted after the blob has been garbage collected.
 */
public final class Blob {
    /** The largest size, in bytes, of a blob that is kept in memory instead of in a file. */
    public static final int SMALL_BYTES = 32 * 1024;

    /** A fetched blob of this size gets a file of its own, which {@link #copyTo} need not copy. */
    private static final int OWN_FILE_BYTES = 1 << 20;

    /** Produces the contents of the blobs that {@link Blob#writeAll} creates. */
    @FunctionalInterface
    public interface IndexedWriting {
        /** Writes the contents of the blob with the given index. Closing the stream is optional. */
        void to(int index, OutputStream out) throws IOException;
    }

    /** Produces the contents of a single blob. */
    @FunctionalInterface
    public interface Writing {
        /** Writes the contents of the blob. This method is called once, and closing the stream is optional. */
        void to(OutputStream out) throws IOException;
    }

    private final byte[] bytes;
    private final @Nullable ScratchFile file;

    private Blob(byte[] bytes, @Nullable ScratchFile file) {
        this.bytes = bytes;
        this.file = file;
    }

    /** Creates a blob from a copy of the array. The blob stays in memory regardless of its size. */
    public static Blob of(byte[] bytes) {
        return new Blob(bytes.clone(), null);
    }

    /**
     * Creates a blob from a file and removes the file from its original path. A file in the scratch directory is taken
     * over without copying.
     */
    public static Blob take(Path file) throws IOException {
        long size = Files.size(file);
        if (size > SMALL_BYTES && !Files.isSymbolicLink(file)) {
            DiskReserve.current().require(size, 0);
            return new Blob(
                    new byte[0],
                    ScratchFile.take(file, WorkerEnvironment.current().scratch(), WorkerEnvironment.holds()));
        }
        Blob blob;
        try (InputStream in = Files.newInputStream(file)) {
            blob = read(in, size);
        }
        Files.delete(file);
        return blob;
    }

    /**
     * Reads exactly {@code size} bytes from a stream into a new blob, and leaves the stream open.
     *
     * @throws java.io.EOFException if the stream ends early
     */
    public static Blob read(InputStream in, long size) throws IOException {
        if (size < 0) {
            throw new IllegalArgumentException("the size of a blob is " + size + "; it must not be negative");
        }
        if (size <= SMALL_BYTES) {
            byte[] bytes = new byte[(int) size];
            new DataInputStream(in).readFully(bytes);
            return new Blob(bytes, null);
        }
        return write(
                out -> ScratchFile.copy(in, size, out),
                size < OWN_FILE_BYTES ? WorkerEnvironment.holds().pack() : null);
    }

    /**
     * Creates a blob from the bytes that the callback writes to a buffered stream. If the callback throws or the disk
     * is full, no file is left behind.
     */
    public static Blob write(Writing writing) throws IOException {
        return write(writing, null);
    }

    /**
     * Creates {@code count} blobs by calling the callback for each index in order, starting at 0. The large blobs share
     * files, which is cheaper than one file each when you create many {@link Parts}. A shared file is deleted together
     * with its last blob.
     */
    public static List<Blob> writeAll(int count, IndexedWriting writing) throws IOException {
        if (count < 0) {
            throw new IllegalArgumentException("the number of blobs is " + count + "; it must not be negative");
        }
        List<Blob> blobs = new ArrayList<>(count);
        try (ScratchPack pack = new ScratchPack()) {
            while (blobs.size() < count) {
                blobs.add(write(out -> writing.to(blobs.size(), out), pack));
            }
        }
        return List.copyOf(blobs);
    }

    private static Blob write(Writing writing, @Nullable ScratchPack pack) throws IOException {
        ScratchOutput out = new ScratchOutput(
                SMALL_BYTES,
                WorkerEnvironment.current()::scratch,
                pack,
                (written, more) -> DiskReserve.current().require(written, more));
        try {
            writing.to(out);
            ScratchFile file = out.finish(WorkerEnvironment.holds()).orElse(null);
            return new Blob(out.inMemory(), file);
        } finally {
            out.discard();
        }
    }

    /** Returns the size of this blob in bytes. */
    public long size() {
        return file == null ? bytes.length : file.size();
    }

    /** Opens a new, unbuffered stream over the contents. The caller must close the stream. */
    public InputStream open() throws IOException {
        return file == null ? new ByteArrayInputStream(bytes) : file.open();
    }

    /**
     * Creates a new file with the contents of this blob. The file may be a hard link, so you may read or delete it but
     * must never modify it.
     */
    public void copyTo(Path target) throws IOException {
        if (file == null) {
            Files.write(target, bytes, StandardOpenOption.CREATE_NEW);
        } else {
            file.linkAs(target);
        }
    }

    /** Returns the backing file, or empty if the blob is in memory. */
    Optional<ScratchFile> file() {
        return Optional.ofNullable(file);
    }

    /** Returns whether the other object is a blob with the same contents. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Blob blob
                        && size() == blob.size()
                        && hashCode() == blob.hashCode()
                        && hasBytesOf(blob));
    }

    private boolean hasBytesOf(Blob other) {
        try (InputStream mine = open();
                InputStream theirs = other.open()) {
            for (long at = 0; at < size(); at += SMALL_BYTES) {
                if (!Arrays.equals(mine.readNBytes(SMALL_BYTES), theirs.readNBytes(SMALL_BYTES))) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the CRC32C checksum of the contents without reading the backing file. */
    @Override
    public int hashCode() {
        if (file != null) {
            return file.crc32c();
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    @Override
    public String toString() {
        return "Blob[" + size() + " bytes]";
    }
}
