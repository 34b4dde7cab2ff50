package io.akkord.stream.file;

import static io.akkord.stream.file.LogFile.BLOCK;

import io.akkord.formats.text.LineEnds;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Finds where the lines of a file end. */
final class LineBounds {

    /** What a last line without a line end looks like. */
    enum LastLine {
        WHOLE_JSON,
        PARTIAL_JSON,
        OTHER
    }

    private final LogFile file;
    private final long start;
    private final LineEnds ends;

    /** @param start where the text begins */
    LineBounds(LogFile file, long start) throws IOException {
        this.file = file;
        this.start = start;
        this.ends = LineEnds.of(file.codeUnits(
                start == 0 ? file.head() : file.read(start, Math.min(file.length(), start + LogFile.HEAD_BYTES))));
    }

    /** Returns the offset after the first line end from an offset on, but at most the limit. */
    long next(long from, long limit) throws IOException {
        long first = Math.min(limit, ends.aligned(from));
        try (InputStream in = file.open(first, limit)) {
            for (long at = first; at < limit; at += BLOCK) {
                byte[] block = in.readNBytes((int) Math.min(BLOCK, limit - at));
                int end = ends.first(block, 0, block.length) + ends.width();
                if (end <= block.length) {
                    return at + end;
                }
            }
            return limit;
        }
    }

    /** Returns the offset after the last line end, or the start of the text. */
    long last() throws IOException {
        for (long end = file.length() - file.length() % ends.width(); end > start; end -= BLOCK) {
            long from = Math.max(ends.aligned(start), end - BLOCK);
            int after = ends.afterLast(file.read(from, end));
            if (after > 0) {
                return from + after;
            }
        }
        return start;
    }

    /** Whether a line end lies directly before or after an offset. */
    boolean isBoundary(long offset) throws IOException {
        return offset <= start
                || ends.afterLast(file.read(Math.max(0, offset - ends.width()), offset + ends.width())) > 0;
    }

    LastLine lastLine(long from) throws IOException {
        try (InputStream in = new BufferedInputStream(file.open(from, file.length()))) {
            if (in.read() != '{' || in.read() != '"') {
                return LastLine.OTHER;
            }
            boolean isQuoted = true;
            boolean isEscaped = false;
            int depth = 1;
            long at = from + 2;
            for (; at < file.length() && depth > 0; at++) {
                int next = in.read();
                isQuoted ^= next == '"' && !isEscaped;
                isEscaped = next == '\\' && !isEscaped;
                if (!isQuoted && (next == '{' || next == '}')) {
                    depth += next == '{' ? 1 : -1;
                }
            }
            if (depth > 0) {
                return LastLine.PARTIAL_JSON;
            }
            return at == file.length() ? LastLine.WHOLE_JSON : LastLine.OTHER;
        }
    }
}
