package io.akkord.bag.file;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.bag.flow.Scope;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The plain bytes of a text file, in an encoding in which the bytes of CR and LF mean nothing else: others are transcoded to UTF-8.
 *
 * @param stored the encoding of the file
 * @param position in the file of the first byte
 */
record Text(InputStream bytes, Charset stored, long position) implements Closeable {
    private static final int HEAD_BYTES = 64;

    /** The mark of UTF-32LE begins with that of UTF-16LE. */
    private static final List<Charset> MARKED =
            List.of(UTF_8, Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);

    static boolean canCut(Storage storage, StoredFile file, Charset given) throws IOException {
        return Compression.of(storage, file) == Compression.NONE
                && hasPlainLineEnds(marked(storage.read(file, 0, HEAD_BYTES)).orElse(given));
    }

    /** From behind the byte order mark on; or, in the middle of a file, from the byte before the split. The scope closes it. */
    static Text open(Storage storage, Split split, Charset given, Scope scope) throws IOException {
        StoredFile file = split.file();
        if (split.from() > 0) {
            Charset charset = marked(storage.read(file, 0, HEAD_BYTES)).orElse(given);
            return scope.closing(
                    new Text(storage.open(file, split.from() - 1, file.size()), charset, split.from() - 1));
        }
        InputStream plain = Compression.open(storage, file);
        try {
            return scope.closing(fromStart(new PushbackInputStream(plain, HEAD_BYTES), split, given));
        } catch (IOException e) {
            try (plain) {
                throw e;
            }
        }
    }

    private static Text fromStart(PushbackInputStream in, Split split, Charset given) throws IOException {
        byte[] head = in.readNBytes(HEAD_BYTES);
        Optional<Charset> marked = marked(head);
        if (marked.isEmpty() && given.equals(UTF_8) && looksWide(head)) {
            throw split.fault(
                    "line 1",
                    "it has many zero bytes, as binary files and UTF-16 without a byte order mark do; save it as UTF-8, or give lines() its charset");
        }
        int skipped = marked.map(charset -> markOf(charset).length).orElse(0);
        in.unread(head, skipped, head.length - skipped);
        Charset charset = marked.orElse(given);
        return new Text(hasPlainLineEnds(charset) ? in : new Transcoded(in, charset), charset, skipped);
    }

    /** The encoding of the bytes. */
    Charset charset() {
        return bytes instanceof Transcoded ? UTF_8 : stored;
    }

    private static Optional<Charset> marked(byte[] head) {
        return MARKED.stream()
                .filter(charset -> startsWith(head, markOf(charset)))
                .findFirst();
    }

    private static boolean startsWith(byte[] head, byte[] mark) {
        return Arrays.equals(head, 0, Math.min(head.length, mark.length), mark, 0, mark.length);
    }

    private static byte[] markOf(Charset charset) {
        return "\uFEFF".getBytes(charset);
    }

    private static boolean looksWide(byte[] head) {
        return IntStream.range(0, head.length).filter(i -> head[i] == 0).count() * 4 > head.length;
    }

    private static boolean hasPlainLineEnds(Charset charset) {
        return charset.equals(UTF_8)
                || (charset.canEncode()
                        && charset.newEncoder().maxBytesPerChar() == 1
                        && Arrays.equals("\r\n".getBytes(charset), "\r\n".getBytes(UTF_8)));
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
