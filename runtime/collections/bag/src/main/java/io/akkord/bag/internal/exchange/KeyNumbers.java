package io.akkord.bag.internal.exchange;

import io.akkord.api.StableHash;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A map from keys to numbers. Finding a key in a {@link HashMap} follows four pointers, which takes most of the time of a count. So
 * whole numbers and short strings of Latin-1 are packed into two words. These stand in the order in which they came, which keeps
 * the frequent ones in few lines of the cache, and a table with linear probing has their places.
 */
final class KeyNumbers {
    static final int ABSENT = -1;

    /** An entry has the two words and the number. The second word has a kind in its highest byte. */
    private static final int ENTRY = 3;

    /** No entry stands at this place. */
    private static final int FREE = 0;

    private static final int KIND_SHIFT = Long.SIZE - Byte.SIZE;
    private static final int LONGEST_TEXT = 2 * Long.BYTES - 1;
    private static final long LONG = 1L << KIND_SHIFT;
    private static final long INTEGER = 2L << KIND_SHIFT;

    /** The kind of a string is this and its length. */
    private static final long TEXT = 3;

    private static final int FIRST_SLOTS = 64;
    private static final long ODD = 0x9E3779B97F4A7C15L;

    private final Map<@Nullable Object, Integer> others = new HashMap<>();
    private int[] slots = new int[FIRST_SLOTS];
    private long[] entries = new long[FIRST_SLOTS / 2 * ENTRY];
    private int end = ENTRY;

    /** The key that was packed last. */
    private long low;

    private long high;

    int get(@Nullable Object key) {
        if (!pack(key)) {
            return others.getOrDefault(key, ABSENT);
        }
        int at = slots[find(low, high)];
        return at == FREE ? ABSENT : (int) entries[at + 2];
    }

    /** @param key is absent, and never changes */
    void put(@Nullable Object key, int number) {
        if (!pack(key)) {
            others.put(key, number);
            return;
        }
        if (end == entries.length) {
            grow();
        }
        slots[find(low, high)] = end;
        entries[end++] = low;
        entries[end++] = high;
        entries[end++] = number;
    }

    private boolean pack(@Nullable Object key) {
        if (key instanceof String text) {
            return text.length() <= LONGEST_TEXT && pack(text);
        }
        if (key instanceof Long || key instanceof Integer) {
            low = ((Number) key).longValue();
            high = key instanceof Long ? LONG : INTEGER;
            return true;
        }
        return false;
    }

    private boolean pack(String text) {
        long first = 0;
        long second = 0;
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            bits |= next;
            second = second << Byte.SIZE | first >>> KIND_SHIFT;
            first = first << Byte.SIZE | next;
        }
        low = first;
        high = second | (TEXT + text.length()) << KIND_SHIFT;
        return bits <= 0xFF;
    }

    /** The slot of these words, or the free one where they belong. */
    private int find(long first, long second) {
        int mask = slots.length - 1;
        for (int slot = (int) StableHash.mix(first + second * ODD) & mask; ; slot = (slot + 1) & mask) {
            int at = slots[slot];
            if (at == FREE || (entries[at] == first && entries[at + 1] == second)) {
                return slot;
            }
        }
    }

    private void grow() {
        entries = Arrays.copyOf(entries, Math.multiplyExact(2, entries.length));
        slots = new int[2 * slots.length];
        for (int at = ENTRY; at < end; at += ENTRY) {
            slots[find(entries[at], entries[at + 1])] = at;
        }
    }
}
