package io.akkord.stream;

import io.akkord.api.Operation1;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names of the classes that a user's function is declared to take and to return, as far as they can be found. */
record Signature(String parameter, String result) {

    private static final Signature UNKNOWN = new Signature(Object.class.getName(), Object.class.getName());
    private static final Pattern DESCRIPTOR = Pattern.compile("\\((.*)\\)(.*)");

    static Signature of(Operation1<?, ?> function) {
        try {
            if (!function.getClass().isSynthetic()) {
                List<Method> methods = Stream.of(function.getClass().getMethods())
                        .filter(method -> method.getName().equals("apply")
                                && method.getParameterCount() == 1
                                && !method.isBridge())
                        .toList();
                return methods.size() == 1
                        ? new Signature(
                                methods.getFirst().getParameterTypes()[0].getName(),
                                methods.getFirst().getReturnType().getName())
                        : UNKNOWN;
            }
            Method describe = function.getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            Matcher types =
                    DESCRIPTOR.matcher(((SerializedLambda) describe.invoke(function)).getInstantiatedMethodType());
            return types.matches() ? new Signature(nameOf(types.group(1)), nameOf(types.group(2))) : UNKNOWN;
        } catch (ReflectiveOperationException | java.lang.reflect.InaccessibleObjectException e) {
            // Such a function cannot travel, and is refused with a better message when the stream is started.
            return UNKNOWN;
        }
    }

    private static String nameOf(String descriptor) {
        return descriptor.startsWith("L")
                ? descriptor.substring(1, descriptor.length() - 1).replace('/', '.')
                : Object.class.getName();
    }
}
