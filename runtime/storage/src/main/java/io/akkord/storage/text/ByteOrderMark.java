package io.akkord.storage.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The encoding of a text, and how many bytes at its start say so.
 *
 * @param bytes 0 if it has no mark
 */
public record ByteOrderMark(Charset charset, int bytes) {
    /** The mark of UTF-32LE begins with that of UTF-16LE. */
    private static final List<Charset> MARKED =
            List.of(UTF_8, Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);

    /** That of a text which begins with these bytes. */
    public static Optional<ByteOrderMark> of(byte[] head) {
        for (Charset charset : MARKED) {
            byte[] mark = "\uFEFF".getBytes(charset);
            if (Arrays.equals(head, 0, Math.min(head.length, mark.length), mark, 0, mark.length)) {
                return Optional.of(new ByteOrderMark(charset, mark.length));
            }
        }
        return Optional.empty();
    }

    public static ByteOrderMark none(Charset charset) {
        return new ByteOrderMark(charset, 0);
    }
}
