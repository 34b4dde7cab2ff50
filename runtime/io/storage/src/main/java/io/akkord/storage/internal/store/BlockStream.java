package io.akkord.storage.internal.store;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** A stream that only has to say how it reads many bytes. */
public abstract class BlockStream extends InputStream {
    /** Reads at least one of the bytes, of which at least one is asked for; -1 at the end. */
    protected abstract int readSome(byte[] into, int offset, int length) throws IOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return readSome(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public final int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        return length == 0 ? 0 : readSome(into, offset, length);
    }
}
