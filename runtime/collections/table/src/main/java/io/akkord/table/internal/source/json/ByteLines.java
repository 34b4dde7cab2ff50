package io.akkord.table.internal.source.json;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Splits bytes into lines that end with LF, CR or both. It keeps only the beginning of a line that is too long. */
final class ByteLines {
    private final InputStream in;
    private final int maxBytes;
    private final byte[] block = new byte[8 << 10];
    private int position;
    private int limit;
    private boolean isAfterReturn;
    private byte[] line = new byte[256];
    private long length;

    ByteLines(InputStream in, int maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    boolean next() throws IOException {
        length = 0;
        if (isAfterReturn && hasMore() && block[position] == '\n') {
            position++;
        }
        while (hasMore()) {
            int end = position;
            while (end < limit && block[end] != '\n' && block[end] != '\r') {
                end++;
            }
            append(end);
            if (end < limit) {
                isAfterReturn = block[position++] == '\r';
                return true;
            }
        }
        return length > 0;
    }

    byte[] bytes() {
        return line;
    }

    /** How many bytes of the line are kept. */
    int kept() {
        return (int) Math.min(length, maxBytes);
    }

    long length() {
        return length;
    }

    private void append(int end) {
        int count = Math.min(end - position, maxBytes - kept());
        if (kept() + count > line.length) {
            line = Arrays.copyOf(line, Math.min(maxBytes, 2 * (kept() + count)));
        }
        System.arraycopy(block, position, line, kept(), count);
        length += end - position;
        position = end;
    }

    private boolean hasMore() throws IOException {
        if (position == limit) {
            position = 0;
            limit = in.readNBytes(block, 0, block.length);
        }
        return limit > 0;
    }
}
