package io.akkord.execution.result;

import io.akkord.api.internal.os.OpenFiles;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;

/**
 * One encoded result on disk. A file has eight bytes that say what it is, then the bytes of one result or of several copies of
 * parts. It appears under its name only when it is
 * whole; size and checksum stay in memory, so that whatever happens to the file is found out.
 * Read and written through plain streams, which an interrupt of the thread does not close.
 *
 * @param digest of the encoded result
 */
record SpillFile(Shared shared, long start, ValueCodec.Digest digest) {

    /** @param users the results in the file that are not deleted yet */
    record Shared(Path path, long length, AtomicInteger users) {}

    private static final byte[] MAGIC = "AKSPILL1".getBytes(StandardCharsets.US_ASCII);

    private static final int PIECE = 64 * 1024;

    static List<SpillFile> write(SpillDirectory directory, List<EncodedValue.Content> contents) throws IOException {
        String name = directory.nextName();
        Path unfinished = directory.resolve(name + SpillDirectory.UNFINISHED);
        Path finished = directory.resolve(name + SpillDirectory.FINISHED);
        try {
            List<ValueCodec.Digest> digests = new ArrayList<>();
            try (OutputStream stream = new FileOutputStream(unfinished.toFile())) {
                stream.write(MAGIC);
                for (EncodedValue.Content content : contents) {
                    digests.add(content.writeTo(stream));
                }
            }
            OpenFiles.move(unfinished, finished);
            return within(finished, digests);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(unfinished);
            throw e;
        }
    }

    private static List<SpillFile> within(Path path, List<ValueCodec.Digest> digests) {
        long length = MAGIC.length
                + digests.stream().mapToLong(ValueCodec.Digest::size).sum();
        Shared shared = new Shared(path, length, new AtomicInteger(digests.size()));
        List<SpillFile> files = new ArrayList<>();
        long start = MAGIC.length;
        for (ValueCodec.Digest digest : digests) {
            files.add(new SpillFile(shared, start, digest));
            start += digest.size();
        }
        return files;
    }

    /** The encoded result; empty if the file is gone or is not byte for byte what was written. */
    Optional<byte[]> read() {
        try (FileInputStream file = open()) {
            byte[] bytes = read(file, Math.toIntExact(digest.size()));
            CRC32C crc = new CRC32C();
            crc.update(bytes);
            return (int) crc.getValue() == digest.crc32c() ? Optional.of(bytes) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** As {@link #read}, without holding the bytes. */
    Optional<EncodedSource> source() {
        return Optional.of(EncodedSource.of(shared.path(), start, digest.size()))
                .filter(source -> source.hasChecksum(digest.crc32c()));
    }

    /** Only some parts of it; empty as for {@link EncodedParts#read}. */
    Optional<List<EncodedSource>> readParts(int[] parts) {
        return EncodedParts.read(shared.path(), start, parts);
    }

    /** @param onDamage runs if a part turns out to be damaged while it is written */
    Optional<List<EncodedValue>> partsToSend(int[] parts, Runnable onDamage) {
        return EncodedParts.toSend(shared.path(), start, parts)
                .map(found ->
                        found.stream().map(part -> reporting(part, onDamage)).toList());
    }

    private static EncodedValue reporting(EncodedValue part, Runnable onDamage) {
        return new EncodedValue(part.size(), out -> {
            try {
                return part.content().writeTo(out);
            } catch (EncodedSource.ChecksumException e) {
                onDamage.run();
                throw e;
            }
        });
    }

    /** The file is not what was written, or not there. */
    static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedException(Path path) {
            super("the spilled result " + path + " is gone or damaged");
        }
    }

    /**
     * Writes a result that has the file to itself, piece by piece.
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
            throw new DamagedException(shared.path());
        }
        return copied;
    }

    private FileInputStream open() throws IOException {
        Path path = shared.path();
        FileInputStream file;
        try {
            file = new FileInputStream(path.toFile());
        } catch (FileNotFoundException e) {
            throw new DamagedException(path);
        }
        if (path.toFile().length() != shared.length() || !Arrays.equals(read(file, MAGIC.length), MAGIC)) {
            file.close();
            throw new DamagedException(path);
        }
        file.skipNBytes(start - MAGIC.length);
        return file;
    }

    private static byte[] read(FileInputStream file, int length) throws IOException {
        byte[] bytes = new byte[length];
        if (file.readNBytes(bytes, 0, length) < length) {
            throw new EOFException("the file ends early");
        }
        return bytes;
    }

    /** Call it once. */
    void delete() {
        try {
            if (shared.users().decrementAndGet() == 0) {
                Files.deleteIfExists(shared.path());
            }
        } catch (IOException e) {
            // It is deleted with the others when a store next opens the directory.
        }
    }
}
