package io.akkord.learn.internal.fitting;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Identifies files and images by their content. */
public final class Digests {
    private Digests() {}

    /** Returns the SHA-256 in hexadecimal. */
    public static String of(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public static String of(double[] numbers) {
        byte[] bytes = new byte[numbers.length * Double.BYTES];
        ByteBuffer.wrap(bytes).asDoubleBuffer().put(numbers);
        return of(bytes);
    }
}
