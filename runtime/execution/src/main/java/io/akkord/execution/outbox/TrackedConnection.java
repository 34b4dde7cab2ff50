package io.akkord.execution.outbox;

import io.akkord.api.internal.ApplicationTransaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Follows the commits, rollbacks and savepoints of a connection, for a test session. */
public final class TrackedConnection implements InvocationHandler {

    private final Connection inner;
    private final TransactionActions actions = new TransactionActions();

    private TrackedConnection(Connection inner) {
        this.inner = inner;
    }

    public static Connection of(Connection inner) {
        return (Connection) Proxy.newProxyInstance(
                ApplicationTransaction.class.getClassLoader(),
                new Class<?>[] {Connection.class, ApplicationTransaction.class},
                new TrackedConnection(inner));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a connection equals only itself
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        if (method.getName().equals("afterCommit")) {
            OutboxWriter.requireTransaction(inner);
            actions.add((Runnable) arguments[0]);
            return null;
        }
        return switch (method.getName()) {
            case "connection" -> inner;
            case "equals" -> proxy == arguments[0];
            default -> forward(method, arguments);
        };
    }

    private @Nullable Object forward(Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        boolean commits = name.equals("commit") || (name.equals("setAutoCommit") && (Boolean) arguments[0]);
        try {
            Object result = method.invoke(inner, arguments);
            if (commits) {
                actions.commit();
            } else if (name.equals("setSavepoint")) {
                actions.savepoint(result);
            } else if (name.equals("rollback") && arguments.length == 1) {
                actions.rollBackTo(arguments[0]);
            } else if (name.equals("rollback") || name.equals("close")) {
                actions.clear();
            }
            return result;
        } catch (InvocationTargetException e) {
            if (commits) {
                actions.clear();
            }
            throw Objects.requireNonNull(e.getCause());
        }
    }
}
