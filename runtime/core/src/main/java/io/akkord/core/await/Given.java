package io.akkord.core.await;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;

/**
 * A value that has come into a graph from outside. A large one is in the graph's folder of the checkpoint store, as if it were the
 * result of a task with a number that no task has.
 *
 * @param inline the encoded value, if it is small
 * @param stored its number in the checkpoint store; 0 if it is not there
 * @param digest CRC32C of what is stored
 */
public record Given(byte[] inline, int stored, int digest) {

    /** Numbers of stored values begin here. */
    public static final int FIRST_STORED = 1 << 30;

    /** No value, as no encoded one is empty. */
    public static final Given NOTHING = of(new byte[0]);

    public static Given of(byte[] encoded) {
        return new Given(encoded, 0, 0);
    }

    public static Given inStore(int number, int digest) {
        return new Given(NOTHING.inline, number, digest);
    }

    public boolean hasValue() {
        return stored != 0 || inline.length > 0;
    }

    public PackedWriter writeTo(PackedWriter out) {
        return out.bytes(inline).unsigned(stored).signed(digest);
    }

    public static Given readFrom(PackedReader in) {
        return new Given(in.bytes(), in.unsignedInt(), (int) in.signed());
    }
}
