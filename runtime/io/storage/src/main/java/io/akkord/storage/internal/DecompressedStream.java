package io.akkord.storage.internal;

import io.akkord.storage.Compression;
import io.akkord.storage.internal.store.BlockStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Plain bytes, with errors that name the file, whatever a library throws. */
public final class DecompressedStream extends BlockStream {
    private final Compression kind;
    private final InputStream compressed;
    private final String name;
    private @Nullable InputStream plain;

    public DecompressedStream(Compression kind, InputStream compressed, String name) {
        this.kind = kind;
        this.compressed = compressed;
        this.name = name;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        try {
            if (plain == null) {
                plain = Codecs.decoder(kind, compressed);
            }
            return plain.read(into, offset, length);
        } catch (FileSystemException | InterruptedIOException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            boolean isCut = e instanceof EOFException || "Truncated source".equals(e.getMessage());
            String why = isCut ? "it is truncated" : e.getMessage();
            throw new IOException(name + " cannot be read as " + kind.name().toLowerCase(Locale.ROOT) + ": " + why, e);
        } catch (LinkageError e) {
            throw StorageAccess.INSTANCE.librariesMissing(kind, e);
        }
    }

    @Override
    public void close() throws IOException {
        try (compressed) {
            if (plain != null) {
                plain.close();
            }
        }
    }
}
