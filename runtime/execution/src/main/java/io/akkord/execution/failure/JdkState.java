package io.akkord.execution.failure;

import io.akkord.execution.value.bean.BeanTypes;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.type.Instances;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the classes of the JDK hold in an exception. Their fields are closed, so it is read through their public accessors, and restored
 * by the constructor after which all these accessors give the same again.
 */
final class JdkState {
    /** The key of the message, which is there only if it is not the one that {@link Throwable#getMessage} gives. */
    static final String MESSAGE = "getMessage()";

    private static final int MOST_TRIES = 5_000;

    private final Class<?> type;

    /** The nearest superclass that belongs to the JDK. */
    private final Class<?> base;

    private final boolean hasHiddenFields;

    JdkState(Class<?> type) {
        this.type = type;
        this.base = lineage(type).filter(RefusedClasses::isJdk).findFirst().orElse(Throwable.class);
        this.hasHiddenFields = lineage(base)
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .anyMatch(field -> BeanTypes.isState(field) && !isOpen(field));
    }

    /** A class and its superclasses below {@link Throwable}. */
    static Stream<Class<?>> lineage(Class<?> type) {
        return Stream.iterate(type, each -> each != null && each != Throwable.class, Class::getSuperclass);
    }

    /** Whether a field of the JDK can be read and set like a user's. */
    static boolean isOpen(Field field) {
        return Modifier.isPublic(field.getModifiers()) && !Modifier.isFinal(field.getModifiers());
    }

    /** What the accessors give, by their names followed by parentheses. */
    Map<String, @Nullable Object> read(Throwable thrown) throws Throwable {
        Map<String, @Nullable Object> values = new TreeMap<>();
        for (Method accessor : accessors()) {
            values.put(accessor.getName() + "()", invoke(accessor, thrown));
        }
        return values;
    }

    private List<Method> accessors() {
        return !hasHiddenFields
                ? List.of()
                : Arrays.stream(base.getMethods())
                        .filter(method -> method.getParameterCount() == 0
                                && !Modifier.isStatic(method.getModifiers())
                                && method.getReturnType() != void.class
                                && Stream.of(Throwable.class, Iterable.class)
                                        .flatMap(general -> Arrays.stream(general.getMethods()))
                                        .noneMatch(general -> general.getName().equals(method.getName())))
                        .toList();
    }

    /** The message as the JDK holds it, whatever a subclass makes of it. */
    @Nullable
    String message(Throwable thrown) throws Throwable {
        return (String) invoke(base.getMethod("getMessage"), thrown);
    }

    /** Calls the JDK's own version of a method. */
    private @Nullable Object invoke(Method method, Throwable thrown) throws Throwable {
        if (type.getMethod(method.getName()).equals(method)) {
            return method.invoke(thrown);
        }
        Class<?> subclass = lineage(type)
                .filter(each -> each.getSuperclass() == base)
                .findFirst()
                .orElseThrow();
        return MethodHandles.privateLookupIn(subclass, MethodHandles.lookup())
                .findSpecial(base, method.getName(), MethodType.methodType(method.getReturnType()), subclass)
                .invoke(thrown);
    }

    /** An exception with this state, for which no constructor of a user's class has run; null if none can be made. */
    @Nullable
    @SuppressWarnings("ReferenceEquality")
    Throwable make(Map<String, @Nullable Object> state, @Nullable String message, @Nullable Throwable cause)
            throws Throwable {
        if (!hasHiddenFields) {
            Throwable made = (Throwable) Instances.allocating(type, Throwable.class.getConstructor(String.class))
                    .newInstance(message);
            return cause == null ? made : made.initCause(cause);
        }
        Set<@Nullable Object> known = new LinkedHashSet<>(state.values());
        known.addAll(Arrays.asList(message, cause, null));
        for (Constructor<?> constructor : base.getConstructors()) {
            Constructor<?> allocating = Instances.allocating(type, constructor);
            for (List<@Nullable Object> arguments : argumentLists(constructor.getParameterTypes(), known)) {
                Throwable made = tryToMake(allocating, arguments, cause);
                if (made != null
                        && made.getCause() == cause
                        && Objects.equals(message(made), message)
                        && has(made, state)) {
                    return made;
                }
            }
        }
        return null;
    }

    private static List<List<@Nullable Object>> argumentLists(Class<?>[] parameters, Set<@Nullable Object> known) {
        List<List<@Nullable Object>> lists = List.of(List.of());
        for (Class<?> parameter : parameters) {
            Class<?> boxed = MethodType.methodType(parameter).wrap().returnType();
            List<List<@Nullable Object>> longer = new ArrayList<>();
            for (List<@Nullable Object> list : lists) {
                for (Object value : known) {
                    if (longer.size() < MOST_TRIES
                            && (value == null ? !parameter.isPrimitive() : boxed.isInstance(value))) {
                        List<@Nullable Object> next = new ArrayList<>(list);
                        next.add(value);
                        longer.add(next);
                    }
                }
            }
            lists = longer;
        }
        return lists;
    }

    private static @Nullable Throwable tryToMake(
            Constructor<?> constructor, List<@Nullable Object> arguments, @Nullable Throwable cause) {
        try {
            Throwable made = (Throwable) constructor.newInstance(arguments.toArray());
            return cause == null || made.getCause() != null ? made : made.initCause(cause);
        } catch (ReflectiveOperationException | RuntimeException refused) {
            return null;
        }
    }

    /** Accessors that only one of the two JDKs has are not compared. */
    private boolean has(Throwable made, Map<String, @Nullable Object> state) throws Throwable {
        return read(made).entrySet().stream()
                .allMatch(each -> !state.containsKey(each.getKey())
                        || Objects.deepEquals(each.getValue(), state.get(each.getKey())));
    }
}
