package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.Internal;
import io.akkord.formats.text.BinaryFormat;
import io.akkord.formats.text.LineEnds;
import io.akkord.formats.text.LineScanner;
import io.akkord.formats.text.TextEncoding;
import io.akkord.formats.text.UnreadableText;
import io.akkord.storage.store.BlockStream;
import io.akkord.stream.connect.Range;
import java.io.CharConversionException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The lines in a range of one file of a {@link Folder}. UTF-16 and UTF-32 become UTF-8 at once. Other bytes stay as they are, because a
 * user's decoder may know their encoding; the decoders of text and JSON call {@link #toUtf8} first. For one thread.
 */
@Internal
public final class FileLines {

    private static final String ADVICE = "; save the file as UTF-8, or read it with a decoder of your own";
    private static final int MAX_LINE_BYTES = 1 << 30;

    public interface LineReceiver {
        void accept(long offset, byte[] line, FileLines file) throws Exception;
    }

    private final String name;
    private final byte[] head;
    private final TextEncoding unicode;
    private final boolean isBinary;
    private @Nullable TextEncoding detected;
    private @Nullable String refusal;

    private FileLines(String name, byte[] head) {
        this.name = name;
        this.head = head;
        this.unicode = TextEncoding.ofUnicode(head);
        this.isBinary = BinaryFormat.of(head).isPresent();
    }

    /** As {@link Folder#read}, but each line comes with its file. */
    public static void read(Folder folder, Range range, LineReceiver each) throws Exception {
        folder.readLines(range, each);
    }

    /** @param in the content of the file from its start, which supports marks */
    static void scan(LogFile file, InputStream in, Range range, LineReceiver each) throws Exception {
        in.mark(TextEncoding.HEAD_BYTES);
        // Bytes that were appended after the batch had been planned must not change how it is decoded.
        byte[] head = in.readNBytes((int) Math.min(TextEncoding.HEAD_BYTES, range.end()));
        in.reset();
        new FileLines(file.path().toString(), head).split(in, range, each);
    }

    private void split(InputStream in, Range range, LineReceiver each) throws Exception {
        LineEnds ends = LineEnds.of(unicode);
        long start = Math.min(range.to(), Math.max(ends.aligned(range.from()), unicode.markBytes()));
        in.skipNBytes(start);
        LineScanner lines = new LineScanner(exactly(range.to() - start, in), ends, MAX_LINE_BYTES);
        for (long offset = range.from(); lines.next(); offset = start + lines.offset()) {
            byte[] line = unicode.isUtf8() ? lines.bytes() : narrowed(lines);
            if (!isBlank(line)) {
                each.accept(offset, line, this);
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

    /** @throws IllegalArgumentException if the file is not text, or the line is not UTF-8 and its encoding is in doubt */
    public byte[] toUtf8(byte[] line) {
        if (!isBinary && (!unicode.isUtf8() || isUtf8(line))) {
            return line;
        }
        try {
            TextEncoding encoding = detect();
            return encoding.isUtf8()
                    ? line
                    : encoding.decode(line, 0, line.length).getBytes(UTF_8);
        } catch (CharConversionException e) {
            throw new IllegalArgumentException(e.getMessage() + ADVICE, e);
        }
    }

    private TextEncoding detect() {
        if (detected == null && refusal == null) {
            try {
                detected = TextEncoding.of(head, Optional.empty());
                detected.logGuess(name);
            } catch (UnreadableText e) {
                refusal = e.describe(name, ADVICE);
            }
        }
        if (detected == null) {
            throw new IllegalArgumentException(refusal);
        }
        return detected;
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
