package io.akkord.samples.clicks;

import io.akkord.stream.jdbc.Jdbc;
import io.akkord.table.format.JdbcOptions;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;

/**
 * A driver that gives PostgreSQL the product name and the timestamp type of SQL Server, and translates two phrases of its SQL. It shows
 * that the dialect is chosen and that its statements have the right effect, but not that SQL Server accepts them.
 */
final class SqlServerMock extends org.postgresql.Driver implements AutoCloseable {
    private static final int DATETIMEOFFSET = -155;

    final List<String> statements = new ArrayList<>();
    private final String url = "jdbc:mock:" + UUID.randomUUID();

    SqlServerMock() throws SQLException {
        DriverManager.registerDriver(this);
    }

    Jdbc jdbc() {
        return Jdbc.at(url, JdbcOptions.DEFAULT);
    }

    @Override
    public boolean acceptsURL(String other) {
        return url.equals(other);
    }

    @Override
    public Connection connect(String other, Properties login) throws SQLException {
        try {
            return acceptsURL(other) ? (Connection) wrap(Connection.class, TestDatabase.POSTGRESQL.connect()) : null;
        } catch (IOException e) {
            throw new SQLException(e);
        }
    }

    private Object wrap(Class<?> type, Object real) {
        if (real == null || !type.isInterface() || !type.getPackageName().equals("java.sql")) {
            return real;
        }
        return Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> call(real, method, arguments));
    }

    private Object call(Object real, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("getDatabaseProductName")) {
            return "Microsoft SQL Server";
        }
        if (name.startsWith("getColumnType")
                && ((ResultSetMetaData) real)
                        .getColumnTypeName((int) arguments[0])
                        .equals("timestamptz")) {
            return name.endsWith("Name") ? "datetimeoffset" : DATETIMEOFFSET;
        }
        if (name.equals("prepareStatement") && arguments[0] instanceof String sql) {
            statements.add(sql);
            arguments[0] = sql.replaceFirst("^IF OBJECT_ID\\S+ IS NULL | WITH \\(HOLDLOCK\\)", "");
        }
        try {
            return wrap(method.getReturnType(), method.invoke(real, arguments));
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() throws SQLException {
        DriverManager.deregisterDriver(this);
    }
}
