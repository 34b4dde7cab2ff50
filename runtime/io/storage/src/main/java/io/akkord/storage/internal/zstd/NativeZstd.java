package io.akkord.storage.internal.zstd;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;

/** Reads and writes zstd with zstd-jni. Only this class needs that library. */
public final class NativeZstd {

    /** The largest window of {@code zstd --long}, 2 GiB. It lies outside the heap and fills only as data is read. */
    private static final int MAX_WINDOW_LOG = 31;

    private NativeZstd() {}

    public static InputStream decoder(InputStream in) throws IOException {
        return new ZstdInputStreamNoFinalizer(new LastByteAlone(in)).setLongMax(MAX_WINDOW_LOG);
    }

    public static OutputStream encoder(OutputStream out) throws IOException {
        return new ZstdOutputStreamNoFinalizer(out).setChecksum(true);
    }

    /**
     * The library accepts the end of the input if any frame has ended since its last read, even if a later frame is cut off. When the
     * last read has one byte, that byte must end a frame.
     */
    private static final class LastByteAlone extends PushbackInputStream {
        LastByteAlone(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = super.read(into, offset, length);
            if (count > 1) {
                count--;
                unread(into[offset + count]);
            }
            return count;
        }
    }
}
