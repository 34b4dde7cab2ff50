package io.akkord.execution.value.encoded;

import io.akkord.api.internal.scratch.ScratchFile;
import io.akkord.execution.value.ValueCodec;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An encoded value that can be read again and again, by any thread. Whoever hands it out has checked it. */
public record EncodedSource(long size, Opener opener) {
    /** A stream that begins with the value, and may go on behind it. */
    public interface Opener {
        InputStream open() throws IOException;
    }

    public static EncodedSource of(byte[] bytes) {
        return new EncodedSource(bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    /** What stands at a place of a file. */
    public static EncodedSource of(Path file, long start, long size) {
        return new EncodedSource(size, () -> {
            InputStream in = new FileInputStream(file.toFile());
            try {
                in.skipNBytes(start);
                return in;
            } catch (IOException e) {
                in.close();
                throw e;
            }
        });
    }

    /** Reads it; false if that fails, or gives another checksum. */
    public boolean hasChecksum(int crc32c) {
        try {
            return writeTo(OutputStream.nullOutputStream()).crc32c() == crc32c;
        } catch (IOException e) {
            return false;
        }
    }

    public EncodedValue toSend() {
        return new EncodedValue(size, this::writeTo);
    }

    /** For bytes that are not checked yet: writing ends with a {@link ChecksumException} if they have another checksum. */
    EncodedValue toSendChecking(int crc32c) {
        return new EncodedValue(size, out -> {
            ValueCodec.Digest written = writeTo(out);
            if (written.crc32c() != crc32c) {
                throw new ChecksumException();
            }
            return written;
        });
    }

    /** All bytes were written, but they are damaged. */
    public static final class ChecksumException extends IOException {
        private static final long serialVersionUID = 1L;

        private ChecksumException() {
            super("the stored bytes are damaged");
        }
    }

    private ValueCodec.Digest writeTo(OutputStream out) throws IOException {
        try (InputStream in = opener.open()) {
            return new ValueCodec.Digest(ScratchFile.copy(in, size, out), size);
        }
    }

    /** As {@link ValueCodec#decode(InputStream, long)}. */
    public @Nullable Object decode(ValueCodec codec) {
        try (InputStream in = opener.open()) {
            return codec.decode(in, size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ReceivedPart receive(ValueCodec codec) {
        try (InputStream in = opener.open()) {
            return ReceivedPart.read(in, size, codec);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
