package io.akkord.execution.operation;

import io.akkord.execution.value.Immutability;
import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plain values in a mutable object at one time. Each task pays for reading them, so a large array or list gives a sample,
 * and a large map or set only its size.
 */
record Contents(int size, boolean isOrdered, List<@Nullable Object> values) {

    private static final int MAX_VALUES = 1024;

    private static final Set<Class<?>> ATOMICS =
            Set.of(AtomicBoolean.class, AtomicInteger.class, AtomicLong.class, AtomicReference.class);

    /** Stands for a value that is not plain, until the whole is given up. */
    private static final Object FOREIGN = new Object();

    static boolean isContainer(Class<?> type) {
        return type.isArray()
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || ATOMICS.contains(type);
    }

    /** Whether a class of the program only holds settings, unlike a pool or a client. */
    static boolean isBean(Class<?> type) {
        try {
            return type.getClassLoader() != null
                    && fieldsOf(type).anyMatch(field -> !Modifier.isFinal(field.getModifiers()))
                    && fieldsOf(type)
                            .map(Field::getType)
                            .allMatch(held -> held.isPrimitive()
                                    || held == Path.class
                                    || held == File.class
                                    || Immutability.isScalar(held)
                                    || isContainer(held));
        } catch (NoClassDefFoundError optionalDependency) {
            return false;
        }
    }

    private static Stream<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null && each != Enum.class, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /** Returns nothing if the object holds other things than plain values and containers, or is being changed. */
    static Optional<Contents> of(Object object) {
        try {
            return read(object).filter(contents -> !contents.values.contains(FOREIGN));
        } catch (ConcurrentModificationException | IndexOutOfBoundsException | IllegalAccessException _) {
            return Optional.empty();
        }
    }

    private static Optional<Contents> read(Object object) throws IllegalAccessException {
        List<@Nullable Object> values = new ArrayList<>();
        Class<?> type = object.getClass();
        if (type.isArray()) {
            addArray(object, MAX_VALUES, values);
            return Optional.of(new Contents(Array.getLength(object), true, values));
        }
        if (type.getClassLoader() != null) {
            if (!isBean(type)) {
                return Optional.empty();
            }
            if (object instanceof Enum) {
                values.add(object);
            }
            for (Field field : fieldsOf(type).toList()) {
                if (!Modifier.isFinal(field.getModifiers()) && field.trySetAccessible()) {
                    values.add(plain(field.get(object)));
                }
            }
            return Optional.of(new Contents(values.size(), true, values));
        }
        switch (object) {
            case List<?> list
            when list instanceof RandomAccess -> {
                sample(list.size(), MAX_VALUES, list::get).forEach(value -> values.add(plain(value)));
                return Optional.of(new Contents(list.size(), true, values));
            }
            case Collection<?> all -> {
                (all.size() > MAX_VALUES ? List.of() : all).forEach(value -> values.add(plain(value)));
                return Optional.of(new Contents(all.size(), !(all instanceof Set), values));
            }
            case Map<?, ?> map -> {
                (map.size() > MAX_VALUES ? Map.of() : map).forEach((key, value) -> {
                    List<@Nullable Object> entry = Arrays.asList(plain(key), plain(value));
                    values.add(entry.contains(FOREIGN) ? FOREIGN : entry);
                });
                return Optional.of(new Contents(map.size(), false, values));
            }
            case AtomicReference<?> reference -> values.add(plain(reference.get()));
            default -> values.add(ATOMICS.contains(type) ? object.toString() : FOREIGN);
        }
        Object only = values.getFirst();
        return Optional.of(
                new Contents(only == null || only.equals("0") || only.equals("false") ? 0 : 1, true, values));
    }

    private static void addArray(Object array, int limit, List<@Nullable Object> values) {
        int length = Array.getLength(array);
        sample(length, limit, index -> Array.get(array, index)).forEach(value -> {
            if (value != null && array.getClass().componentType().isArray()) {
                addArray(value, Math.max(1, limit / length), values);
            } else {
                values.add(plain(value));
            }
        });
    }

    private static Stream<@Nullable Object> sample(int size, int limit, IntFunction<@Nullable Object> element) {
        int count = Math.min(size, limit);
        return IntStream.range(0, count).mapToObj(i -> element.apply((int) ((long) i * size / count)));
    }

    /** The operation may change a container that lies in another, so only its presence counts. */
    private static @Nullable Object plain(@Nullable Object value) {
        if (value instanceof Path || value instanceof File) {
            return value.toString();
        }
        return value == null || Immutability.of(value) ? value : isContainer(value.getClass()) ? "" : FOREIGN;
    }
}
