package io.akkord.core.await;

import io.akkord.api.GraphId;
import io.akkord.api.Task;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.core.packed.LayoutHeader;
import io.akkord.core.packed.Sha256;
import java.util.HexFormat;

/** Encodes what a program gives to graphs beside their tasks. Each throws as a submission does for what cannot travel. */
public final class OutsideValues {

    private static final int HASH_BYTES = 16;

    private OutsideValues() {}

    public static byte[] signal(String name, Object value, ValueEncoder encoder) {
        return encode(value, "the signal \"" + Awaited.Signal.requireName(name) + "\"", encoder);
    }

    /** The id of the signals that have this name and idempotency key. */
    public static long signalId(String name, String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException(
                    "the idempotency key is empty; give the id of the message, or no key at all");
        }
        UnicodeText.requireWellFormed("the idempotency key", key);
        return Sha256.prefix(new PackedWriter()
                .text(Awaited.Signal.requireName(name))
                .text(key)
                .toBytes());
    }

    public static byte[] scattered(Object value, ValueEncoder encoder) {
        return encode(value, "the scattered value", encoder);
    }

    static byte[] encode(Object value, String what, ValueEncoder encoder) {
        if (value == null || value instanceof Task) {
            throw new IllegalArgumentException(what + " is " + value + "; give a plain value");
        }
        return encoder.value(value, () -> what);
    }

    /** The graph of a scattered value: the same in every program, so that a named graph which reads it stays the same work. */
    public static GraphId scatteredAs(byte[] encoded) {
        return StandingGraphs.scattered(
                HexFormat.of().formatHex(Sha256.of(LayoutHeader.strip(encoded)), 0, HASH_BYTES));
    }
}
