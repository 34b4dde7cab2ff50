package io.akkord.formats.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.EncodedText;
import java.io.CharConversionException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.UnsupportedCharsetException;
import java.nio.charset.spi.CharsetProvider;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * How the text of a file is encoded.
 *
 * @param markBytes the length of its byte order mark, or 0
 */
public record TextEncoding(Charset charset, int markBytes) {

    public static final TextEncoding PLAIN_UTF_8 = new TextEncoding(UTF_8, 0);

    /** So many of the first bytes of a file are checked before it is read. */
    public static final int HEAD_BYTES = 64 << 10;

    /**
     * Decides by the byte order mark, else by what is given, and otherwise for UTF-8.
     *
     * @throws UnreadableText if the file is binary, or needs an encoding that is not given
     */
    public static TextEncoding of(byte[] head, Optional<Charset> given) throws UnreadableText {
        Optional<BinaryFormat> binary = BinaryFormat.of(head);
        if (binary.isPresent()) {
            throw new UnreadableText("is not text but " + binary.get().description(), false);
        }
        TextEncoding marked = ofMark(head);
        if (marked.markBytes > 0) {
            return marked;
        }
        if (given.isEmpty()) {
            requireUtf8(head);
        }
        return new TextEncoding(given.isPresent() ? detected(given.get(), head) : UTF_8, 0);
    }

    /** Lets a charset that detects others, such as x-JISAutoDetect, decide once for the whole file. */
    private static Charset detected(Charset given, byte[] head) throws UnreadableText {
        CharsetDecoder decoder = given.newDecoder();
        if (!decoder.isAutoDetecting()) {
            return given;
        }
        boolean isRefused = decoder.decode(
                        ByteBuffer.wrap(head), CharBuffer.allocate(head.length), head.length < HEAD_BYTES)
                .isError();
        if (decoder.isCharsetDetected()) {
            return decoder.detectedCharset();
        }
        if (isRefused) {
            throw new UnreadableText("is in no encoding that " + given + " detects", true);
        }
        return given;
    }

    /** As {@link Charset#forName}, but also asks providers that are not on the system class path, as in a Spring Boot jar. */
    public static Charset charsetNamed(String name) {
        return Charset.isSupported(name)
                ? Charset.forName(name)
                : ServiceLoader.load(CharsetProvider.class, TextEncoding.class.getClassLoader()).stream()
                        .map(provider -> provider.get().charsetForName(name))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow(() -> new UnsupportedCharsetException(name));
    }

    /** Returns the encoding of the byte order mark, and otherwise UTF-8. */
    public static TextEncoding ofMark(byte[] head) {
        return EncodedText.marked(head)
                .map(charset -> new TextEncoding(charset, EncodedText.mark(charset).length))
                .orElse(PLAIN_UTF_8);
    }

    /**
     * Refuses a file in another encoding as a whole, so that its rows are not skipped as damaged. A damaged character among
     * good ones is left to the reader.
     */
    private static void requireUtf8(byte[] head) throws UnreadableText {
        String text = new String(head, UTF_8);
        if (EncodedText.isUnmarkedUtf16(head) || text.startsWith("\0\0") || hasWideLineEnd(head)) {
            throw new UnreadableText(
                    "has a zero at " + EncodedText.positionAfter(text.substring(0, text.indexOf(0)))
                            + ", as binary files and UTF-16 without a byte order mark do",
                    true);
        }
        CharBuffer good = CharBuffer.allocate(head.length);
        if (text.indexOf('\ufffd') >= 0
                && UTF_8.newDecoder()
                        .decode(ByteBuffer.wrap(head), good, head.length < HEAD_BYTES)
                        .isError()
                && text.chars()
                                .filter(c -> c >= 0x80)
                                .map(c -> c == '\ufffd' ? -1 : 1)
                                .sum()
                        < 0) {
            throw new UnreadableText(
                    "is not UTF-8 at " + EncodedText.positionAfter(good.flip().toString()), true);
        }
    }

    /** Text in other scripts may have no zeros in UTF-16, except in its line ends. */
    private static boolean hasWideLineEnd(byte[] head) {
        int end = LineEnds.ASCII.first(head, 0, head.length);
        return (end ^ 1) < head.length && end < head.length && head[end ^ 1] == 0;
    }

    public boolean isUtf8() {
        return charset.equals(UTF_8);
    }

    /** Whether a byte that looks like ASCII is ASCII, so that lines can be found in the middle of the file. */
    public boolean extendsAscii() {
        return isUtf8()
                || (charset.canEncode()
                        && charset.newEncoder().maxBytesPerChar() == 1
                        && Arrays.equals("\r\n,\"".getBytes(charset), "\r\n,\"".getBytes(UTF_8)));
    }

    /** @param refusal the message of the {@link CharConversionException} at the first bytes that cannot be transcoded */
    public InputStream toUtf8(InputStream stored, String refusal) {
        return isUtf8() ? stored : new Utf8Stream(stored, charset, refusal);
    }

    /** @throws CharConversionException with the number of the first character that is not in this encoding */
    public String decode(byte[] bytes, int from, int to) throws CharConversionException {
        String text = new String(bytes, from, to - from, charset);
        // The replacement character may also stand in the file.
        if (text.indexOf('\ufffd') >= 0) {
            CharBuffer good = CharBuffer.allocate(to - from);
            if (charset.newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, to - from), good, true)
                    .isError()) {
                throw new CharConversionException("character " + (good.position() + 1) + " is not " + charset);
            }
        }
        return text;
    }
}
