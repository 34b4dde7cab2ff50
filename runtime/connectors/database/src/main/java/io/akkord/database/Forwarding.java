package io.akkord.database;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Intercepts the calls of a JDBC object, whose interfaces are too large for a hand-written delegate. */
interface Forwarding {

    /** The intercepted call. */
    interface Call {
        @Nullable
        Object proceed() throws Throwable;
    }

    @Nullable
    Object around(Method method, Call call) throws Throwable;

    @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
    static <T> T of(Class<T> type, Object target, Forwarding forwarding) {
        return type.cast(Proxy.newProxyInstance(
                Forwarding.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    }
                    return forwarding.around(method, () -> {
                        try {
                            return method.invoke(target, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    });
                }));
    }
}
