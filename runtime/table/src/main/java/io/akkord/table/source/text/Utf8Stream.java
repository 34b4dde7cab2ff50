package io.akkord.table.source.text;

import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The text of a stream in another encoding, as UTF-8. */
final class Utf8Stream extends InputStream {
    private static final int CHARS = 1 << 14;

    private final Reader reader;
    private final String refusal;
    private final char[] chars = new char[CHARS + 1];
    private ByteBuffer pending = ByteBuffer.allocate(0);

    Utf8Stream(InputStream in, Charset charset, String file) {
        reader = new InputStreamReader(in, charset.newDecoder());
        refusal = file + " has bytes that are not " + charset + "; say what it is by the option encoding";
    }

    @Override
    public int read() throws IOException {
        return fill() ? pending.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, pending.remaining());
        pending.get(into, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        if (pending.hasRemaining()) {
            return true;
        }
        try {
            int count = reader.read(chars, 0, CHARS);
            if (count > 0 && Character.isHighSurrogate(chars[count - 1])) {
                chars[count++] = (char) reader.read();
            }
            pending = ByteBuffer.wrap(new String(chars, 0, Math.max(0, count)).getBytes(StandardCharsets.UTF_8));
            return count > 0;
        } catch (CharacterCodingException e) {
            throw new TableException(refusal, e);
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
