package io.akkord.bag.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.store.BlockStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/** Text as UTF-8. At bytes that are no text it ends with one that is no UTF-8, so that its reader fails in the right line. */
final class Transcoded extends BlockStream {
    private static final int BUFFER = 1 << 14;
    private static final byte NO_UTF_8 = (byte) 0xFF;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final byte[] window = new byte[BUFFER];
    private final ByteBuffer stored = ByteBuffer.wrap(window);
    private final CharBuffer chars = CharBuffer.allocate(BUFFER);
    private final ByteBuffer ready = ByteBuffer.allocate(3 * BUFFER + 1).limit(0);
    private boolean ended;

    Transcoded(InputStream in, Charset charset) {
        this.in = in;
        this.decoder = charset.newDecoder();
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        while (!ready.hasRemaining()) {
            if (ended) {
                return -1;
            }
            transcode();
        }
        int count = Math.min(length, ready.remaining());
        ready.get(into, offset, count);
        return count;
    }

    private void transcode() throws IOException {
        int filled = stored.position() + in.readNBytes(window, stored.position(), stored.remaining());
        boolean isLast = filled < BUFFER;
        CoderResult decoded = decoder.decode(stored.position(0).limit(filled), chars.clear(), isLast);
        stored.compact();
        CoderResult encoded = UTF_8.newEncoder().encode(chars.flip(), ready.clear(), true);
        boolean isBad = decoded.isError() || encoded.isError();
        (isBad ? ready.put(NO_UTF_8) : ready).flip();
        ended = isBad || (isLast && decoded.isUnderflow());
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
