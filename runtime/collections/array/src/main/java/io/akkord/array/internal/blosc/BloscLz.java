package io.akkord.array.internal.blosc;

/**
 * BloscLZ, a form of FastLZ: literal runs, and copies of what was already written. A control byte below 32 is a run's
 * length less one; otherwise its upper 3 bits are a copy's length less two, and its lower 5 the upper bits of the
 * distance less one.
 */
final class BloscLz {

    private static final int LONGEST_SHORT = 7;
    private static final int FARTHEST_SHORT = 31 << 8;
    private static final int FAR = 8191;
    private static final int MORE = 255;

    private final byte[] from;
    private final byte[] to;
    private int read;
    private int written;

    private BloscLz(byte[] from, int read, byte[] to, int written) {
        this.from = from;
        this.read = read;
        this.to = to;
        this.written = written;
    }

    /**
     * Unpacks into part of an array, and returns how many bytes it wrote; throws IndexOutOfBoundsException if there is
     * no room.
     */
    static int decode(byte[] from, int start, int packed, byte[] to, int at, int length) {
        BloscLz state = new BloscLz(from, start, to, at);
        int end = start + packed;
        int control = state.next() & 31;
        while (true) {
            if (control < 32) {
                state.literals(control + 1);
            } else {
                state.copy(control);
            }
            if (state.read >= end || state.written >= at + length) {
                return state.written - at;
            }
            control = state.next();
        }
    }

    private int next() {
        return Byte.toUnsignedInt(from[read++]);
    }

    private void literals(int count) {
        System.arraycopy(from, read, to, written, count);
        read += count;
        written += count;
    }

    private void copy(int control) {
        int length = (control >> 5) + 2;
        if (control >> 5 == LONGEST_SHORT) {
            int more = MORE;
            while (more == MORE) {
                more = next();
                length += more;
            }
        }
        int upper = (control & 31) << 8;
        int lower = next();
        int distance = upper + lower + 1;
        if (lower == MORE && upper == FARTHEST_SHORT) {
            distance = (next() << 8) + next() + FAR + 1;
        }
        // One by one: what is copied may be written only now.
        for (int i = 0; i < length; i++, written++) {
            to[written] = to[written - distance];
        }
    }
}
