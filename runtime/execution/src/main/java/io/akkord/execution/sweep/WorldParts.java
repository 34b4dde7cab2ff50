package io.akkord.execution.sweep;

import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.Immutability;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the mutable parts of a fake world. They are registered like the world itself, because a task that captured one as a value
 * would change a copy, and the check would see nothing.
 */
public final class WorldParts {
    private static final int DEEPEST = 4;
    private static final int MOST_ELEMENTS = 32;

    private final Map<String, Object> byPath = new LinkedHashMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private WorldParts() {}

    /** Returns the world and its parts by their paths, such as {@code world.bank}. */
    public static Map<String, Object> of(Object world) {
        WorldParts parts = new WorldParts();
        parts.add("world", world, 0);
        return parts.byPath;
    }

    private void add(String path, @Nullable Object part, int depth) {
        if (part == null || depth > DEEPEST || (depth > 0 && !isMutable(part)) || !seen.add(part)) {
            return;
        }
        byPath.put(path, part);
        Collection<?> elements =
                part instanceof Map<?, ?> map ? map.values() : part instanceof Collection<?> all ? all : List.of();
        int index = 0;
        // A longer collection holds test data rather than fakes.
        for (Object element : elements.size() <= MOST_ELEMENTS ? elements : List.of()) {
            add(path + "[" + index++ + "]", element, depth + 1);
        }
        for (Class<?> type = part.getClass(); isUsers(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible()) {
                    add(path + "." + field.getName(), valueOf(field, part), depth + 1);
                }
            }
        }
    }

    private static @Nullable Object valueOf(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field " + field + " cannot be read", e);
        }
    }

    private static boolean isMutable(Object part) {
        Class<?> type = part.getClass();
        boolean mayHoldState = part instanceof Collection
                || part instanceof Map
                || part instanceof StringBuilder
                || type.isArray()
                || isUsers(type);
        return mayHoldState
                && !(part instanceof Number)
                && !type.getName().startsWith("java.util.Collections$Empty")
                && !Immutability.of(part);
    }

    private static boolean isUsers(Class<?> type) {
        return type.getClassLoader() != null
                && !type.isHidden()
                && !type.getName().startsWith("io.akkord.api.")
                && !StableNames.isOfLibrary(type);
    }
}
