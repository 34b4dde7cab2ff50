package io.akkord.execution.value.bytes;

import io.akkord.api.Blob;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Receives the bytes of an encoded value in their order, without the value being kept. Its failures are unchecked. */
public interface ByteSink {
    int PIECE = 64 * 1024;

    /** They may lie in the value itself. */
    void take(byte[] bytes, int from, int length);

    default void take(Blob blob) {
        byte[] piece = new byte[(int) Math.min(blob.size(), PIECE)];
        try (InputStream in = blob.open()) {
            for (int read = in.read(piece); read > 0; read = in.read(piece)) {
                take(piece, 0, read);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
