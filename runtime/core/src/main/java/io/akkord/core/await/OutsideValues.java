package io.akkord.core.await;

import io.akkord.api.Awaited;
import io.akkord.api.GraphId;
import io.akkord.api.StandingGraphs;
import io.akkord.api.Task;
import io.akkord.core.graph.compiler.ValueEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Encodes what a program gives to graphs beside their tasks. Each throws as a submission does for what cannot travel. */
public final class OutsideValues {

    private static final int HASH_BYTES = 16;

    private OutsideValues() {}

    public static byte[] signal(String name, Object value, ValueEncoder encoder) {
        return encode(value, "the signal \"" + Awaited.Signal.requireName(name) + "\"", encoder);
    }

    public static byte[] scattered(Object value, ValueEncoder encoder) {
        return encode(value, "the scattered value", encoder);
    }

    private static byte[] encode(Object value, String what, ValueEncoder encoder) {
        if (value == null || value instanceof Task) {
            throw new IllegalArgumentException(what + " is " + value + "; give a plain value");
        }
        return encoder.value(value, () -> what);
    }

    /** The graph of a scattered value: the same in every program, so that a named graph which reads it stays the same work. */
    public static GraphId scatteredAs(byte[] encoded) {
        try {
            return StandingGraphs.scattered(HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(encoded), 0, HASH_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
