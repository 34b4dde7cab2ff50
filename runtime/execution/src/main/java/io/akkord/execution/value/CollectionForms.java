package io.akkord.execution.value;

import io.akkord.execution.value.rules.CaseInsensitiveMap;
import io.akkord.execution.value.rules.CollectionRules;
import io.akkord.execution.value.rules.Rule;
import io.akkord.execution.value.shared.SharedMap;
import io.akkord.execution.value.shared.SharedSet;
import io.akkord.execution.value.type.Notices;
import io.akkord.execution.value.type.UndecodableException;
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
import java.util.Properties;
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
        addRules(table);
        addOptionals(table);
    }

    private static void addRules(Forms.Table table) {
        table.add(
                Tags.CASE_INSENSITIVE_MAP,
                in -> in.oneByte() == 0
                        ? readInto(in, in.count(), new CaseInsensitiveMap(false))
                        : readLoweringMap(in));
        table.add(Tags.CASE_INSENSITIVE_SET, in -> readInto(in, in.count(), CaseInsensitiveMap.newSet()));
        table.add(Tags.ACCESS_ORDERED_MAP, in -> {
            int count = in.count();
            return readInto(in, count, new LinkedHashMap<>(capacity(count), 0.75f, true));
        });
        table.add(Tags.PROPERTIES, in -> {
            Properties defaults = new Properties();
            readInto(in, in.count(), defaults);
            return readInto(in, in.count(), new Properties(defaults));
        });
    }

    /** Such a map stores the text of each key, so any other key is damage. */
    private static CaseInsensitiveMap readLoweringMap(ValueReader in) {
        Map<@Nullable Object, @Nullable Object> entries = readInto(in, in.count(), new LinkedHashMap<>());
        if (entries.keySet().stream().anyMatch(key -> key != null && !(key instanceof String))) {
            throw UndecodableException.permanent("a map of lower-case keys has a key that is not a string", null);
        }
        CaseInsensitiveMap map = new CaseInsensitiveMap(true);
        map.putAll(entries);
        in.requireDistinct(entries.size(), map.size());
        return map;
    }

    /** Keeps or refuses the {@link Rule} of a collection. Graphs of releases before 0.4 get the plain form and a warning. */
    static Form withRules(Class<?> type, Form plain) {
        if (CollectionRules.isPlain(type)) {
            return plain;
        }
        return (out, value) -> {
            // A map that is too large is found out before it is cloned.
            out.expectValues(value instanceof Map<?, ?> map ? map.size() : 0);
            Rule rule = CollectionRules.of(value);
            if (out.isExact() && writeRule(out, rule, value)) {
                return;
            }
            if (out.isStrict() && !rule.text().isEmpty() && rule.kind() != Rule.Kind.DOUBTFUL) {
                throw refusal(value, rule.text());
            }
            if (!rule.text().isEmpty()) {
                warnOfLostRule(out, type, rule);
            }
            plain.write(out, value);
        };
    }

    static void warnOfLostRule(ValueWriter out, Class<?> type, Rule rule) {
        Notices.once(
                type,
                rule.text(),
                () -> "A " + type.getName() + " may arrive changed, because " + rule.text()
                        + ", which is not encoded. "
                        + (out.isExact() || rule.kind() == Rule.Kind.DOUBTFUL
                                ? "Pass a standard collection to confirm that its readers do not depend on that."
                                : "New graphs keep or refuse such rules."));
    }

    /** Returns false if the plain form is to be written. */
    private static boolean writeRule(ValueWriter out, Rule rule, Object value) {
        switch (rule.kind()) {
            case NONE, DOUBTFUL -> {
                return false;
            }
            case IGNORES_CASE, LOWERS_CASE -> writeIgnoringCase(out, rule, value);
            case ACCESS_ORDER -> {
                out.oneByte(Tags.ACCESS_ORDERED_MAP);
                writeEntries(out, entries(out, value));
            }
            case PROPERTIES, DEFAULTS -> {
                out.oneByte(Tags.PROPERTIES);
                writeByKeys(out, CollectionRules.defaultsOf((Properties) value));
                writeByKeys(out, value);
            }
            case UNSUPPORTED -> throw refusal(value, rule.text());
        }
        return true;
    }

    private static void writeIgnoringCase(ValueWriter out, Rule rule, Object value) {
        boolean lowersKeys = rule.kind() == Rule.Kind.LOWERS_CASE;
        if (!CaseInsensitiveMap.areDistinct(value instanceof Map<?, ?> map ? map.keySet() : (Set<?>) value)) {
            throw refusal(value, "it ignores case by the rules of a particular language");
        }
        if (value instanceof Map<?, ?>) {
            out.oneByte(Tags.CASE_INSENSITIVE_MAP);
            out.oneByte(lowersKeys ? 1 : 0);
            writeEntries(out, entries(out, value));
        } else {
            out.oneByte(Tags.CASE_INSENSITIVE_SET);
            writeElements(out, elements(out, value));
        }
    }

    private static void writeByKeys(ValueWriter out, Object map) {
        Map.Entry<?, ?>[] entries = entries(out, map);
        KeyOrder.arrange(out, KeyOrder.Kind.HASHES, entries, Map.Entry::getKey);
        writeEntries(out, entries);
    }

    private static Unencodable refusal(Object collection, String rule) {
        String standard = collection instanceof Set<?>
                ? "a LinkedHashSet"
                : collection instanceof List<?> ? "an ArrayList" : "a LinkedHashMap";
        return new Unencodable(collection.getClass().getName() + " cannot be encoded, because " + rule
                + ", which its copy would not do; copy its contents into " + standard);
    }

    private static void addOptionals(Forms.Table table) {
        table.add(Tags.OPTIONAL, Optional.class, CollectionForms::writeOptional, in -> Optional.ofNullable(in.value()));
        table.add(
                Tags.OPTIONAL_INT,
                OptionalInt.class,
                (out, value) -> Forms.write(out, value.isPresent() ? (Integer) value.getAsInt() : null),
                in -> in.optional(Integer.class).map(OptionalInt::of).orElse(OptionalInt.empty()));
        table.add(
                Tags.OPTIONAL_LONG,
                OptionalLong.class,
                (out, value) -> Forms.write(out, value.isPresent() ? (Long) value.getAsLong() : null),
                in -> in.optional(Long.class).map(OptionalLong::of).orElse(OptionalLong.empty()));
        table.add(
                Tags.OPTIONAL_DOUBLE,
                OptionalDouble.class,
                (out, value) -> Forms.write(out, value.isPresent() ? (Double) value.getAsDouble() : null),
                in -> in.optional(Double.class).map(OptionalDouble::of).orElse(OptionalDouble.empty()));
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
            KeyOrder.arrange(out, order, elements, element -> element);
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
            KeyOrder.arrange(out, order, entries, Map.Entry::getKey);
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
        int backReferences = in.backReferences();
        for (int i = 0; i < count; i++) {
            in.addTo(set);
        }
        if (in.backReferences() != backReferences) {
            // The hash of an element may depend on an enclosing object whose fields are not set yet.
            in.afterFields(() -> {
                List<@Nullable Object> elements = new ArrayList<>(set);
                set.clear();
                set.addAll(elements);
                in.requireComplete(count, set.size());
            });
        }
        in.requireDistinct(count, set.size());
        return set;
    }

    private static Map<@Nullable Object, @Nullable Object> readInto(
            ValueReader in, int count, Map<@Nullable Object, @Nullable Object> map) {
        int backReferences = in.backReferences();
        for (int i = 0; i < count; i++) {
            in.putInto(map);
        }
        if (in.backReferences() != backReferences) {
            in.afterFields(() -> {
                Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>(map);
                map.clear();
                map.putAll(entries);
                in.requireComplete(count, map.size());
            });
        }
        in.requireDistinct(count, map.size());
        return map;
    }

    private static int capacity(int count) {
        return (int) Math.min(count / 0.75 + 1, 1 << 28);
    }
}
