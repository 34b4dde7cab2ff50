package io.akkord.spring;

import io.akkord.api.Session;
import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.view.SessionView;
import io.akkord.cluster.node.ForwardingSession;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The session that beans get. In a task it is {@link Session#current()}, so that what a method of a bean does through it is recorded and is
 * not repeated by a replay.
 */
record InjectedSession(Session outer) implements InvocationHandler {
    static Session of(Session outer) {
        return (Session) Proxy.newProxyInstance(
                ForwardingSession.class.getClassLoader(),
                new Class<?>[] {ForwardingSession.class},
                new InjectedSession(outer));
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("equals")) {
            return arguments != null && proxy == arguments[0];
        }
        if (!method.getDeclaringClass().isAssignableFrom(Session.class)
                && !method.getName().endsWith("InTransaction")) {
            return method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : outer;
        }
        if (SessionView.keepsSession(method)) {
            // An entity or a view keeps this session, so that a bean may hold it in a field and call it from its tasks.
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        if (!CurrentSession.isBound()) {
            TransactionGuard.check(method.getName(), arguments);
        }
        boolean ofTask = CurrentSession.isBound()
                && method.getDeclaringClass() != Object.class
                && !method.getName().equals("close");
        try {
            // The session of a task is no ForwardingSession, but it has the methods that this one inherits.
            Method declared = method.getDeclaringClass() == ForwardingSession.class
                    ? RuntimeSession.class.getMethod(method.getName(), method.getParameterTypes())
                    : method;
            return declared.invoke(ofTask ? Session.current() : outer, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }
}
