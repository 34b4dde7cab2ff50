package io.akkord.persistence.chain;

import io.airlift.compress.v3.xxhash.XxHash64JavaHasher;
import java.nio.charset.StandardCharsets;

/**
 * The 64-bit xxHash (XXH64, seed 0, after the specification of Yann Collet), which links records to each other.
 *
 * <p>It guards against rot and mix-ups, not against an attacker, who could write a whole new journal anyway. It was
 * chosen for its price: plain Java, no warm-up of intrinsics, a fraction of a microsecond for a kibibyte, where SHA-256
 * takes one to ten.
 */
final class Xx64 {

    private Xx64() {}

    static long hash(String text) {
        return hash(text.getBytes(StandardCharsets.UTF_8));
    }

    static long hash(byte[] bytes) {
        return XxHash64JavaHasher.hash(bytes, 0, bytes.length, 0);
    }
}
