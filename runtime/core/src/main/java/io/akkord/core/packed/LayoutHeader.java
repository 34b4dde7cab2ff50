package io.akkord.core.packed;

import java.util.Arrays;

/**
 * The layouts in front of an encoded literal, captured argument or signal. They name the components of its records, and are no
 * part of a graph's content.
 */
public final class LayoutHeader {
    /** The first byte of a layout. Its length and its bytes follow. */
    public static final int TAG = 57;

    private LayoutHeader() {}

    /** The value without its layouts; the same array if it has none. */
    public static byte[] strip(byte[] value) {
        int start = 0;
        while (start < value.length && value[start] == TAG) {
            start = skip(value, start + 1);
        }
        return start == 0 || start >= value.length ? value : Arrays.copyOfRange(value, start, value.length);
    }

    /** The index behind a length and as many bytes, or the end of the array if they are not there. */
    private static int skip(byte[] value, int from) {
        long length = 0;
        int at = from;
        for (int shift = 0; at < value.length && shift < Integer.SIZE; shift += 7) {
            byte next = value[at++];
            length |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return (int) Math.min(at + length, value.length);
            }
        }
        return value.length;
    }
}
