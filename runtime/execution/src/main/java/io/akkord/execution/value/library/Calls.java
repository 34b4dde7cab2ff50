package io.akkord.execution.value.library;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls the public methods of a library by their names. Of several overloads, any one that takes the arguments is chosen. */
final class Calls {

    private record Name(String type, String member) {}

    private final ClassLoader loader;
    private final Map<Name, List<Executable>> found = new ConcurrentHashMap<>();

    Calls(ClassLoader loader) {
        this.loader = loader;
    }

    /** Calls a method of a public type on an object of that type, or a static one if the object is null. */
    @SuppressWarnings("NullAway") // Only some methods return null, which their callers then pass on as an element.
    Object on(@Nullable Object target, String type, String method, @Nullable Object... arguments) {
        Executable chosen = found.computeIfAbsent(new Name(type, method), this::overloads).stream()
                .filter(each -> (target == null) == (each instanceof Constructor<?> || isStatic(each)))
                .filter(each -> takes(each, arguments))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(type + " has no suitable method " + method));
        try {
            return chosen instanceof Method each
                    ? each.invoke(target, arguments)
                    : ((Constructor<?>) chosen).newInstance(arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof VirtualMachineError error) {
                throw error;
            }
            throw new IllegalArgumentException(String.valueOf(e.getCause()), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e.toString(), e);
        }
    }

    Object of(String type, String staticMethod, @Nullable Object... arguments) {
        return on(null, type, staticMethod, arguments);
    }

    Object create(String type, @Nullable Object... arguments) {
        return on(null, type, "new", arguments);
    }

    Object constant(String type, String field) {
        try {
            return type(type).getField(field).get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e.toString(), e);
        }
    }

    /** @throws TypeNotPresentException if the loader lacks the class */
    Class<?> type(String name) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw new TypeNotPresentException(name, e);
        }
    }

    private List<Executable> overloads(Name name) {
        Class<?> type = type(name.type());
        return name.member().equals("new")
                ? List.of(type.getConstructors())
                : Stream.<Executable>of(type.getMethods())
                        .filter(method -> method.getName().equals(name.member()))
                        // A static method of a superclass may be hidden by one that returns another class.
                        .filter(method -> !isStatic(method) || method.getDeclaringClass() == type)
                        .filter(Executable::trySetAccessible)
                        .toList();
    }

    private static boolean isStatic(Executable method) {
        return Modifier.isStatic(method.getModifiers());
    }

    private static boolean takes(Executable method, @Nullable Object[] arguments) {
        Class<?>[] types = method.getParameterTypes();
        for (int i = 0; i < types.length && types.length == arguments.length; i++) {
            Class<?> type = types[i].isPrimitive()
                    ? MethodType.methodType(types[i]).wrap().returnType()
                    : types[i];
            if (arguments[i] == null ? types[i].isPrimitive() : !type.isInstance(arguments[i])) {
                return false;
            }
        }
        return types.length == arguments.length;
    }

    /** Returns a list that may hold null. */
    static List<@Nullable Object> list(@Nullable Object... values) {
        return Arrays.asList(values);
    }
}
