package io.akkord.api.internal;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.CharConversionException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Text is UTF-8 unless a byte order mark says otherwise. Nothing is guessed, because a wrong guess gives plausible letters. */
public final class EncodedText {

    /** The mark of UTF-32LE begins with that of UTF-16LE. */
    private static final List<Charset> MARKED = List.of(UTF_8, UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE);

    private EncodedText() {}

    /** Returns the encoding whose byte order mark the bytes begin with. */
    public static Optional<Charset> marked(byte[] head) {
        return MARKED.stream()
                .filter(charset -> {
                    byte[] mark = mark(charset);
                    return Arrays.equals(head, 0, Math.min(head.length, mark.length), mark, 0, mark.length);
                })
                .findFirst();
    }

    public static byte[] mark(Charset charset) {
        return "\uFEFF".getBytes(charset);
    }

    /** Whether the first four bytes have the zeros of UTF-16 without a mark, which would pass for UTF-8. */
    public static boolean isUnmarkedUtf16(byte[] head) {
        return head.length >= 4 && (head[0] == 0) != (head[1] == 0) && head[head[0] == 0 ? 2 : 3] == 0;
    }

    /**
     * Decodes a whole file, without its byte order mark.
     *
     * @throws CharConversionException with words that follow the name of the file, and that give the position
     */
    public static String decode(byte[] bytes) throws CharConversionException {
        Optional<Charset> marked = marked(bytes);
        Charset charset = marked.orElse(UTF_8);
        int start = marked.isPresent() ? mark(charset).length : 0;
        CharBuffer text = CharBuffer.allocate(bytes.length);
        boolean isMalformed = charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes, start, bytes.length - start), text, true)
                .isError();
        String good = text.flip().toString();
        if (good.indexOf(0) >= 0) {
            throw new CharConversionException("has a zero at " + positionAfter(good.substring(0, good.indexOf(0)))
                    + ", as UTF-16 without a byte order mark does");
        }
        if (isMalformed) {
            throw new CharConversionException("is not " + charset + " at " + positionAfter(good));
        }
        return good;
    }

    /** Returns the line and the character that follow a text. */
    public static String positionAfter(String text) {
        List<String> lines = (text + ".").lines().toList();
        return "line " + lines.size() + ", character " + lines.getLast().length();
    }
}
