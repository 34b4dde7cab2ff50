package io.akkord.execution.value.type;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The declared type of a member that may not be able to hold the standard collection as which its value is decoded. It converts
 * such collections after decoding, and refuses the others before they are sent.
 */
public final class DeclaredType {

    private static final Set<Class<?>> STANDARD =
            Set.of(Collection.class, List.class, Set.class, Map.class, Map.Entry.class);

    private final Class<?> raw;
    private final @Nullable Class<?> constants;
    private final @Nullable DeclaredType keys;

    /** Of the elements of a collection, the values of a map, or the content of an optional. */
    private final @Nullable DeclaredType elements;

    private DeclaredType(Class<?> raw, Type[] arguments) {
        this.raw = raw;
        this.constants = arguments.length > 0 && arguments[0] instanceof Class<?> type && type.isEnum() ? type : null;
        boolean holds = raw.getName().startsWith("java.")
                && arguments.length > 0
                && (Iterable.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw) || raw == Optional.class);
        this.keys = holds && arguments.length == 2 ? inside(arguments[0]) : null;
        this.elements = holds ? inside(arguments[arguments.length - 1]) : null;
    }

    /** Returns null for a type that can hold the copy of every value that it can hold, which most types can. */
    public static @Nullable DeclaredType of(Type declared) {
        DeclaredType type = parse(declared);
        return type != null && (type.needsAttention() || type.isOpenToCollections()) ? type : null;
    }

    private static @Nullable DeclaredType inside(Type declared) {
        DeclaredType type = parse(declared);
        return type != null && type.needsAttention() ? type : null;
    }

    private static @Nullable DeclaredType parse(Type declared) {
        if (declared instanceof WildcardType wildcard) {
            return parse(wildcard.getUpperBounds()[0]);
        }
        if (declared instanceof ParameterizedType generic) {
            return new DeclaredType((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
        }
        return declared instanceof Class<?> type ? new DeclaredType(type, new Type[0]) : null;
    }

    private boolean needsAttention() {
        boolean isCollection = STANDARD.stream().anyMatch(each -> each.isAssignableFrom(raw));
        return keys != null || elements != null || (isCollection && !STANDARD.contains(raw));
    }

    /** A collection may also implement an interface of the user's. */
    private boolean isOpenToCollections() {
        return !Modifier.isFinal(raw.getModifiers()) && !raw.getName().startsWith("java.");
    }

    /**
     * Refuses a value whose copy would not fit.
     *
     * @param keepsClass whether a converter restores a value as a class that a type can hold
     * @throws Unencodable with the remedy
     */
    public void require(@Nullable Object value, BiPredicate<Class<?>, Object> keepsClass) {
        require(value, keepsClass, true);
    }

    private void require(@Nullable Object value, BiPredicate<Class<?>, Object> keepsClass, boolean isReplaceable) {
        Class<?> decoded = decodedClass(value);
        if (value != null && decoded != null && !raw.isAssignableFrom(decoded) && !keepsClass.test(raw, value)) {
            if (!isReplaceable
                    || !CollectionCoercion.isNeeded(raw)
                    || (isEmptyOfConstants(value) && constants == null)) {
                throw new Unencodable(value.getClass().getName() + " cannot be encoded here, because it arrives as a "
                        + decoded.getName() + ", and it is declared as " + raw.getName()
                        + "; declare it as List, Set or Map, or register a TypeCodec for its class");
            }
        }
        if (keys != null && value instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> keys.require(key, keepsClass, false));
        }
        if (elements != null) {
            contents(value)
                    .forEach(each -> elements.require(each, keepsClass, isReplaceable && !(value instanceof Set<?>)));
        }
    }

    private static Collection<?> contents(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return value instanceof Map<?, ?> map ? map.values() : value instanceof Collection<?> all ? all : List.of();
    }

    private static @Nullable Class<?> decodedClass(@Nullable Object value) {
        if (value instanceof List<?> || value instanceof Set<?>) {
            return value instanceof List<?> ? ArrayList.class : HashSet.class;
        }
        if (value instanceof Map.Entry<?, ?> && value.getClass().getName().startsWith("java.")) {
            return AbstractMap.SimpleEntry.class;
        }
        return value instanceof Map<?, ?> ? HashMap.class : null;
    }

    private boolean isEmptyOfConstants(@Nullable Object value) {
        return (raw == EnumSet.class && value instanceof Set<?> set && set.isEmpty())
                || (raw == EnumMap.class && value instanceof Map<?, ?> map && map.isEmpty());
    }

    /** Converts a value that was just decoded, and the collections in it, as far as that is possible. */
    public static @Nullable Object fit(@Nullable DeclaredType type, @Nullable Object value) {
        return type == null ? value : type.fit(value);
    }

    @SuppressWarnings({"unchecked", "rawtypes", "NullAway"}) // Each element is replaced by an equal one.
    private @Nullable Object fit(@Nullable Object value) {
        if (constants != null && isEmptyOfConstants(value)) {
            return raw == EnumSet.class ? EnumSet.noneOf((Class) constants) : new EnumMap(constants);
        }
        if (elements != null && value instanceof Optional<?> optional) {
            return optional.map(each -> fit(elements, each));
        }
        if (elements != null && value instanceof ArrayList list) {
            list.replaceAll(each -> fit(elements, each));
        } else if (elements != null && isOfJdk(value) && value instanceof Map map) {
            map.replaceAll((key, each) -> elements.fit(each));
        } else if (elements != null && value instanceof ArrayDeque queue) {
            for (int left = queue.size(); left > 0; left--) {
                queue.add(elements.fit(queue.remove()));
            }
        }
        return CollectionCoercion.fit(raw, value);
    }

    private static boolean isOfJdk(@Nullable Object value) {
        return value != null && value.getClass().getName().startsWith("java.");
    }
}
