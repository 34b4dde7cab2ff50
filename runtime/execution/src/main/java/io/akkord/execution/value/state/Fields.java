package io.akkord.execution.value.state;

import io.akkord.execution.value.bean.RefusedClasses;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members of a class and its superclasses, as far as they can be reached and do not belong to the JDK. */
public final class Fields {

    private static final Pattern CACHE =
            Pattern.compile("(?i)hash(code)?|tostring|.*(cache|memoi[sz]ed).*|bitmap\\$.*");

    private static final ClassValue<List<Field>> OF_OBJECTS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return hierarchy(type).stream()
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
                    .toList();
        }
    };

    private Fields() {}

    /** Returns the fields that each object has, including transient ones. */
    public static List<Field> of(Class<?> type) {
        return OF_OBJECTS.get(type);
    }

    /** Returns whether the name of a field says that it is computed from the others. */
    public static boolean isCache(Field field) {
        return CACHE.matcher(field.getName()).matches();
    }

    public static @Nullable Object get(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new AssertionError(field + " was made accessible", e);
        }
    }

    static void set(Field field, Object owner, @Nullable Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new AssertionError(field + " was made accessible", e);
        }
    }

    static Optional<Method> method(Class<?> type, String name, int parameters) {
        try {
            return hierarchy(type).stream()
                    .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                    .filter(method -> method.getName().equals(name) && method.getParameterCount() == parameters)
                    .filter(method -> !Modifier.isStatic(method.getModifiers()))
                    .findFirst();
        } catch (NoClassDefFoundError ofAnOptionalDependency) {
            return Optional.empty();
        }
    }

    static List<Class<?>> hierarchy(Class<?> type) {
        List<Class<?>> classes = new ArrayList<>();
        for (Class<?> each = type; each != null && !RefusedClasses.isJdk(each); each = each.getSuperclass()) {
            classes.add(each);
        }
        return classes;
    }
}
