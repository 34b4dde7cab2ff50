package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.formats.text.BinaryFormat;
import io.akkord.formats.text.LineEnds;
import io.akkord.formats.text.LineScanner;
import io.akkord.formats.text.TextEncoding;
import io.akkord.formats.text.UnreadableText;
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
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The lines in a range of one file of a {@link Folder}. UTF-16 and UTF-32 become UTF-8 at once. Other bytes stay as they are, because a
 * user's decoder may know their encoding; the decoders of text and JSON call {@link #toUtf8} first. For one thread.
 */
final class FileLines {

    private static final String ADVICE = "; name the encoding with Folder.withEncoding, or save the file as UTF-8";
    private static final int MAX_LINE_BYTES = 1 << 30;

    private final LogFile file;
    private final byte[] head;
    private final TextEncoding unicode;
    private final Optional<BinaryFormat> binary;

    /** Whether a line counts as UTF-8 if it is valid, which is so unless one particular encoding is named. */
    private final boolean prefersUtf8;

    private @Nullable TextEncoding encoding;

    private FileLines(LogFile file, byte[] head) {
        this.file = file;
        this.head = head;
        this.unicode = file.codeUnits(head);
        this.binary = BinaryFormat.of(head);
        this.prefersUtf8 =
                file.charset().stream().allMatch(charset -> charset.newDecoder().isAutoDetecting());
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
                    new FileLines(file, head).split(start, range, each);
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
        Optional<LogFile> named = LogFile.find(folder.path(), memo.name()).map(file -> file.in(folder.charset()));
        if (named.isPresent() && memo.isFoundIn(named.get())) {
            return named;
        }
        if (Storage.isUrl(folder.path())) {
            return Optional.empty();
        }
        List<LogFile> files = new ArrayList<>(new FolderListing(folder, true, List.of()).files());
        files.replaceAll(file -> file.in(folder.charset()));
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
                : LogFile.find(folder.path(), file.name())
                        .map(found -> found.in(file.charset()))
                        .orElse(null);
        if (now == null
                || !now.stamp().inode().equals(file.stamp().inode())
                || !(now.stamp().equals(file.stamp()) || memo.isFoundIn(now))) {
            throw new IOException(file.url() + " was rotated while it was read");
        }
    }

    private void split(long textStart, Range range, Source.Receiver each) throws Exception {
        if (!unicode.isUtf8() && unicode.markBytes() == 0) {
            requireNamed();
        }
        LineEnds ends = LineEnds.of(unicode);
        long start = Math.min(range.to(), Math.max(ends.aligned(range.from()), textStart + unicode.markBytes()));
        UnaryOperator<byte[]> toUtf8 = this::toUtf8;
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

    /** Zeros only show where the lines end, and are no reason to decode them. */
    private void requireNamed() {
        try {
            if (!encoding().equals(unicode)) {
                throw new StreamException(
                        file.url() + " is not " + encoding().charset()
                                + ", because it has zeros in its first line, as UTF-16"
                                + " without a byte order mark does; leave it out with matching(), and give it a source of its own");
            }
        } catch (UnreadableText e) {
            throw new StreamException(e.describe(file.url(), ADVICE), e);
        }
    }

    /**
     * @throws IllegalArgumentException if the file is not text, or the line is damaged
     * @throws StreamException if the file is in an encoding that is not named, so that its lines are not skipped as poison
     */
    private byte[] toUtf8(byte[] line) {
        if (binary.isPresent()) {
            throw new IllegalArgumentException(
                    file.url() + " is not text but " + binary.get().description());
        }
        if (!unicode.isUtf8() || (prefersUtf8 && isUtf8(line))) {
            return line;
        }
        try {
            return encoding().decode(line, 0, line.length).getBytes(UTF_8);
        } catch (UnreadableText e) {
            String cause = e.describe(file.url(), ADVICE + ". If it is only damaged, name UTF-8");
            throw file.charset().isEmpty() ? new StreamException(cause, e) : new IllegalArgumentException(cause, e);
        } catch (CharConversionException e) {
            throw new IllegalArgumentException(e.getMessage() + ADVICE, e);
        }
    }

    private TextEncoding encoding() throws UnreadableText {
        if (encoding == null) {
            encoding = TextEncoding.of(head, file.charset());
        }
        return encoding;
    }

    private static boolean isUtf8(byte[] line) {
        String text = new String(line, UTF_8);
        return text.indexOf('\ufffd') < 0 || Arrays.equals(text.getBytes(UTF_8), line);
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
