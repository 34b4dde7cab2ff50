package io.akkord.legacy.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.formats.text.TextEncoding;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;
import java.nio.charset.spi.CharsetProvider;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Provides the charset {@value #NAME}, which tells UTF-8, UTF-16 and windows-1252 apart by the first bytes that it decodes. */
public final class GuessedText extends CharsetProvider {

    public static final String NAME = "x-akkord-guessed";

    private static final Charset CHARSET = new Charset(NAME, null) {
        @Override
        public CharsetDecoder newDecoder() {
            return new Detector(this);
        }

        @Override
        public boolean canEncode() {
            return false;
        }

        @Override
        public CharsetEncoder newEncoder() {
            throw new UnsupportedOperationException(NAME + " only decodes; write UTF-8");
        }

        @Override
        public boolean contains(Charset other) {
            return true;
        }
    };

    @Override
    public Iterator<Charset> charsets() {
        return List.of(CHARSET).iterator();
    }

    @Override
    public @Nullable Charset charsetForName(String name) {
        return name.equalsIgnoreCase(NAME) ? CHARSET : null;
    }

    /** Returns the charset that a release would have stored. A job that is submitted again names none where its graph guesses. */
    public static Optional<String> unlessGuessed(Optional<String> charset) {
        return charset.filter(name -> !name.equals(NAME));
    }

    /** Returns nothing for binary data and for text that is probably not western European. */
    private static Optional<Charset> guess(byte[] head) {
        if (head.length >= 4 && (head[0] == 0) != (head[1] == 0) && head[head[0] == 0 ? 2 : 3] == 0) {
            return Optional.of(head[0] == 0 ? UTF_16BE : UTF_16LE);
        }
        if (isMostlyUtf8(head)) {
            return Optional.of(UTF_8);
        }
        return IntStream.range(0, head.length).anyMatch(i -> head[i] == 0)
                        || WesternText.counterexample(head).isPresent()
                ? Optional.empty()
                : Optional.of(new WesternText());
    }

    /** A damaged character among good ones is left to the reader, which can name its line. */
    private static boolean isMostlyUtf8(byte[] head) {
        String text = new String(head, UTF_8);
        if (text.chars().limit(64).filter(character -> character == 0).count() * 4 > Math.min(text.length(), 64)) {
            return false;
        }
        return text.indexOf('\ufffd') < 0
                || !UTF_8.newDecoder()
                        .decode(
                                ByteBuffer.wrap(head),
                                CharBuffer.allocate(head.length),
                                head.length < TextEncoding.HEAD_BYTES)
                        .isError()
                || text.chars()
                                .filter(c -> c >= 0x80)
                                .map(c -> c == '\ufffd' ? -1 : 1)
                                .sum()
                        >= 0;
    }

    private static final class Detector extends CharsetDecoder {
        private @Nullable CharsetDecoder detected;

        Detector(Charset charset) {
            super(charset, 1, 1);
        }

        @Override
        protected CoderResult decodeLoop(ByteBuffer in, CharBuffer out) {
            if (detected == null) {
                byte[] head = new byte[in.remaining()];
                in.get(in.position(), head);
                detected = guess(head).map(Charset::newDecoder).orElse(null);
            }
            return detected == null ? CoderResult.malformedForLength(1) : detected.decode(in, out, false);
        }

        @Override
        protected void implReset() {
            detected = null;
        }

        @Override
        public boolean isAutoDetecting() {
            return true;
        }

        @Override
        public boolean isCharsetDetected() {
            return detected != null;
        }

        @Override
        public Charset detectedCharset() {
            if (detected == null) {
                throw new IllegalStateException("no charset has been detected yet");
            }
            return detected.charset();
        }
    }
}
