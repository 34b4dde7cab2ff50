package io.akkord.core.graph;

import io.akkord.api.internal.ExchangeInputs;
import io.akkord.core.collection.IntColumn;
import java.util.Arrays;

/**
 * Which part of its result each input names, place by place beside a column of inputs. It ends with the last input that names a part,
 * so it is empty, and costs nothing, where none does. The same holds for the arrays that are made of it.
 */
public final class PartColumn {

    /** Parts that one fetch asks for at most. */
    public static final int MOST_FETCHED = 1024;

    /** Instead of an index: the result itself. */
    public static final int WHOLE = -1;

    /** No input names a part. */
    public static final int[] NONE = {};

    private final IntColumn parts = new IntColumn();

    /** The index that an entry names, without {@link ExchangeInputs#LAST_PART}. */
    public static int index(int part) {
        return part == WHOLE ? WHOLE : part & ~ExchangeInputs.LAST_PART;
    }

    /** Whether a result of so many parts has what an entry names. */
    public static boolean fits(int part, int count) {
        return part == index(part) ? part < count : index(part) == count - 1;
    }

    /** Places are set in ascending order; those that are left out are {@link #WHOLE}. */
    public void set(int place, int part) {
        if (part != WHOLE) {
            parts.addRepeated(WHOLE, place - parts.size());
            parts.add(part);
        }
    }

    public void setAll(int firstPlace, int[] more) {
        for (int i = 0; i < more.length; i++) {
            set(firstPlace + i, more[i]);
        }
    }

    public int get(int place) {
        return place < parts.size() ? parts.get(place) : WHOLE;
    }

    public static int get(int[] parts, int place) {
        return place < parts.length ? parts[place] : WHOLE;
    }

    public void clear() {
        parts.clear();
    }

    public int[] toArray() {
        return parts.size() == 0 ? NONE : parts.toArray();
    }

    /** The column of the inputs from one place to before another. */
    public static int[] slice(int[] parts, int from, int to) {
        int end = Math.min(to, parts.length);
        while (end > from && parts[end - 1] == WHOLE) {
            end--;
        }
        return end <= from ? NONE : Arrays.copyOfRange(parts, from, end);
    }
}
