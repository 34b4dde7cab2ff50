package io.akkord.storage.internal.store;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** A range of a file from a server, which goes on where a connection broke or an answer ended. */
public final class ResumingStream extends BlockStream {
    private final Entry file;
    private final Opener opener;
    private final Retries retries;
    private long position;
    private long openedAt;
    private @Nullable InputStream in;

    /** One request for the rest of the range. It, and its stream, fail with {@link Unavailable} if that may pass. */
    public interface Opener {
        InputStream open(long position) throws IOException;
    }

    /** The caller reads no further than the range. */
    public ResumingStream(Entry file, long offset, Opener opener, Retries retries) {
        this.file = file;
        this.position = offset;
        this.opener = opener;
        this.retries = retries;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        int count = retries.get(file.location(), () -> readOnce(into, offset, length));
        if (count >= 0) {
            position += count;
            return count;
        }
        if (position == openedAt) {
            throw file.changed();
        }
        close();
        return readSome(into, offset, length);
    }

    private int readOnce(byte[] into, int offset, int length) throws IOException {
        try {
            if (in == null) {
                openedAt = position;
                in = AccessPoints.read("reading", file.location(), () -> opener.open(position));
            }
            return in.read(into, offset, length);
        } catch (Unavailable e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        try (InputStream old = in) {
            in = null;
        }
    }
}
