package io.akkord.execution.value;

import io.akkord.api.Blob;
import io.akkord.execution.value.shared.FixedList;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Clock;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Whether nobody can change a value, nor anything that it consists of, so that everybody may have the same object. That is
 * decided once for each class; only where the class leaves it open are components and elements looked at.
 */
public final class Immutability {

    /** What is left to be looked at in values of one class. */
    private interface Look {
        boolean isImmutable(Object value, int depth);
    }

    private static final Look ALWAYS = (value, depth) -> true;
    private static final Look NEVER = (value, depth) -> false;

    private static final Set<Class<?>> SCALARS = Set.of(
            Boolean.class,
            Byte.class,
            Short.class,
            Character.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            String.class,
            BigInteger.class,
            BigDecimal.class,
            Blob.class,
            URI.class,
            UUID.class,
            Locale.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class);

    private static final ClassValue<Look> LOOKS = new ClassValue<>() {
        @Override
        protected Look computeValue(Class<?> type) {
            return choose(type);
        }
    };

    private Immutability() {}

    /** Whether nobody can change the value; takes time for each element of an unmodifiable collection. */
    public static boolean of(@Nullable Object value) {
        return of(value, 0);
    }

    /** Whether nobody can change any of them. */
    static boolean ofAll(Collection<?> values) {
        return areElements(values, 0);
    }

    private static boolean of(@Nullable Object value, int depth) {
        return value == null
                || (depth < ValueWriter.MAX_DEPTH && LOOKS.get(value.getClass()).isImmutable(value, depth + 1));
    }

    private static Look choose(Class<?> type) {
        if (isScalar(type)) {
            return ALWAYS;
        }
        if (type.isRecord()) {
            return Arrays.stream(type.getRecordComponents())
                            .map(RecordComponent::getType)
                            .allMatch(Immutability::holdsScalars)
                    ? ALWAYS
                    : (value, depth) -> RecordForm.of(type).allComponents(value, part -> of(part, depth));
        }
        if (type == Optional.class) {
            return (value, depth) -> of(((Optional<?>) value).orElse(null), depth);
        }
        if (type == FixedList.class || type.getName().startsWith("java.util.ImmutableCollections$")) {
            return Map.class.isAssignableFrom(type) ? Immutability::areEntries : Immutability::areElements;
        }
        return NEVER;
    }

    public static boolean isScalar(Class<?> type) {
        return SCALARS.contains(type)
                || Enum.class.isAssignableFrom(type)
                || (type.getName().startsWith("java.time.") && !Clock.class.isAssignableFrom(type));
    }

    /** Of a class that others may extend, it is not known what an object is. */
    private static boolean holdsScalars(Class<?> declared) {
        return declared.isPrimitive() || (isScalar(declared) && Modifier.isFinal(declared.getModifiers()));
    }

    private static boolean areElements(Object collection, int depth) {
        for (Object element : (Collection<?>) collection) {
            if (!of(element, depth)) {
                return false;
            }
        }
        return true;
    }

    private static boolean areEntries(Object map, int depth) {
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
            if (!of(entry.getKey(), depth) || !of(entry.getValue(), depth)) {
                return false;
            }
        }
        return true;
    }
}
