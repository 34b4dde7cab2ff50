package io.akkord.execution.value.layout;

import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.type.CollectionCoercion;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A component of a record, or a field of another class.
 *
 * @param name the name of the field; if the class has two of that name, with the name of the declaring class in front
 */
record Member(String name, Field field) {
    private static final Map<Class<?>, Object> EMPTY = Map.of(
            Optional.class, Optional.empty(),
            OptionalInt.class, OptionalInt.empty(),
            OptionalLong.class, OptionalLong.empty(),
            OptionalDouble.class, OptionalDouble.empty());

    Class<?> type() {
        return field.getType();
    }

    /** What the member is in a value that was written without it. */
    @Nullable
    Object absent() {
        return type().isPrimitive() ? Array.get(Array.newInstance(type(), 1), 0) : EMPTY.get(type());
    }

    /** Whether a value is what some member is when it is absent. */
    static boolean isAbsent(@Nullable Object value) {
        if (value == null || EMPTY.containsValue(value)) {
            return true;
        }
        Class<?> primitive = MethodType.methodType(value.getClass()).unwrap().returnType();
        return primitive.isPrimitive() && value.equals(Array.get(Array.newInstance(primitive, 1), 0));
    }

    /** A number in the wider type that the member has now, if nothing is lost by that; any other value as it is. */
    @Nullable
    Object widen(@Nullable Object value) {
        boolean isSmall = value instanceof Short || value instanceof Byte;
        if (boxed() == Long.class && (isSmall || value instanceof Integer)) {
            return ((Number) Objects.requireNonNull(value)).longValue();
        }
        if (boxed() == Integer.class && isSmall) {
            return ((Number) Objects.requireNonNull(value)).intValue();
        }
        return value;
    }

    private Class<?> boxed() {
        return MethodType.methodType(type()).wrap().returnType();
    }

    /** Whether this member may be the one that held the value under another name. */
    boolean couldHold(Object value) {
        if (value instanceof Classless object) {
            return object.type().equals(StableNames.of(type()))
                    || type() == Object.class
                    || !(Modifier.isFinal(type().getModifiers()) || RefusedClasses.isJdk(type()));
        }
        return value instanceof Number
                ? Number.class.isAssignableFrom(boxed()) || boxed().isInstance(value)
                : boxed().isInstance(CollectionCoercion.fit(type(), value));
    }

    /** Whether a value has the declared type, and its elements too, which the JVM does not check. */
    boolean fits(@Nullable Object value) {
        return type().isPrimitive() ? boxed().isInstance(value) : fits(field.getGenericType(), value);
    }

    private static boolean fits(Type declared, @Nullable Object value) {
        if (value == null) {
            return true;
        }
        if (declared instanceof WildcardType wildcard) {
            return fits(wildcard.getUpperBounds()[0], value);
        }
        if (declared instanceof ParameterizedType generic) {
            return fits(generic.getRawType(), value) && fitArguments(generic.getActualTypeArguments(), value);
        }
        return !(declared instanceof Class<?> type) || type.isInstance(CollectionCoercion.fit(type, value));
    }

    private static boolean fitArguments(Type[] arguments, Object value) {
        if (value instanceof Map<?, ?> map && arguments.length == 2) {
            return allFit(arguments[0], map.keySet()) && allFit(arguments[1], map.values());
        }
        if (value instanceof Optional<?> optional) {
            return fits(arguments[0], optional.orElse(null));
        }
        return !(value instanceof Collection<?> elements && arguments.length == 1) || allFit(arguments[0], elements);
    }

    private static boolean allFit(Type declared, Collection<?> values) {
        return values.stream().allMatch(each -> fits(declared, each));
    }
}
