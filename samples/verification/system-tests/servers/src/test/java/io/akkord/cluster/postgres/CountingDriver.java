package io.akkord.cluster.postgres;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A JDBC driver that records the prepared statements of a journal's pool. */
public final class CountingDriver extends org.postgresql.Driver {

    static final String SETTING =
            "akka.persistence.journal.postgresql.pool.driver = " + CountingDriver.class.getName() + "\n";

    private static final Queue<String> EXECUTED = new ConcurrentLinkedQueue<>();

    private interface Observer {
        Object returned(Method method, Object[] arguments, Object result);
    }

    /** The executed statements that have this text in their parameters. */
    static List<String> statementsWith(String text) {
        return EXECUTED.stream().filter(statement -> statement.contains(text)).toList();
    }

    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        return observe(
                Connection.class,
                super.connect(url, properties),
                (method, arguments, result) -> result instanceof PreparedStatement statement
                        ? recording(statement, (String) arguments[0])
                        : result);
    }

    private static PreparedStatement recording(PreparedStatement statement, String sql) {
        StringBuilder text = new StringBuilder(sql);
        return observe(PreparedStatement.class, statement, (method, arguments, result) -> {
            if (method.getName().startsWith("execute")) {
                EXECUTED.add(text.toString());
            } else if (arguments != null && arguments.length == 2) {
                text.append(' ').append(arguments[1] instanceof String[] all ? Arrays.toString(all) : arguments[1]);
            }
            return result;
        });
    }

    private static <T> T observe(Class<T> type, T target, Observer observer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return observer.returned(method, arguments, method.invoke(target, arguments));
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
