package io.akkord.execution.value.state;

import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.type.Notices;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the static final field that holds an object, because code may recognize such an object by its identity. The field is looked
 * for in the object's class, its supertypes and the class around it, and in the class of the object that refers to it.
 */
public final class Constants {

    private static final int DEEPEST = 8;

    /** The fields that may hold an object of the class. */
    private static final ClassValue<List<Field>> NEAR = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Fields.hierarchy(type).stream()
                    .flatMap(Constants::withNeighbours)
                    .distinct()
                    .flatMap(holder -> DECLARED.get(holder).stream())
                    .filter(field -> field.getType().isAssignableFrom(type))
                    // Reading a field initializes its class, which is justified only if the field is meant for such
                    // objects.
                    .filter(field -> field.getDeclaringClass() == type || !RefusedClasses.isJdk(field.getType()))
                    .toList();
        }
    };

    private static final ClassValue<List<Field>> DECLARED = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            try {
                return Stream.of(type.getDeclaredFields())
                        .filter(field ->
                                Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
                        .filter(field ->
                                !field.getType().isPrimitive() && !field.isSynthetic() && field.trySetAccessible())
                        .sorted(Comparator.comparing(Field::getName))
                        .toList();
            } catch (NoClassDefFoundError ofAnOptionalDependency) {
                return List.of();
            }
        }
    };

    private Constants() {}

    private static Stream<Class<?>> withNeighbours(Class<?> type) {
        Stream<Class<?>> around;
        try {
            around = Stream.ofNullable(type.getDeclaringClass());
        } catch (LinkageError notOnThisNode) {
            around = Stream.empty();
        }
        return Stream.of(Stream.<Class<?>>of(type), around, Stream.of(type.getInterfaces()))
                .<Class<?>>flatMap(classes -> classes)
                .filter(each -> !RefusedClasses.isJdk(each));
    }

    /**
     * Returns the name of the constant that is this very object, or null. Readers share a constant, so it has to be immutable, or
     * else a sentinel. Any other constant is copied with a warning.
     *
     * @param owner the object in whose fields it was found
     * @param isImmutable knows the immutable values that are not ordinary objects
     */
    @SuppressWarnings("ReferenceEquality")
    public static @Nullable String nameOf(
            Object value, @Nullable Object owner, Predicate<@Nullable Object> isImmutable) {
        Field field = find(value.getClass(), owner, each -> Fields.get(each, null) == value);
        if (field == null) {
            return null;
        }
        if ((owner != null && isSentinel(field, value, owner)) || isFrozen(value, isImmutable, 0)) {
            return field.getName();
        }
        if (!StableNames.isOfLibrary(value.getClass())) {
            warnOfCopy(field);
        }
        return null;
    }

    /** Other code may have changed a constant that is not private, which the reader's own would then lack. */
    private static boolean isSentinel(Field field, Object value, Object owner) {
        Class<?> holder = field.getDeclaringClass();
        return Modifier.isPrivate(field.getModifiers()) && (holder.isInstance(value) || holder.isInstance(owner));
    }

    private static void warnOfCopy(Field field) {
        Notices.once(
                field.getDeclaringClass(),
                "constant " + field.getName(),
                () -> "The constant "
                        + field.getDeclaringClass().getName() + "." + field.getName()
                        + " is mutable, so it arrives as a copy, which == does not recognize. Make its fields final and"
                        + " immutable, or pass a new object to confirm that its readers do not depend on its identity.");
    }

    /** Returns the constant of a name and a class, or null if this version of the code has none. */
    public static @Nullable Object named(String name, Class<?> type, @Nullable Object owner) {
        Field field = find(type, owner, each -> each.getName().equals(name) && type.isInstance(Fields.get(each, null)));
        return field == null ? null : Fields.get(field, null);
    }

    private static @Nullable Field find(Class<?> type, @Nullable Object owner, Predicate<Field> isWanted) {
        for (Field field : NEAR.get(type)) {
            if (isWanted.test(field)) {
                return field;
            }
        }
        for (Field field : owner == null ? List.<Field>of() : DECLARED.get(owner.getClass())) {
            if (field.getType().isAssignableFrom(type) && isWanted.test(field)) {
                return field;
            }
        }
        return null;
    }

    private static boolean isFrozen(@Nullable Object value, Predicate<@Nullable Object> isImmutable, int depth) {
        if (value == null || isImmutable.test(value)) {
            return true;
        }
        return depth < DEEPEST
                && !RefusedClasses.isJdk(value.getClass())
                && !value.getClass().isArray()
                && Fields.of(value.getClass()).stream()
                        .filter(field -> !Fields.isCache(field))
                        .allMatch(field -> Modifier.isFinal(field.getModifiers())
                                && isFrozen(Fields.get(field, value), isImmutable, depth + 1));
    }
}
