package io.akkord.execution.value.rules;

import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.shared.SharedMap;
import io.akkord.execution.value.shared.SharedSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Rule} of a list, set, map or multimap. Where the class does not tell, as with a wrapper, the collection is asked
 * questions that change no standard collection. The comparator of a sorted collection is not such a rule, because it is always encoded.
 */
public final class CollectionRules {

    @SuppressWarnings("UnnecessaryLambda") // It is recognised by its identity.
    private static final Function<Object, Rule> PLAIN = collection -> Rule.NONE;

    private static final ClassValue<Function<Object, Rule>> FINDERS = new ClassValue<>() {
        @Override
        protected Function<Object, Rule> computeValue(Class<?> type) {
            return finderOf(type);
        }
    };

    private static final List<String> MODIFIABLE_WRAPPERS = List.of(
            "java.util.Collections$Synchronized", "java.util.Collections$Checked", "java.util.Collections$SetFromMap");
    private static final List<String> HASH_TABLES =
            List.of("java.util.HashMap$", "java.util.WeakHashMap$", "java.util.concurrent.ConcurrentHashMap$");

    private CollectionRules() {}

    public static Rule of(Object collection) {
        return FINDERS.get(collection.getClass()).apply(collection);
    }

    /** Returns whether no collection of this class has a rule. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isPlain(Class<?> type) {
        return FINDERS.get(type) == PLAIN;
    }

    private static Function<Object, Rule> finderOf(Class<?> type) {
        if (type == SharedMap.class || type == SharedSet.class) {
            return PLAIN;
        }
        if (!Collection.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type)) {
            // The multimaps of libraries have their contents in transient fields, so they would arrive empty.
            return ClassRules.known(type)
                    .<Function<Object, Rule>>map(rule -> multimap -> rule)
                    .orElse(PLAIN);
        }
        if (type == CaseInsensitiveMap.class) {
            return map -> ((CaseInsensitiveMap) map).lowersKeys() ? Rule.LOWERS_CASE : Rule.IGNORES_CASE;
        }
        Rule ofClass = ClassRules.of(type).orElse(Rule.NONE);
        if (ofClass.kind() != Rule.Kind.NONE && ofClass.kind() != Rule.Kind.DOUBTFUL) {
            return collection -> ofClass;
        }
        if (Properties.class.isAssignableFrom(type)) {
            return properties -> defaultsOf((Properties) properties).isEmpty() ? Rule.PROPERTIES : Rule.DEFAULTS;
        }
        if (LinkedHashMap.class.isAssignableFrom(type)) {
            return map -> hasAccessOrder(map) ? Rule.ACCESS_ORDER : ofClass;
        }
        if (!mayHideLookups(type)) {
            return ofClass.equals(Rule.NONE) ? PLAIN : collection -> ofClass;
        }
        return collection -> ofLookups(collection).orElse(ofClass);
    }

    private static boolean mayHideLookups(Class<?> type) {
        boolean hasKeys = Map.class.isAssignableFrom(type) || Set.class.isAssignableFrom(type);
        boolean isSorted = SortedMap.class.isAssignableFrom(type) || SortedSet.class.isAssignableFrom(type);
        return hasKeys && !isSorted && (!RefusedClasses.isJdk(type) || isJdkView(type));
    }

    private static boolean isJdkView(Class<?> type) {
        return type.getName().startsWith("java.util.Collections$") || isOfIdentityMap(type);
    }

    private static boolean isOfIdentityMap(Class<?> type) {
        return type.getName().startsWith("java.util.IdentityHashMap$");
    }

    private static Optional<Rule> ofLookups(Object collection) {
        try {
            Set<?> keys = collection instanceof Map<?, ?> map ? map.keySet() : (Set<?>) collection;
            // The wrappers of the JDK hand out the spliterator of the collection inside.
            Spliterator<?> inside = isJdkView(collection.getClass()) ? keys.spliterator() : null;
            if (inside != null && isOfIdentityMap(inside.getClass())) {
                return Optional.of(Rule.IDENTITY);
            }
            return ofTextLookups(keys, collection instanceof Map<?, ?> map ? map::containsKey : keys::contains)
                    .or(() -> ofAbsentKey(collection, keys, inside))
                    .or(() -> Optional.of(Rule.HIDDEN)
                            .filter(rule -> inside != null && hidesAdditions(collection, inside)));
        } catch (RuntimeException refusedQuestion) {
            return Optional.empty();
        }
    }

    /** Asks for a key that no collection has. A map that computes a value for it may also store that, which is undone. */
    private static Optional<Rule> ofAbsentKey(Object collection, Set<?> keys, @Nullable Spliterator<?> inside) {
        if (inside != null && inside.hasCharacteristics(Spliterator.SORTED)) {
            return Optional.empty();
        }
        Object absent = new Object();
        try {
            if (!(collection instanceof Map<?, ?> map ? map.get(absent) != null : keys.contains(absent))) {
                return Optional.empty();
            }
        } catch (RuntimeException ofOwnLookup) {
            return Optional.of(Rule.HIDDEN).filter(rule -> inside != null && !isEnvironment(collection));
        }
        try {
            keys.remove(absent);
        } catch (UnsupportedOperationException unmodifiable) {
            // The collection is refused in any case.
        }
        return Optional.of(Rule.COMPUTES);
    }

