package io.akkord.formats.text;

/**
 * Finds LF and CR among bytes. Every offset must be the start of a code unit.
 *
 * @param width the bytes of a code unit: 2 in UTF-16, 4 in UTF-32, and otherwise 1
 */
public record LineEnds(int width, boolean isBigEndian) {

    public static final LineEnds ASCII = new LineEnds(1, false);

    public static LineEnds of(TextEncoding encoding) {
        byte[] lineFeed = "\n".getBytes(encoding.charset());
        return new LineEnds(lineFeed.length, lineFeed[0] == 0);
    }

    /** Returns the offset of the first line end, or else the offset after the last whole code unit. */
    public int first(byte[] bytes, int from, int to) {
        if (width == 1) {
            for (int at = from; at < to; at++) {
                if (bytes[at] == '\n' || bytes[at] == '\r') {
                    return at;
                }
            }
            return to;
        }
        int at = from;
        while (at + width <= to && !isAt(bytes, at)) {
            at += width;
        }
        return at;
    }

    /** Returns the offset after the last line end, or 0. */
    public int afterLast(byte[] bytes) {
        int end = bytes.length - bytes.length % width;
        while (end > 0 && !isAt(bytes, end - width)) {
            end -= width;
        }
        return end;
    }

    /** Rounds an offset up to the start of a code unit. */
    public long aligned(long offset) {
        return offset + Math.floorMod(-offset, width);
    }

    private boolean isAt(byte[] bytes, int at) {
        return unit(bytes, at) == '\n' || unit(bytes, at) == '\r';
    }

    int unit(byte[] bytes, int at) {
        int unit = 0;
        for (int i = 0; i < width; i++) {
            unit = unit << 8 | (bytes[at + (isBigEndian ? i : width - 1 - i)] & 0xff);
        }
        return unit;
    }
}
