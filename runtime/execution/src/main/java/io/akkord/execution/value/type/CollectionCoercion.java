package io.akkord.execution.value.type;

import java.util.Collection;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts decoded collections to the classes with which they are declared. Lists, sets and maps are encoded as such
 * and decoded as one class each. Where a record component or a parameter is declared as a particular class of the JDK,
 * such as {@code ArrayList}, the decoded value is copied into that class.
 */
public final class CollectionCoercion {

    private CollectionCoercion() {}

    /** Whether decoded values may have to be copied to fit a declared type. */
    public static boolean isNeeded(Class<?> declared) {
        return copyInto(declared) != null;
    }

    /** The value itself if it is of the declared type or cannot be made so, else a copy that is. */
    public static @Nullable Object fit(Class<?> declared, @Nullable Object value) {
        if (value == null || declared.isInstance(value)) {
            return value;
        }
        UnaryOperator<Object> copy = copyInto(declared);
        return copy == null ? value : copy.apply(value);
    }

    /** As above; throws {@link UndecodableException}, with the place described, if it cannot hold the value. */
    public static @Nullable Object fit(
            Class<?> declared, @Nullable Object value, IntFunction<String> places, int place) {
        if (declared.isPrimitive()) {
            if (value != null
                    && java.lang.invoke.MethodType.methodType(declared).wrap().returnType() == value.getClass()) {
                return value;
            }
        } else {
            Object fitted = fit(declared, value);
            if (fitted == null || declared.isInstance(fitted)) {
                return fitted;
            }
        }
        throw new UndecodableException(places.apply(place) + " is declared as " + declared.getName()
                + " and cannot hold a "
                + (value == null ? "null" : value.getClass().getName())
                + "; declare it as List, Set or Map if it is a collection");
    }

    /** The table is slow to load, and many programs declare no collection. */
    private static @Nullable UnaryOperator<Object> copyInto(Class<?> declared) {
        boolean isCollection = Collection.class.isAssignableFrom(declared) || Map.class.isAssignableFrom(declared);
        return isCollection ? CollectionCopies.into(declared) : null;
    }
}