    /** The variables of the process take only strings as keys, and have no rule. */
    @SuppressWarnings("ReferenceEquality") // An equal map may have one.
    private static boolean isEnvironment(Object collection) {
        return collection == System.getenv() || collection == System.getenv().keySet();
    }

    /** Whether a wrapper lets elements be added to something other than a hash table, such as a cache or a tree. */
    private static boolean hidesAdditions(Object wrapper, Spliterator<?> inside) {
        return MODIFIABLE_WRAPPERS.stream().anyMatch(wrapper.getClass().getName()::startsWith)
                && HASH_TABLES.stream().noneMatch(inside.getClass().getName()::startsWith);
    }

    /** Looks for an equal copy of one key, and for that key in another case. */
    private static Optional<Rule> ofTextLookups(Collection<?> keys, Predicate<String> contains) {
        for (Object key : keys) {
            if (!(key instanceof String text)) {
                return Optional.empty();
            }
            String other = inOtherCase(text);
            if (!other.equals(text)) {
                if (!contains.test(String.valueOf(text.toCharArray()))) {
                    // Another thread may have removed the key.
                    return Optional.of(Rule.IDENTITY).filter(identity -> contains.test(text));
                }
                return Optional.of(Rule.IGNORES_CASE)
                        .filter(rule -> contains.test(other) && keys.stream().noneMatch(other::equals));
            }
        }
        return Optional.empty();
    }

    /** Changes the case of the first letter that has two. The letter i is left alone, because locales disagree about it. */
    private static String inOtherCase(String text) {
        char[] letters = text.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            char lower = Character.toLowerCase(letters[i]);
            char other = lower == letters[i] ? Character.toUpperCase(lower) : lower;
            if (other != letters[i] && lower != 'i') {
                letters[i] = other;
                break;
            }
        }
        return String.valueOf(letters);
    }

    /** The JDK does not tell, so this reads the first entry of a copy and looks whether it has moved. */
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // Only the copy gets other keys.
    private static boolean hasAccessOrder(Object map) {
        try {
            Map<Object, Object> copy = (Map<Object, Object>) ((LinkedHashMap<?, ?>) map).clone();
            for (int missing = 2 - copy.size(); missing > 0; missing--) {
                copy.putIfAbsent(new Object(), true);
            }
            Object first = copy.keySet().iterator().next();
            Object _ = copy.get(first);
            return copy.keySet().iterator().next() != first;
        } catch (RuntimeException refusedBySubclass) {
            return false;
        }
    }

    /** Returns the properties that are found in the defaults. */
    public static Map<String, String> defaultsOf(Properties properties) {
        Properties rest = properties;
        if (properties.getClass() == Properties.class) {
            // This also uncovers the defaults that entries hide.
            rest = (Properties) properties.clone();
            rest.clear();
        }
        Map<String, String> defaults = new HashMap<>();
        for (String name : rest.stringPropertyNames()) {
            if (!rest.containsKey(name)) {
                defaults.put(name, rest.getProperty(name));
            }
        }
        return defaults;
    }
}
