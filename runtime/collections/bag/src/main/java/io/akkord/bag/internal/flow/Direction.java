package io.akkord.bag.internal.flow;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** The natural order of keys, or its reverse. Null is last in both. */
public enum Direction implements Comparator<Object> {
    ASCENDING,
    DESCENDING;

    @Override
    @SuppressWarnings("unchecked") // the methods of a bag take comparable keys only
    public int compare(@Nullable Object a, @Nullable Object b) {
        if (a == null || b == null) {
            return Boolean.compare(a == null, b == null);
        }
        return this == ASCENDING ? ((Comparable<Object>) a).compareTo(b) : ((Comparable<Object>) b).compareTo(a);
    }
}
