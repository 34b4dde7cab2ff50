package io.akkord.jdbc;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements an interface of JDBC through a proxy. A call goes to the public method of the subclass that has the same signature, or
 * else to {@link #otherwise}. The interfaces have some 600 methods, most of which differ only in a type or have no use without writing.
 */
abstract class JdbcObject<T> {
    private static final Set<String> ALLOWED_WHEN_CLOSED = Set.of("close", "isClosed", "isValid", "abort");

    private static final Map<Class<?>, Map<Method, Optional<Method>>> TARGETS = new ConcurrentHashMap<>();

    /** What the application gets. */
    final T proxy;

    private final String name;
    private final Map<Method, Optional<Method>> targets =
            TARGETS.computeIfAbsent(getClass(), any -> new ConcurrentHashMap<>());

    JdbcObject(Class<? extends T> api) {
        this.name = api.getSimpleName();
        this.proxy =
                api.cast(Proxy.newProxyInstance(JdbcObject.class.getClassLoader(), new Class<?>[] {api}, this::invoke));
    }

    static SQLFeatureNotSupportedException unsupported(String what) {
        return new SQLFeatureNotSupportedException(
                "Akkord's driver does not support " + what + "; it is read-only, and its results are forward-only",
                "0A000");
    }

    static SQLException translated(Throwable failure) {
        return failure instanceof SQLException own
                ? own
                : new SQLException(
                        failure instanceof AkkordException ? failure.getMessage() : failure.toString(),
                        failure instanceof ClusterUnavailableException ? "08006" : "HY000",
                        failure);
    }

    /** @param number counted from 1 */
    static int indexOf(String what, int number, int count) throws SQLException {
        if (number < 1 || number > count) {
            throw new SQLException(
                    "there is no " + what + " " + number + "; there are " + count + ", counted from 1", "07009");
        }
        return number - 1;
    }

    public boolean isClosed() {
        return false;
    }

    public boolean isWrapperFor(Class<?> type) {
        return type.isInstance(proxy);
    }

    public <W> W unwrap(Class<W> type) {
        return type.cast(proxy);
    }

    @Nullable
    Object otherwise(Method method, Object[] arguments) throws SQLException {
        throw unsupported(name + "." + method.getName());
    }

    @SuppressWarnings("ReferenceEquality")
    private @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments)
            throws SQLException, IllegalAccessException {
        Object[] given = arguments == null ? new Object[0] : arguments;
        if (method.getName().equals("equals")) {
            return self == given[0];
        }
        if (isClosed()
                && method.getDeclaringClass() != Object.class
                && !ALLOWED_WHEN_CLOSED.contains(method.getName())) {
            throw new SQLException("the " + name + " is closed", self instanceof Connection ? "08003" : "HY010");
        }
        try {
            Optional<Method> target = targets.computeIfAbsent(method, this::find);
            return target.isPresent() ? target.get().invoke(this, given) : otherwise(method, given);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw translated(Objects.requireNonNull(e.getCause()));
        } catch (RuntimeException e) {
            throw translated(e);
        }
    }

    private Optional<Method> find(Method method) {
        try {
            return Optional.of(getClass().getMethod(method.getName(), method.getParameterTypes()));
        } catch (NoSuchMethodException none) {
            return Optional.empty();
        }
    }
}
