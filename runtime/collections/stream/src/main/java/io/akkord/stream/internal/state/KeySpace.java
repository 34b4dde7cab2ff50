package io.akkord.stream.internal.state;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.List;

/**
 * The kinds of stored entries. A stored key consists of the ordinal of its kind, what orders entries of that kind, the hash of the
 * user's key, its canonical bytes, and a suffix that the operator chooses.
 */
enum KeySpace {
    /** What an operator looks up by key. */
    DATA(0),
    /** Timers and open windows, by their time. */
    TIMERS(Long.BYTES),
    /** Records that wait for the watermark, by their position. */
    BUFFER(3 * Long.BYTES + Integer.BYTES),

    /** Processing-time timers, by their time. */
    CLOCK_TIMERS(Long.BYTES),

    /** Sorted runs of entries of {@link #BUFFER}, by the first of them. */
    RUNS(3 * Long.BYTES + Integer.BYTES);

    private static final List<KeySpace> ALL = List.of(values());

    private final int orderBytes;

    KeySpace(int orderBytes) {
        this.orderBytes = orderBytes;
    }

    PackedWriter start() {
        return new PackedWriter().oneByte(ordinal());
    }

    boolean contains(byte[] stored) {
        return stored[0] == ordinal();
    }

    /** Reads a stored key from the hash on. */
    static PackedReader atHash(byte[] stored) {
        return new PackedReader(stored, 1 + ALL.get(stored[0]).orderBytes);
    }
}
