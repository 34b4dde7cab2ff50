package io.akkord.formats.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.CharConversionException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * How the text of a file is encoded.
 *
 * @param markBytes the length of its byte order mark, or 0
 * @param isGuessed whether it was taken for windows-1252 only because it looks western
 */
public record TextEncoding(Charset charset, int markBytes, boolean isGuessed) {

    public static final TextEncoding PLAIN_UTF_8 = new TextEncoding(UTF_8, 0, false);

    /** So many of the first bytes of a file decide its encoding. */
    public static final int HEAD_BYTES = 64 << 10;

    /** The mark of UTF-32LE begins with that of UTF-16LE. */
    private static final List<Charset> MARKED =
            List.of(UTF_8, Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);

    /**
     * Decides by the byte order mark, else by what is given, else by the bytes.
     *
     * @throws UnreadableText if the file is binary, or in none of UTF-8, UTF-16 and windows-1252
     */
    public static TextEncoding of(byte[] head, Optional<Charset> given) throws UnreadableText {
        Optional<BinaryFormat> binary = BinaryFormat.of(head);
        if (binary.isPresent()) {
            throw new UnreadableText("is not text but " + binary.get().description(), false);
        }
        TextEncoding unicode = ofUnicode(head);
        if (unicode.markBytes == 0 && given.isPresent()) {
            return new TextEncoding(given.get(), 0, false);
        }
        return unicode.markBytes > 0 || !unicode.isUtf8() || isMostlyUtf8(head) ? unicode : western(head);
    }

    /** Returns the form of Unicode that the first four bytes announce, and otherwise UTF-8. */
    public static TextEncoding ofUnicode(byte[] head) {
        for (Charset charset : MARKED) {
            byte[] mark = "\uFEFF".getBytes(charset);
            if (Arrays.equals(head, 0, Math.min(head.length, mark.length), mark, 0, mark.length)) {
                return new TextEncoding(charset, mark.length, false);
            }
        }
        boolean isWide = head.length >= 4 && (head[0] == 0) != (head[1] == 0) && head[head[0] == 0 ? 2 : 3] == 0;
        return new TextEncoding(!isWide ? UTF_8 : head[0] == 0 ? UTF_16BE : UTF_16LE, 0, false);
    }

    /** A damaged character among good ones is left to the reader, which can name its line. */
    static boolean isMostlyUtf8(byte[] head) {
        String text = new String(head, UTF_8);
        if (text.chars().limit(64).filter(character -> character == 0).count() * 4 > Math.min(text.length(), 64)) {
            return false;
        }
        return text.indexOf('\ufffd') < 0
                || !UTF_8.newDecoder()
                        .decode(ByteBuffer.wrap(head), CharBuffer.allocate(head.length), head.length < HEAD_BYTES)
                        .isError()
                || text.chars()
                                .filter(c -> c >= 0x80)
                                .map(c -> c == '\ufffd' ? -1 : 1)
                                .sum()
                        >= 0;
    }

    private static TextEncoding western(byte[] head) throws UnreadableText {
        if (new String(head, ISO_8859_1).indexOf('\0') >= 0) {
            throw new UnreadableText(
                    "is not text: it has zero bytes, as binary files do; export its data as CSV", false);
        }
        Optional<String> word = WesternText.counterexample(head);
        if (word.isPresent()) {
            throw new UnreadableText(
                    "is not UTF-8, and probably not western European: windows-1252 would give '" + word.get() + "'",
                    true);
        }
        return new TextEncoding(WesternText.CHARSET, 0, true);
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
        return isUtf8() ? stored : new Utf8Stream(stored, this, refusal);
    }

    /** @throws CharConversionException with the number of the first character that is not in this encoding */
    public String decode(byte[] bytes, int from, int to) throws CharConversionException {
        String text = new String(bytes, from, to - from, charset);
        int credible = credibleUpTo(bytes, from, to);
        // The replacement character may also stand in the file.
        if (text.indexOf('\ufffd') >= 0 || credible < to) {
            CharBuffer good = CharBuffer.allocate(to - from);
            if (charset.newDecoder()
                            .decode(ByteBuffer.wrap(bytes, from, credible - from), good, true)
                            .isError()
                    || credible < to) {
                throw new CharConversionException("character " + (good.position() + 1) + " is not " + charset);
            }
        }
        return text;
    }

    /** Returns the offset of the first byte that contradicts a guess, or the end. */
    int credibleUpTo(byte[] bytes, int from, int to) {
        return isGuessed ? WesternText.firstUtf8(bytes, from, to) : to;
    }

    /** Reports a guess in the log of this process, for collections that have no list of guesses. */
    public void logGuess(String file) {
        if (isGuessed) {
            System.getLogger(TextEncoding.class.getName())
                    .log(System.Logger.Level.WARNING, "{0} is not UTF-8, and is read as {1}", file, charset);
        }
    }
}
