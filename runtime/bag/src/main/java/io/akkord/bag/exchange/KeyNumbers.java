package io.akkord.bag.exchange;

import io.akkord.api.StableHash;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A map from keys to numbers. Finding a key in a {@link HashMap} follows four pointers, which takes most of the time of a count. So
 * whole numbers and short strings of Latin-1 are packed into two words, and stand in the slots of a table with linear probing themselves.
 */
final class KeyNumbers {
    static final int ABSENT = -1;

    /** A slot has the two words and the number. The second word has a kind in its highest byte, and is 0 only in a free slot. */
    private static final int SLOT = 3;

    private static final int KIND_SHIFT = Long.SIZE - Byte.SIZE;
    private static final int LONGEST_TEXT = 2 * Long.BYTES - 1;
    private static final long LONG = 1L << KIND_SHIFT;
    private static final long INTEGER = 2L << KIND_SHIFT;

    /** The kind of a string is this and its length. */
    private static final long TEXT = 3;

    private static final int FIRST_SLOTS = 64;

    private final Map<@Nullable Object, Integer> others = new HashMap<>();
    private long[] slots = new long[FIRST_SLOTS * SLOT];
    private int mask = FIRST_SLOTS - 1;
    private int taken;

    /** The key that was packed last. */
    private long low;

    private long high;

    int get(@Nullable Object key) {
        if (!pack(key)) {
            return others.getOrDefault(key, ABSENT);
        }
        int at = find(low, high);
        return slots[at + 1] == 0 ? ABSENT : (int) slots[at + 2];
    }

    /** @param key is absent, and never changes */
    void put(@Nullable Object key, int number) {
        if (!pack(key)) {
            others.put(key, number);
            return;
        }
        if (++taken > mask / 2) {
            grow();
        }
        place(low, high, number);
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
        for (int slot = (int) StableHash.mix(first + StableHash.mix(second)); ; slot++) {
            int at = (slot & mask) * SLOT;
            if ((slots[at] == first && slots[at + 1] == second) || slots[at + 1] == 0) {
                return at;
            }
        }
    }

    private void place(long first, long second, long number) {
        int at = find(first, second);
        slots[at] = first;
        slots[at + 1] = second;
        slots[at + 2] = number;
    }

    private void grow() {
        long[] before = slots;
        slots = new long[Math.multiplyExact(2, before.length)];
        mask = 2 * mask + 1;
        for (int at = 0; at < before.length; at += SLOT) {
            if (before[at + 1] != 0) {
                place(before[at], before[at + 1], before[at + 2]);
            }
        }
    }
}
