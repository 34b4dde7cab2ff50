package io.akkord.execution.value;

import io.akkord.api.internal.UnicodeText;
import io.akkord.execution.value.type.Unencodable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fixed order for what a hash table holds: strings, integers and longs by their natural order if all are of one of
 * these classes, anything else by its encoded bytes. Equal tables so have equal bytes, in every process.
 */
final class KeyOrder {

    private static final int SHOWN_KEY = 40;

    private record Encoded<T>(T element, byte[] key) {}

    private KeyOrder() {}

    /** What the iteration order of a set or map is. */
    enum Kind {
        /** One that belongs to it. */
        OWN,
        /** That of the constants of an enum. */
        CONSTANTS,
        /** One that depends on hashes, and on what else was in it. */
        HASHES
    }

    static Kind of(Set<?> set) {
        return isHashed(set.getClass()) ? Kind.HASHES : ofInside(set.getClass(), set);
    }

    static Kind of(Map<?, ?> map) {
        return isHashed(map.getClass()) ? Kind.HASHES : ofInside(map.getClass(), map.keySet());
    }

    /** Gives elements, or entries by their keys, the same order in every process. */
    static <T> void arrange(
            ValueWriter out, Kind kind, @Nullable T[] elements, Function<T, ? extends @Nullable Object> key) {
        if (kind == Kind.HASHES) {
            sort(out, elements, key);
        } else if (kind == Kind.CONSTANTS) {
            Arrays.sort(elements, Comparator.comparingInt(element -> ((Enum<?>) key.apply(element)).ordinal()));
        }
    }

    /** Returns a copy of a hash table that has such an order, and any other collection or map as it is. */
    static Object arranged(ValueWriter out, Object collection) {
        if (collection instanceof Set<?> set && of(set) == Kind.HASHES) {
            return new LinkedHashSet<>(sorted(out, set));
        }
        if (collection instanceof Map<?, ?> map && of(map) == Kind.HASHES) {
            Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
            sorted(out, map.keySet()).forEach(key -> copy.put(key, map.get(key)));
            return copy;
        }
        return collection;
    }

    private static List<@Nullable Object> sorted(ValueWriter out, Set<?> set) {
        @Nullable Object[] keys = set.toArray();
        sort(out, keys, key -> key);
        return Arrays.asList(keys);
    }

    private static boolean isHashed(Class<?> type) {
        String name = type.getName();
        return (HashMap.class.isAssignableFrom(type) && !LinkedHashMap.class.isAssignableFrom(type))
                || (HashSet.class.isAssignableFrom(type) && !LinkedHashSet.class.isAssignableFrom(type))
                || ConcurrentHashMap.class.isAssignableFrom(type)
                || Hashtable.class.isAssignableFrom(type)
                || WeakHashMap.class.isAssignableFrom(type)
                || name.startsWith("java.util.HashMap$")
                || name.startsWith("java.util.concurrent.ConcurrentHashMap$")
                || name.startsWith("java.util.ImmutableCollections$");
    }

    /** Views that hide what they are of: unmodifiable, synchronized and checked ones, and sets made from maps. */
    private static boolean isWrapper(Class<?> type) {
        String name = type.getName();
        return name.startsWith("java.util.Collections$")
                && (name.contains("Unmodifiable")
                        || name.contains("Synchronized")
                        || name.contains("Checked")
                        || name.contains("SetFromMap"));
    }

    /**
     * What is inside of a wrapper tells by its spliterator whether it has an order. That of sets and maps of enum constants
     * does not, but is known by its size at any place; a hash table's is not.
     */
    private static Kind ofInside(Class<?> type, Set<?> keys) {
        if (!isWrapper(type)) {
            return Kind.OWN;
        }
        Spliterator<?> inside = keys.spliterator();
        if (inside.hasCharacteristics(Spliterator.ORDERED)) {
            return Kind.OWN;
        }
        return inside.hasCharacteristics(Spliterator.SUBSIZED) && keys.stream().allMatch(Enum.class::isInstance)
                ? Kind.CONSTANTS
                : Kind.HASHES;
    }

    private static <T> void sort(ValueWriter out, @Nullable T[] elements, Function<T, ? extends @Nullable Object> key) {
        if (elements.length < 2) {
            return;
        }
        Comparator<Object> natural = natural(elements, key);
        if (natural != null) {
            Arrays.sort(elements, (a, b) -> natural.compare(key.apply(a), key.apply(b)));
            return;
        }
        List<Encoded<T>> encoded = new ArrayList<>(elements.length);
        for (T element : elements) {
            encoded.add(new Encoded<>(element, encode(out.forKey(), key.apply(element))));
        }
        encoded.sort((a, b) -> Arrays.compareUnsigned(a.key(), b.key()));
        for (int i = 0; i < elements.length; i++) {
            elements[i] = encoded.get(i).element();
        }
    }

    @SuppressWarnings("unchecked") // all are of one class that is comparable
    private static <T> @Nullable Comparator<Object> natural(
            @Nullable T[] elements, Function<T, ? extends @Nullable Object> key) {
        Object first = key.apply(elements[0]);
        if (!(first instanceof String) && !(first instanceof Long) && !(first instanceof Integer)) {
            return null;
        }
        for (T element : elements) {
            Object other = key.apply(element);
            if (other == null || other.getClass() != first.getClass()) {
                return null;
            }
        }
        return (a, b) -> ((Comparable<Object>) a).compareTo(b);
    }

    private static byte[] encode(ValueWriter out, @Nullable Object key) {
        try {
            Forms.write(out, key);
        } catch (Unencodable refused) {
            throw refused.below(step(key));
        }
        return out.toBytes();
    }

    /** A key as a step of a path. */
    static String step(@Nullable Object key) {
        if (key instanceof String || key instanceof Number || key instanceof Enum<?>) {
            return "[" + UnicodeText.abbreviate(String.valueOf(key), SHOWN_KEY, "…") + "]";
        }
        return "[a key]";
    }
}
