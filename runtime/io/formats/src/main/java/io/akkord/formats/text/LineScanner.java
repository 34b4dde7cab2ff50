package io.akkord.formats.text;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Splits bytes into lines that end with LF, CRLF or CR, without copying them. The last line needs no end. */
public final class LineScanner {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final byte NOT_UTF_8 = (byte) 0xFF;

    /** A line has more bytes than the limit. */
    public static final class LineTooLong extends IOException {
        private LineTooLong(int limit) {
            super("a line has more than " + limit + " bytes");
        }
    }

    private final InputStream in;
    private final LineEnds ends;
    private final int maxLineBytes;
    private byte[] buffer = new byte[BUFFER_BYTES];
    private long dropped;
    private int filled;
    private int lineStart;
    private int lineEnd;
    private int nextStart;
    private boolean isAtEnd;

    public LineScanner(InputStream in, LineEnds ends, int maxLineBytes) {
        this.in = in;
        this.ends = ends;
        this.maxLineBytes = maxLineBytes;
    }

    /** Goes to the next line, and returns false if there is none. */
    public boolean next() throws IOException {
        int width = ends.width();
        lineStart = nextStart;
        lineEnd = lineStart;
        do {
            lineEnd = ends.first(buffer, lineEnd, filled);
        } while (lineEnd + 2 * width > filled && fill());
        boolean isCrLf = lineEnd + 2 * width <= filled
                && ends.unit(buffer, lineEnd) == '\r'
                && ends.unit(buffer, lineEnd + width) == '\n';
        // A code unit that is cut off belongs to the line, whose decoding then fails.
        lineEnd = lineEnd + width > filled ? filled : lineEnd;
        nextStart = Math.min(filled, lineEnd + (isCrLf ? 2 : 1) * width);
        return nextStart > lineStart;
    }

    /** How many bytes the lines so far have, with their ends. */
    public long offset() {
        return dropped + nextStart;
    }

    /** A copy of the present line. */
    public byte[] bytes() {
        return Arrays.copyOfRange(buffer, lineStart, lineEnd);
    }

    public String text(TextEncoding encoding) throws CharConversionException {
        return encoding.decode(buffer, lineStart, lineEnd);
    }

    /** Moves the present line to the front and reads more behind it. Returns false at the end of the text. */
    private boolean fill() throws IOException {
        filled -= lineStart;
        System.arraycopy(buffer, lineStart, buffer, 0, filled);
        dropped += lineStart;
        lineEnd -= lineStart;
        lineStart = 0;
        if (filled == buffer.length) {
            if (filled >= maxLineBytes) {
                throw new LineTooLong(maxLineBytes);
            }
            buffer = Arrays.copyOf(buffer, (int) Math.min(maxLineBytes, 2L * filled));
        }
        int before = filled;
        while (filled < buffer.length && !isAtEnd) {
            read();
        }
        return filled > before;
    }

    /** What cannot be transcoded ends the text with a byte that is not UTF-8, so that the error names the right line. */
    private void read() throws IOException {
        try {
            int count = in.read(buffer, filled, buffer.length - filled);
            isAtEnd = count < 0;
            filled += Math.max(0, count);
        } catch (CharConversionException e) {
            isAtEnd = true;
            buffer[filled++] = NOT_UTF_8;
        }
    }
}
