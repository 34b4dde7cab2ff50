package io.akkord.execution.value;

import io.akkord.execution.value.shared.SharedMap;
import io.akkord.execution.value.shared.SharedSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies that take less than to encode and decode a value: of arrays of numbers, and of collections of what nobody can change.
 */
public final class Copies {

    private Copies() {}

    /** A copy that shares nothing with the value that could be changed; null if the value is to be encoded for that. */
    public static @Nullable Object of(Object value) {
        return value.getClass().isArray() ? ofArray(value) : ofCollection(value);
    }

    private static @Nullable Object ofArray(Object value) {
        if (value instanceof byte[] array) {
            return array.clone();
        }
        if (value instanceof double[] array) {
            return array.clone();
        }
        if (value instanceof float[] array) {
            return array.clone();
        }
        if (value instanceof long[] array) {
            return array.clone();
        }
        if (value instanceof int[] array) {
            return array.clone();
        }
        return value instanceof boolean[] array ? array.clone() : null;
    }

    private static @Nullable Object ofCollection(Object value) {
        Class<?> type = value.getClass();
        if (value instanceof SharedMap map && map.isShared()) {
            return map.copy();
        }
        if (value instanceof SharedSet set && set.isShared()) {
            return set.copy();
        }
        if (type == ArrayList.class && Immutability.ofAll((Collection<?>) value)) {
            return new ArrayList<>((Collection<?>) value);
        }
        if (type == LinkedHashSet.class && Immutability.ofAll((Collection<?>) value)) {
            return new LinkedHashSet<>((Collection<?>) value);
        }
        // Only a clone keeps the order by access.
        return type == LinkedHashMap.class && areImmutable((Map<?, ?>) value)
                ? ((LinkedHashMap<?, ?>) value).clone()
                : null;
    }

    /** Whether nobody can change a key or a value of the map. */
    static boolean areImmutable(Map<?, ?> entries) {
        return Immutability.ofAll(entries.keySet()) && Immutability.ofAll(entries.values());
    }
}
