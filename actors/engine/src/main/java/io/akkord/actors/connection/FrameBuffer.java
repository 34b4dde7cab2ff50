package io.akkord.actors.connection;

import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** What has come on a line, cut into frames. For one thread at a time. */
final class FrameBuffer {

    private static final int USUAL_BYTES = 16 * 1024;

    /**
     * One that is there as a whole.
     *
     * @param path of the actor that it is for
     */
    record Frame(String path, Object content) {}

    private final FrameCodec codec;
    /** Between position and limit is what has not been cut yet. */
    private ByteBuffer bytes = ByteBuffer.allocate(USUAL_BYTES).limit(0);

    FrameBuffer(FrameCodec codec) {
        this.codec = codec;
    }

    /** Takes what there is, and waits if there is nothing; false at the end. */
    boolean fill(InputStream in) throws IOException {
        int begun = bytes.remaining();
        if (begun == bytes.capacity()) {
            bytes = ByteBuffer.allocate(2 * begun).put(bytes);
        } else {
            bytes.compact();
        }
        int read = in.read(bytes.array(), begun, bytes.capacity() - begun);
        bytes.position(0).limit(begun + Math.max(0, read));
        return read >= 0;
    }

    /**
     * The next frame; null if it is not there as a whole.
     *
     * @throws IOException if it is too large or cannot be read
     */
    @Nullable
    Frame next() throws IOException {
        int from = bytes.position();
        String path = text();
        String manifest = path == null ? null : text();
        if (path != null && manifest != null && bytes.remaining() >= Integer.BYTES) {
            int length = bytes.getInt();
            if (length < 0 || length > FrameCodec.LARGEST) {
                throw new ProtocolException("a frame of " + length + " bytes; the limit is " + FrameCodec.LARGEST);
            }
            if (bytes.remaining() >= length) {
                byte[] body = new byte[length];
                bytes.get(body);
                return new Frame(path, codec.decode(manifest, body));
            }
        }
        bytes.position(from);
        return null;
    }

    private @Nullable String text() {
        if (bytes.remaining() < Short.BYTES) {
            return null;
        }
        int length = bytes.getShort() & 0xFFFF;
        if (bytes.remaining() < length) {
            return null;
        }
        String text = new String(bytes.array(), bytes.position(), length, StandardCharsets.UTF_8);
        bytes.position(bytes.position() + length);
        return text;
    }
}
