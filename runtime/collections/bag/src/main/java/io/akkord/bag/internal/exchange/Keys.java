package io.akkord.bag.internal.exchange;

import io.akkord.api.StableHash;
import io.akkord.api.internal.StateCodec;
import io.akkord.api.internal.TaskCodec;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.bag.internal.run.RunEntry;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a key bytes that are equal exactly if the keys are, in every JVM. For most keys that is their encoding. Equal sets and maps may
 * differ in their order, and arrays of equal content in their class or the bits of a NaN, so a key that holds one is put into a
 * canonical form first. A class with an {@code equals} that cannot be known is refused.
 */
public final class Keys {
    private static final Set<Class<?>> SCALARS = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            Locale.class,
            Currency.class,
            BitSet.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class,
            boolean[].class,
            char[].class,
            byte[].class,
            short[].class,
            int[].class,
            long[].class);

    /** What a key of a class consists of. */
    private static final ClassValue<Function<Object, List<?>>> COMPONENTS = new ClassValue<>() {
        @Override
        protected Function<Object, List<?>> computeValue(Class<?> type) {
            return isScalar(type) ? key -> List.of() : componentsOf(type);
        }
    };

    /** Begins a canonical form, and no key of a user's. */
    enum Form {
        LIST,
        SET,
        MAP,
        ENTRY,
        OTHER,
        ARRAY
    }

    private Keys() {}

    /** @param widens whether whole numbers are equal whatever their width, as the keys of two bags may differ in that */
    static RunEntry entry(@Nullable Object key, byte[] value, boolean widens, StageScope scope) {
        byte[] given = scope.encodeKey(key);
        return key instanceof Long || isPlain(key, widens)
                ? new RunEntry(given, RunEntry.NOTHING, value)
                : new RunEntry(canonical(key, widens, scope::encodeKey), given, value);
    }

    /**
     * For keys that are compared by {@code equals}: the same for equal ones, in every JVM.
     *
     * @throws IllegalArgumentException if that is no way to compare them
     */
    public static long hash(@Nullable Object key) {
        if (key != null && key.getClass().isArray()) {
            throw new IllegalArgumentException(
                    "an array cannot be a key here, or a part of one, as it equals only itself; use a list or a string");
        }
        if (key == null || isScalar(key.getClass())) {
            return StableHash.of(key);
        }
        long hash = 0;
        for (Object component : components(key)) {
            hash = isUnordered(key) ? hash + hash(component) : StableHash.mix(hash + hash(component));
        }
        return hash;
    }

    private static boolean isPlain(@Nullable Object key, boolean widens) {
        if (isUnordered(key) || isLooseArray(key) || (widens && isWhole(key))) {
            return false;
        }
        for (Object component : components(key)) {
            if (!isPlain(component, widens)) {
                return false;
            }
        }
        return true;
    }

    /** The canonical bytes of a key. Whole numbers are equal whatever their width. */
    public static byte[] bytes(Object key, TaskCodec codec) {
        return canonical(key, true, ((StateCodec) codec)::encodeKey);
    }

    private static byte[] canonical(@Nullable Object key, boolean widens, Function<@Nullable Object, byte[]> encoder) {
        if (key == null || isPlain(key, widens)) {
            return encoder.apply(key);
        }
        if (isWhole(key)) {
            return encoder.apply(((Number) key).longValue());
        }
        Stream<byte[]> components = components(key).stream().map(component -> canonical(component, widens, encoder));
        Form form = formOf(key);
        return encoder.apply(List.of(
                form,
                form == Form.OTHER ? key.getClass().getName() : "",
                (isUnordered(key) ? components.sorted(Arrays::compare) : components).toList()));
    }

    private static Form formOf(Object key) {
        if (key instanceof Collection) {
            return key instanceof List ? Form.LIST : Form.SET;
        }
        if (key instanceof Map) {
            return Form.MAP;
        }
        if (isLooseArray(key)) {
            return Form.ARRAY;
        }
        return key instanceof Map.Entry ? Form.ENTRY : Form.OTHER;
    }

    private static boolean isUnordered(@Nullable Object key) {
        return key instanceof Set || key instanceof Map;
    }

    private static boolean isLooseArray(@Nullable Object key) {
        return key instanceof Object[] || key instanceof double[] || key instanceof float[];
    }

    private static boolean isWhole(@Nullable Object key) {
        return key instanceof Long || key instanceof Integer || key instanceof Short || key instanceof Byte;
    }

    private static List<?> components(@Nullable Object key) {
        return key == null ? List.of() : COMPONENTS.get(key.getClass()).apply(key);
    }

    private static boolean isScalar(Class<?> type) {
        return SCALARS.contains(type)
                || Enum.class.isAssignableFrom(type)
                || type.getName().startsWith("java.time.");
    }

    private static Function<Object, List<?>> componentsOf(Class<?> type) {
        if (type.isRecord()) {
            return RecordKeys.componentsOf(type);
        }
        if (type.isArray()) {
            return key -> IntStream.range(0, Array.getLength(key))
                    .mapToObj(i -> Array.get(key, i))
                    .toList();
        }
        if (List.class.isAssignableFrom(type)) {
            return key -> (List<?>) key;
        }
        if (Set.class.isAssignableFrom(type)) {
            return key -> new ArrayList<>((Set<?>) key);
        }
        if (Map.class.isAssignableFrom(type)) {
            return key -> ((Map<?, ?>) key).entrySet().stream().map(Keys::sides).toList();
        }
        if (Map.Entry.class.isAssignableFrom(type)) {
            return key -> sides((Map.Entry<?, ?>) key);
        }
        if (type == Optional.class) {
            return key -> ((Optional<?>) key).stream().toList();
        }
        throw new IllegalArgumentException("a " + type.getName()
                + " cannot be a key or a part of one, as workers cannot tell which ones are equal;"
                + " use a string, number, enum or time, or a record or list of these types");
    }

    private static List<?> sides(Map.Entry<?, ?> entry) {
        return Arrays.asList(entry.getKey(), entry.getValue());
    }
}
