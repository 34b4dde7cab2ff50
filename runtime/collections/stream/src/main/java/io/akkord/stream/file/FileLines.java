package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.EncodedText;
import io.akkord.formats.text.BinaryFormat;
import io.akkord.formats.text.LineEnds;
import io.akkord.formats.text.LineScanner;
import io.akkord.formats.text.TextEncoding;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.BlockStream;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.value.StreamException;
import java.io.CharConversionException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The lines in a range of one file of a {@link Folder}. After a byte order mark, UTF-16 and UTF-32 become UTF-8 at once. Other bytes stay as they are, because a
 * user's decoder may know their encoding; the decoders of text and JSON call {@link #requireText} first. For one thread.
 */
final class FileLines {

    private static final String ADVICE = "; save the file as UTF-8, or read it with a decoder of your own";
    private static final int MAX_LINE_BYTES = 1 << 30;

    private final TextEncoding unicode;
    private final Optional<String> refusal;

    private FileLines(String name, byte[] head) {

        this.unicode = TextEncoding.ofMark(head);
        this.refusal = BinaryFormat.of(head).map(format -> name + " is not text but " + format.description());
    }

    static void read(Folder folder, Range range, Source.Receiver each) throws Exception {
        Memo memo = Memo.of(range);
        // A listing can miss a file at the moment when it is renamed, so the search is repeated.
        for (int search = 0; search < 3; search++) {
            LogFile file = locate(folder, memo).orElse(null);
            if (file != null) {
                try {
                    MediaFormat.refuse(file);
                    long start = memo.content().start();
                    // Bytes that were appended after the batch had been planned must not change how it is decoded.
                    byte[] head = file.read(start, Math.min(start + TextEncoding.HEAD_BYTES, range.end()));
                    if (EncodedText.isUnmarkedUtf16(head)) {
                        throw new StreamException(
                                file.url() + " has zeros in its first line, as UTF-16 without a byte order mark does;"
                                        + " save the file as UTF-8, or leave it out with matching()");
                    }
                    new FileLines(file.url(), head).split(file, start, range, each);
                } finally {
                    requireInPlace(folder, file, memo);
                }
                return;
            }
        }
        each.lost(folder.describe(range) + " is gone, and its bytes " + range.from() + " to " + range.to()
                + " are still needed; put it back, and start the stream again");
    }

    private static Optional<LogFile> locate(Folder folder, Memo memo) throws IOException {
        Optional<LogFile> named = LogFile.find(folder.path(), memo.name());
        if (named.isPresent() && memo.isFoundIn(named.get())) {
            return named;
        }
        if (Storage.isUrl(folder.path())) {
            return Optional.empty();
        }
        List<LogFile> files = new ArrayList<>(new FolderListing(folder.path(), folder.glob(), true, List.of()).files());
        files.sort(Comparator.comparing((LogFile file) ->
                        !file.stamp().inode().equals(memo.stamp().inode()))
                .thenComparing(LogFile::modified, Comparator.reverseOrder()));
        for (LogFile file : files) {
            if (memo.isFoundIn(file)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    /** Has the attempt repeated if the bytes that it has read may have been those of another file. */
    static void requireInPlace(Folder folder, LogFile file, Memo memo) throws IOException {
        LogFile now = file.isRemote()
                ? file
                : LogFile.find(folder.path(), file.name()).orElse(null);
        if (now == null
                || !now.stamp().inode().equals(file.stamp().inode())
                || !(now.stamp().equals(file.stamp()) || memo.isFoundIn(now))) {
            throw new IOException(file.url() + " was rotated while it was read");
        }
    }

    private void split(LogFile file, long textStart, Range range, Source.Receiver each) throws Exception {
        LineEnds ends = LineEnds.of(unicode);
        long start = Math.min(range.to(), Math.max(ends.aligned(range.from()), textStart + unicode.markBytes()));
        UnaryOperator<byte[]> toUtf8 = this::requireText;
        try (InputStream in = file.open(start, range.to())) {
            LineScanner lines = new LineScanner(exactly(range.to() - start, in), ends, MAX_LINE_BYTES);
            for (long offset = Math.max(range.from(), textStart); lines.next(); offset = start + lines.offset()) {
                byte[] line = unicode.isUtf8() ? lines.bytes() : narrowed(lines);
                if (!isBlank(line)) {
                    each.acceptText(offset, line, toUtf8);
                }
            }
        }
    }

    /** A damaged line gets a byte that is not UTF-8, so that it is poison and does not stop the source. */
    private byte[] narrowed(LineScanner lines) {
        try {
            return lines.text(unicode).getBytes(UTF_8);
        } catch (CharConversionException damaged) {
            byte[] line = (new String(lines.bytes(), unicode.charset()) + " ").getBytes(UTF_8);
            line[line.length - 1] = (byte) 0xff;
            return line;
        }
    }

    /** @throws IllegalArgumentException if the file is not text, or the line is not UTF-8 */
    private byte[] requireText(byte[] line) {
        if (refusal.isPresent()) {
            throw new IllegalArgumentException(refusal.get());
        }
        try {
            if (unicode.isUtf8()) {
                unicode.decode(line, 0, line.length);
            }
            return line;
        } catch (CharConversionException e) {
            throw new IllegalArgumentException(e.getMessage() + ADVICE, e);
        }
    }

    private static boolean isBlank(byte[] line) {
        for (byte character : line) {
            if (character != ' ' && character != '\t') {
                return false;
            }
        }
        return true;
    }

    private static InputStream exactly(long bytes, InputStream in) {
        return new BlockStream() {
            private long left = bytes;

            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                if (left == 0) {
                    return -1;
                }
                int count = in.read(into, offset, (int) Math.min(length, left));
                if (count < 0) {
                    throw new EOFException("a file was emptied while it was read");
                }
                left -= count;
                return count;
            }
        };
    }
}
