package io.akkord.formats.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.internal.store.BlockStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/** Text of another encoding as UTF-8. Bytes that are no text are a {@link CharConversionException} once all before them is read. */
final class Utf8Stream extends BlockStream {
    private static final int BUFFER = 1 << 14;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final String refusal;
    private final byte[] window = new byte[BUFFER];
    private final ByteBuffer stored = ByteBuffer.wrap(window);
    private final CharBuffer chars = CharBuffer.allocate(BUFFER);
    private final ByteBuffer ready = ByteBuffer.allocate(3 * BUFFER).limit(0);
    private boolean isBad;
    private boolean ended;

    /** @param refusal the message of that exception */
    Utf8Stream(InputStream in, Charset charset, String refusal) {
        this.in = in;
        this.decoder = charset.newDecoder();
        this.refusal = refusal;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        while (!ready.hasRemaining()) {
            if (isBad) {
                throw new CharConversionException(refusal);
            }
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
        ready.flip();
        isBad = decoded.isError() || encoded.isError();
        ended = isLast && decoded.isUnderflow();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
