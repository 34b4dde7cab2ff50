package io.akkord.stream.internal.operator;

import io.akkord.api.Operation2;
import io.akkord.api.internal.TaskCodec;
import io.akkord.bag.value.Pair;
import io.akkord.stream.value.StreamException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps users' functions from changing what others can see. */
public final class Values {

    private static final ClassValue<List<Field>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    private Values() {}

    /** Returns the value itself if it is immutable, and otherwise a deep copy. */
    public static Object copy(Object value) {
        return value instanceof String || value instanceof Long
                ? value
                : Objects.requireNonNull(TaskCodec.current().copy(value));
    }

    /**
     * Takes over the state that a function has returned. It is copied unless all that is mutable in it comes from the state that the
     * function was given, so a collection that grows in place is not copied for each record.
     */
    static Object adopt(Object returned, @Nullable Object given) throws IllegalAccessException {
        return isOwned(returned, given) ? returned : copy(returned);
    }

    @SuppressWarnings("ReferenceEquality") // ownership is a matter of identity
    private static boolean isOwned(@Nullable Object returned, @Nullable Object given) throws IllegalAccessException {
        if (returned == null || returned == given) {
            return true;
        }
        if (!(returned instanceof Record) || given == null || given.getClass() != returned.getClass()) {
            return copy(returned) == returned;
        }
        for (Field component : COMPONENTS.get(returned.getClass())) {
            if (!component.getType().isPrimitive() && !isOwned(component.get(returned), component.get(given))) {
                return false;
            }
        }
        return true;
    }

    static Object reduce(Operation2<Object, Object, Object> function, Object first, Object second) throws Exception {
        return Objects.requireNonNull(function.apply(first, second), "reduce has returned null");
    }

    /** Throws if a function has failed because stored state has another type. Skipping such records as poison would lose them all. */
    static void requireSameType(@Nullable Object stored, Exception failure) {
        if (stored == null || !(failure instanceof ClassCastException)) {
            return;
        }
        String type = stored.getClass().getName();
        if (List.of(String.valueOf(failure.getMessage()).split(" ")).contains(type)) {
            throw new StreamException(
                    "the stored state is a " + type + ", but the function expects another type: "
                            + failure.getMessage(),
                    failure);
        }
        erasedParts(stored).forEach(part -> requireSameType(part, failure));
    }

    private static Stream<?> erasedParts(Object value) {
        if (value instanceof Map<?, ?> map) {
            return Stream.of(map.keySet(), map.values());
        }
        if (value instanceof Pair<?, ?> pair) {
            return Stream.of(pair.first(), pair.second());
        }
        if (value instanceof Optional<?> optional) {
            return optional.stream();
        }
        return value instanceof Collection<?> elements ? elements.stream() : Stream.empty();
    }
}
