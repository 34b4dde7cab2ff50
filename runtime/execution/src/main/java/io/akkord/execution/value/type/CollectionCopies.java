package io.akkord.execution.value.type;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Properties;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Knows how to copy a collection into each of the JDK's collection classes. */
final class CollectionCopies {

    private static final Map<Class<?>, UnaryOperator<Object>> COPIES = new HashMap<>();

    static {
        collection(ArrayList.class, ArrayList::new);
        collection(CopyOnWriteArrayList.class, CopyOnWriteArrayList::new);
        collection(ArrayDeque.class, ArrayDeque::new);
        older();
        collection(HashSet.class, HashSet::new);
        collection(LinkedHashSet.class, LinkedHashSet::new);
        collection(TreeSet.class, TreeSet::new);
        collection(SortedSet.class, TreeSet::new);
        collection(NavigableSet.class, TreeSet::new);
        collection(
                ConcurrentSkipListSet.class,
                elements -> elements instanceof SortedSet<Object> sorted
                        ? new ConcurrentSkipListSet<>(sorted)
                        : new ConcurrentSkipListSet<>(elements));
        collection(CopyOnWriteArraySet.class, CopyOnWriteArraySet::new);
        collection(EnumSet.class, CollectionCopies::enumSet);
        map(HashMap.class, HashMap::new);
        map(LinkedHashMap.class, LinkedHashMap::new);
        map(TreeMap.class, TreeMap::new);
        map(SortedMap.class, TreeMap::new);
        map(NavigableMap.class, TreeMap::new);
        map(ConcurrentHashMap.class, ConcurrentHashMap::new);
        map(
                ConcurrentMap.class,
                entries -> entries instanceof SortedMap<Object, Object> sorted
                        ? new ConcurrentSkipListMap<>(sorted)
                        : new ConcurrentHashMap<>(entries));
        map(
                ConcurrentSkipListMap.class,
                entries -> entries instanceof SortedMap<Object, Object> sorted
                        ? new ConcurrentSkipListMap<>(sorted)
                        : new ConcurrentSkipListMap<>(entries));
        map(EnumMap.class, CollectionCopies::enumMap);
    }

    private interface CollectionCopy {
        Object of(Collection<Object> elements);
    }

    private interface MapCopy {
        Object of(Map<Object, Object> entries);
    }

    private CollectionCopies() {}

    @SuppressWarnings("JdkObsolete") // users declare them
    private static void older() {
        collection(LinkedList.class, LinkedList::new);
        collection(Deque.class, LinkedList::new);
        collection(Queue.class, LinkedList::new);
        collection(Vector.class, Vector::new);
        map(Hashtable.class, Hashtable::new);
        map(Properties.class, entries -> {
            Properties properties = new Properties();
            properties.putAll(entries);
            return properties;
        });
    }

    /** Of an empty one nobody knows the enum: a parameter that is declared as such a class cannot have it. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the elements are constants, or it fails
    private static Object enumSet(Collection<Object> constants) {
        return constants.isEmpty() ? constants : EnumSet.copyOf((Collection) constants);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // as above
    private static Object enumMap(Map<Object, Object> entries) {
        return entries.isEmpty() ? entries : new EnumMap((Map) entries);
    }

    @SuppressWarnings("unchecked") // the elements are only copied
    private static void collection(Class<?> type, CollectionCopy copy) {
        COPIES.put(type, value -> value instanceof Collection<?> c ? copy.of((Collection<Object>) c) : value);
    }

    @SuppressWarnings("unchecked") // as above
    private static void map(Class<?> type, MapCopy copy) {
        COPIES.put(type, value -> value instanceof Map<?, ?> m ? copy.of((Map<Object, Object>) m) : value);
    }

    static @Nullable UnaryOperator<Object> into(Class<?> type) {
        return type.getName().startsWith("com.")
                        && type.getName().matches("com\\.google\\.common\\.collect\\.Immutable(List|Set|Map|BiMap)")
                ? value -> immutableCopy(type, value)
                : COPIES.get(type);
    }

    /** Older graphs and keys hold Guava's collections as standard ones. */
    private static Object immutableCopy(Class<?> type, Object value) {
        try {
            return type.getMethod("copyOf", Map.class.isAssignableFrom(type) ? Map.class : Collection.class)
                    .invoke(null, value);
        } catch (ReflectiveOperationException | IllegalArgumentException doesNotFit) {
            return value;
        }
    }
}
