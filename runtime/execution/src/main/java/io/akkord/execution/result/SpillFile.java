package io.akkord.execution.result;

import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * One encoded result on disk: eight bytes that say what it is, then the bytes. It appears under its name only when it is
 * whole; size and checksum stay in memory, so that whatever happens to the file is found out.
 * Read and written through plain streams, which an interrupt of the thread does not close.
 *
 * @param digest of the encoded result
 */
record SpillFile(Path path, ValueCodec.Digest digest) {

    private static final byte[] MAGIC = "AKSPILL1".getBytes(StandardCharsets.US_ASCII);

    private static final int PIECE = 64 * 1024;

    /** Largest encoded result that can be read back as one array. */
    static final long MOST_BYTES = Integer.MAX_VALUE - 64L;

    static SpillFile write(SpillDirectory directory, EncodedValue.Content content) throws IOException {
        String name = directory.nextName();
        Path unfinished = directory.resolve(name + SpillDirectory.UNFINISHED);
        Path finished = directory.resolve(name + SpillDirectory.FINISHED);
        try {
            ValueCodec.Digest digest;
            try (OutputStream stream = new FileOutputStream(unfinished.toFile())) {
                stream.write(MAGIC);
                digest = content.writeTo(stream);
            }
            Files.move(unfinished, finished, StandardCopyOption.ATOMIC_MOVE);
            return new SpillFile(finished, digest);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(unfinished);
            throw e;
        }
    }

    /** The encoded result; empty if the file is gone or is not byte for byte what was written. */
    Optional<byte[]> read() {
        try (FileInputStream file = open()) {
            byte[] bytes = read(file, (int) digest.size());
            CRC32C crc = new CRC32C();
            crc.update(bytes);
            return (int) crc.getValue() == digest.crc32c() ? Optional.of(bytes) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** As {@link #read}, without holding the bytes. */
    Optional<EncodedSource> source() {
        return Optional.of(EncodedSource.of(path, MAGIC.length, (int) digest.size()))
                .filter(source -> source.hasChecksum(digest.crc32c()));
    }

    /** Only some parts of it; empty as for {@link EncodedParts#read}. */
    Optional<List<EncodedSource>> readParts(int[] parts) {
        return EncodedParts.read(path, MAGIC.length, parts);
    }

    /** The file is not what was written, or not there. */
    static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedException(Path path) {
            super("the spilled result " + path + " is gone or damaged");
        }
    }

    /**
     * Writes the encoded result, piece by piece.
     *
     * @throws DamagedException if that was not it, as is known at the end only
     */
    ValueCodec.Digest copyTo(OutputStream stream) throws IOException {
        CRC32C crc = new CRC32C();
        long size = 0;
        try (FileInputStream file = open()) {
            byte[] piece = new byte[PIECE];
            for (int length = file.read(piece); length > 0; length = file.read(piece)) {
                crc.update(piece, 0, length);
                stream.write(piece, 0, length);
                size += length;
            }
        }
        ValueCodec.Digest copied = new ValueCodec.Digest((int) crc.getValue(), size);
        if (!copied.equals(digest)) {
            throw new DamagedException(path);
        }
        return copied;
    }

    private FileInputStream open() throws IOException {
        FileInputStream file;
        try {
            file = new FileInputStream(path.toFile());
        } catch (FileNotFoundException e) {
            throw new DamagedException(path);
        }
        if (path.toFile().length() != MAGIC.length + digest.size() || !Arrays.equals(read(file, MAGIC.length), MAGIC)) {
            file.close();
            throw new DamagedException(path);
        }
        return file;
    }

    private static byte[] read(FileInputStream file, int length) throws IOException {
        byte[] bytes = new byte[length];
        if (file.readNBytes(bytes, 0, length) < length) {
            throw new EOFException("the file ends early");
        }
        return bytes;
    }

    void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            // It is deleted with the others when a store next opens the directory.
        }
    }
}
