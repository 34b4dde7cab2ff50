package io.akkord.storage.internal.zstd;

import io.airlift.compress.zstd.ZstdInputStream;
import io.akkord.storage.internal.store.BlockStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The library ends without a word if up to three bytes follow the last whole frame. So after its end it is given three
 * more: with any that it has left they make the four of a frame's start, which it refuses.
 */
public final class ZstdFrames extends BlockStream {
    private final InputStream compressed;
    private final CompressedInput source;
    private final InputStream plain;
    private boolean ended;

    public ZstdFrames(InputStream compressed) {
        this.compressed = compressed;
        this.source = new CompressedInput(compressed);
        this.plain = new ZstdInputStream(source);
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        int count = ended ? -1 : plain.read(into, offset, length);
        if (count < 0 && !ended) {
            ended = true;
            source.pad();
            try {
                return plain.read(into, offset, length);
            } catch (RuntimeException e) {
                throw new EOFException();
            }
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        compressed.close();
    }

    private static final class CompressedInput extends FilterInputStream {
        CompressedInput(InputStream in) {
            super(in);
        }

        void pad() {
            in = new ByteArrayInputStream(new byte[3]);
        }
    }
}
