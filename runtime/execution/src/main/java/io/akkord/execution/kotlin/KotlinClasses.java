package io.akkord.execution.kotlin;

import io.akkord.api.internal.reference.KotlinAdapters;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Knows Kotlin's classes and methods by their shapes. Initialises none of them. */
public final class KotlinClasses {

    private static final ClassValue<Optional<Field>> INSTANCES = new ClassValue<>() {
        @Override
        protected Optional<Field> computeValue(Class<?> type) {
            if (!isKotlin(type) || type.isEnum() || hasState(type)) {
                return Optional.empty();
            }

            return constant(type, "INSTANCE", type)
                    .or(() -> Optional.ofNullable(type.getDeclaringClass())
                            .flatMap(outer -> constant(outer, type.getSimpleName(), type)));
        }
    };

    private static final ClassValue<Boolean> VALUES = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isKotlin(type)
                    && (instance(type).isPresent()
                            || Stream.of(type.getDeclaredMethods())
                                    .map(Method::getName)
                                    .anyMatch(name -> name.matches("copy(-.+)?\\$default|box-impl")));
        }
    };

    private KotlinClasses() {}

    /** The field with the only object of a class: an {@code object}, a companion, {@code Unit}, an unbound reference. */
    public static Optional<Field> instance(Class<?> type) {
        return INSTANCES.get(type);
    }

    /** Whether it is to Kotlin what records and enums are to Java: a data class, a value class or an {@code object}. */
    public static boolean isValue(Class<?> type) {
        return VALUES.get(type);
    }

    /** Whether the compiler has numbered a method, so that its name may be another one's after an edit. */
    public static boolean isLambda(String method) {
        return method.contains("$lambda$") || method.contains("$lambda-") || method.contains("__proxy");
    }

    /** Whether a method is part of another one's source: a lambda, a local function, or what adapts a reference. */
    public static boolean isLocal(Class<?> owner, String method, int modifiers) {
        return Modifier.isPrivate(modifiers) && Modifier.isStatic(modifiers) && method.contains("$") && isKotlin(owner);
    }

    /** Whether the compiler has made the class for a function reference that has a function type. */
    public static boolean isFunctionReference(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        return parent != null && parent.getName().matches("kotlin\\.jvm\\.internal\\..*FunctionReference.*");
    }

    /** Returns the function that a method calls to bypass its privacy or to supply default arguments, or else the method. */
    public static String functionBehind(String method) {
        return method.indexOf('$') < 0 ? method : KotlinAdapters.withoutDefaults(method.replaceFirst("^access\\$", ""));
    }

    /** What to write in place of a class that cannot travel, if it is of a kind that Kotlin has. */
    public static Optional<String> advice(Class<?> type) {
        List<String> kinds = Stream.of(type.getInterfaces()).map(Class::getName).toList();
        if (kinds.stream().anyMatch(kind -> kind.startsWith("kotlin.jvm.functions."))) {
            return Optional.of("it has one of Kotlin's function types, which do not record the name of their code;"
                    + " write the lambda where it is passed, or declare it as an Operation1 or a similar"
                    + " interface. Make a lazy property a getter");
        }
        return kinds.contains("kotlin.sequences.Sequence")
                ? Optional.of("it is a sequence; pass its toList()")
                : Optional.empty();
    }

    /** What to make of an ordinary class so that it travels with an operation, in its own language. */
    public static String valueKindFor(Class<?> type) {
        return isKotlin(type) ? "a data class" : "a record";
    }

    /** The properties of a true {@code object} are static fields. */
    private static boolean hasState(Class<?> type) {
        return Stream.of(type.getDeclaredFields()).anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
    }

    static boolean isKotlin(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
    }

    private static Optional<Field> constant(Class<?> owner, String name, Class<?> type) {
        return Stream.of(owner.getDeclaredFields())
                .filter(field -> field.getName().equals(name) && field.getType() == type)
                .filter(field -> Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
                .filter(Field::trySetAccessible)
                .findFirst();
    }
}
