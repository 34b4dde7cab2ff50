package io.akkord.execution.sweep;

import io.akkord.api.Session;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.Immutability;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Finds the mutable parts of a fake world. They are registered like the world itself, because a task that captured one as a value
 * would change a copy, and the check would see nothing.
 */
public final class WorldParts {
    private static final int DEEPEST = 4;
    private static final int MOST_ELEMENTS = 32;

    private record Part(Object object, @Nullable Part owner, String step, int depth) {
        String path() {
            Deque<String> steps = new ArrayDeque<>();
            for (Part each = this; each != null; each = each.owner) {
                steps.addFirst(each.step);
            }
            return String.join("", steps);
        }
    }

    private final List<Part> found = new ArrayList<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private WorldParts(Object root, int deepest, int mostElements) {
        seen.add(root);
        found.add(new Part(root, null, "world", 0));
        for (int next = 0; next < found.size() && found.get(next).depth() < deepest; next++) {
            addContents(found.get(next), mostElements);
        }
    }

    /** Returns the world and the parts to register by their paths, such as {@code world.bank}. Long collections count as test data. */
    public static Map<String, Object> of(Object world) {
        Map<String, Object> byPath = new LinkedHashMap<>();
        new WorldParts(world, DEEPEST, MOST_ELEMENTS).found.forEach(part -> byPath.put(part.path(), part.object()));
        return byPath;
    }

    /** Returns the mutable objects that a value is or contains, as a set that compares by identity. */
    static Set<Object> mutableContentsOf(Object value) {
        return mayHoldState(value) ? whole(value).seen : Set.of();
    }

    /** Returns the path of the first of these objects that the world holds. */
    static Optional<String> pathOfAny(Object world, Set<Object> objects) {
        if (objects.isEmpty()) {
            return Optional.empty();
        }
        return whole(world).found.stream()
                .filter(part -> objects.contains(part.object()))
                .findFirst()
                .map(Part::path);
    }

    private static WorldParts whole(Object root) {
        return new WorldParts(root, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private void addContents(Part owner, int mostElements) {
        addElements(elementsOf(owner.object()), owner, "", mostElements);
        if (owner.object() instanceof Map<?, ?> map) {
            addElements(map.keySet(), owner, ".keys", mostElements);
        }
        for (Class<?> type = owner.object().getClass(); isUsers(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible()) {
                    add(valueOf(field, owner.object()), owner, "." + field.getName());
                }
            }
        }
    }

    private void addElements(Collection<?> elements, Part owner, String prefix, int mostElements) {
        int index = 0;
        for (Object element : elements.size() <= mostElements ? elements : List.of()) {
            add(element, owner, prefix + "[" + index++ + "]");
        }
    }

    private void add(@Nullable Object object, Part owner, String step) {
        if (object != null && mayHoldState(object) && seen.add(object)) {
            found.add(new Part(object, owner, step, owner.depth() + 1));
        }
    }

    private static Collection<?> elementsOf(Object holder) {
        if (holder instanceof Map<?, ?> map) {
            return map.values();
        }
        if (holder instanceof Object[] array) {
            return Arrays.asList(array);
        }
        if (holder instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        if (holder instanceof AtomicReference<?> reference) {
            return Collections.singleton(reference.get());
        }
        return holder instanceof Collection<?> all ? all : List.of();
    }

    private static @Nullable Object valueOf(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field " + field + " cannot be read", e);
        }
    }

    private static boolean mayHoldState(Object part) {
        Class<?> type = part.getClass();
        boolean isHolder = part instanceof Collection
                || part instanceof Map
                || part instanceof Optional
                || part instanceof AtomicReference
                || part instanceof BitSet
                || part instanceof StringBuilder
                || type.isArray()
                || isUsers(type);
        return isHolder
                && !(part instanceof Number)
                && !type.getName().startsWith("java.util.Collections$Empty")
                && !Immutability.of(part);
    }

    private static boolean isUsers(Class<?> type) {
        return type.getClassLoader() != null
                && !type.isHidden()
                && !type.getName().startsWith("io.akkord.api.")
                && !type.getName().startsWith("io.akkord.execution.")
                && !Session.class.isAssignableFrom(type)
                && !StableNames.isOfLibrary(type);
    }
}
