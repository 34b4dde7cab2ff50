package io.akkord.execution.value;

import io.akkord.execution.value.shared.SharedMap;
import io.akkord.execution.value.shared.SharedSet;
import io.akkord.execution.value.type.Unencodable;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists, sets and maps by what their interfaces promise. Those whose order is that of a hash table are written in the
 * order of their keys, so that equal ones have equal bytes.
 */
final class CollectionForms {

    private CollectionForms() {}

    static void addTo(Forms.Table table) {
        table.add(Tags.LIST, in -> {
            int count = in.count();
            List<@Nullable Object> list = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                list.add(in.value());
            }
            return list;
        });
        table.add(Tags.SET, in -> {
            int count = in.count();
            Set<@Nullable Object> set = readInto(in, count, new HashSet<>(capacity(count)));
            return Immutability.ofAll(set) ? new SharedSet(set) : set;
        });
        table.add(Tags.LINKED_SET, in -> {
            int count = in.count();
            return readInto(in, count, new LinkedHashSet<>(capacity(count)));
        });
        table.add(Tags.SORTED_SET, in -> readInto(in, in.count(), new TreeSet<>()));
        table.add(Tags.MAP, in -> {
            int count = in.count();
            Map<@Nullable Object, @Nullable Object> map = readInto(in, count, new HashMap<>(capacity(count)));
            return Copies.areImmutable(map) ? new SharedMap(map) : map;
        });
        table.add(Tags.LINKED_MAP, in -> {
            int count = in.count();
            return readInto(in, count, new LinkedHashMap<>(capacity(count)));
        });
        table.add(Tags.SORTED_MAP, in -> readInto(in, in.count(), new TreeMap<>()));
        addOptionals(table);
    }

    private static void addOptionals(Forms.Table table) {
        table.add(Tags.OPTIONAL, Optional.class, CollectionForms::writeOptional, in -> Optional.ofNullable(in.value()));
        table.add(
                Tags.OPTIONAL_INT,
                OptionalInt.class,
                (out, value) -> Forms.write(out, value.isPresent() ? (Integer) value.getAsInt() : null),
                in -> in.value() instanceof Integer value ? OptionalInt.of(value) : OptionalInt.empty());
        table.add(
                Tags.OPTIONAL_LONG,
                OptionalLong.class,
                (out, value) -> Forms.write(out, value.isPresent() ? (Long) value.getAsLong() : null),
                in -> in.value() instanceof Long value ? OptionalLong.of(value) : OptionalLong.empty());
        table.add(
                Tags.OPTIONAL_DOUBLE,
                OptionalDouble.class,
                (out, value) -> Forms.write(out, value.isPresent() ? (Double) value.getAsDouble() : null),
                in -> in.value() instanceof Double value ? OptionalDouble.of(value) : OptionalDouble.empty());
    }

    private static void writeOptional(ValueWriter out, Optional<?> value) {
        out.enter();
        Forms.write(out, value.isPresent() ? value.get() : null);
        out.leave();
    }

    static Form list() {
        return (out, value) -> {
            out.oneByte(Tags.LIST);
            writeElements(out, elements(out, value));
        };
    }

    static Form set(Class<?> type) {
        if (SortedSet.class.isAssignableFrom(type)) {
            return (out, value) -> {
                writeOrder(out, Tags.SORTED_SET, Tags.SORTED_SET_BY, ((SortedSet<?>) value).comparator());
                writeElements(out, elements(out, value));
            };
        }
        return (out, value) -> {
            @Nullable Object[] elements = elements(out, value);
            KeyOrder.Kind order = KeyOrder.of((Set<?>) value);
            KeyOrder.arrange(order, elements, element -> element);
            out.oneByte(order == KeyOrder.Kind.HASHES ? Tags.SET : Tags.LINKED_SET);
            writeElements(out, elements);
        };
    }

    static Form map(Class<?> type) {
        if (SortedMap.class.isAssignableFrom(type)) {
            return (out, value) -> {
                writeOrder(out, Tags.SORTED_MAP, Tags.SORTED_MAP_BY, ((SortedMap<?, ?>) value).comparator());
                writeEntries(out, entries(out, value));
            };
        }
        return (out, value) -> {
            Map.Entry<?, ?>[] entries = entries(out, value);
            KeyOrder.Kind order = KeyOrder.of((Map<?, ?>) value);
            KeyOrder.arrange(order, entries, Map.Entry::getKey);
            out.oneByte(order == KeyOrder.Kind.HASHES ? Tags.MAP : Tags.LINKED_MAP);
            writeEntries(out, entries);
        };
    }

    private static void writeOrder(ValueWriter out, int natural, int other, @Nullable Comparator<?> order) {
        out.oneByte(order == null ? natural : other);
        if (order != null) {
            OrderedForms.writeOrder(out, order);
        }
    }

    /** Too many are found out before they are copied and sorted. */
    private static @Nullable Object[] elements(ValueWriter out, Object collection) {
        out.expectValues(((Collection<?>) collection).size());
        return ((Collection<?>) collection).toArray();
    }

    private static Map.Entry<?, ?>[] entries(ValueWriter out, Object map) {
        out.expectValues(((Map<?, ?>) map).size());
        List<Map.Entry<?, ?>> entries = new ArrayList<>(((Map<?, ?>) map).size());
        ((Map<?, ?>) map).forEach((key, value) -> entries.add(new AbstractMap.SimpleImmutableEntry<>(key, value)));
        return entries.toArray(new Map.Entry<?, ?>[0]);
    }

    static void writeElements(ValueWriter out, @Nullable Object[] elements) {
        out.enter();
        out.count(elements.length);
        for (int i = 0; i < elements.length; i++) {
            try {
                Forms.write(out, elements[i]);
            } catch (Unencodable refused) {
                throw refused.below("[" + i + "]");
            }
        }
        out.leave();
    }

    private static void writeEntries(ValueWriter out, Map.Entry<?, ?>[] entries) {
        out.enter();
        out.count(entries.length);
        for (Map.Entry<?, ?> entry : entries) {
            try {
                Forms.write(out, entry.getKey());
                Forms.write(out, entry.getValue());
            } catch (Unencodable refused) {
                throw refused.below(KeyOrder.step(entry.getKey()));
            }
        }
        out.leave();
    }

    private static Set<@Nullable Object> readInto(ValueReader in, int count, Set<@Nullable Object> set) {
        for (int i = 0; i < count; i++) {
            set.add(in.value());
        }
        in.requireDistinct(count, set.size());
        return set;
    }

    private static Map<@Nullable Object, @Nullable Object> readInto(
            ValueReader in, int count, Map<@Nullable Object, @Nullable Object> map) {
        for (int i = 0; i < count; i++) {
            Object key = in.value();
            map.put(key, in.value());
        }
        in.requireDistinct(count, map.size());
        return map;
    }

    private static int capacity(int count) {
        return (int) Math.min(count / 0.75 + 1, 1 << 28);
    }
}
