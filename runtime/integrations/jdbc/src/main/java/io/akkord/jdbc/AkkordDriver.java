package io.akkord.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The read-only driver for {@code jdbc:akkord:local} and {@code jdbc:akkord://host:port}. It registers itself. */
public final class AkkordDriver implements Driver {
    static final String PREFIX = "jdbc:akkord:";
    static final int MAJOR_VERSION = 0;
    static final int MINOR_VERSION = 1;

    static {
        try {
            DriverManager.registerDriver(new AkkordDriver());
        } catch (SQLException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    @Override
    public @Nullable Connection connect(String url, @Nullable Properties properties) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        try (DriverLoader loader = new DriverLoader()) {
            return JdbcConnection.open(ConnectionUrl.parse(url, properties == null ? new Properties() : properties));
        } catch (RuntimeException | IOException refused) {
            throw new SQLException(refused.getMessage(), "08001", refused);
        }
    }

    @Override
    public boolean acceptsURL(@Nullable String url) {
        return url != null && url.startsWith(PREFIX);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, @Nullable Properties properties) {
        List<DriverPropertyInfo> all = new ArrayList<>();
        ConnectionUrl.PROPERTIES.forEach((name, description) -> {
            DriverPropertyInfo info =
                    new DriverPropertyInfo(name, properties == null ? null : properties.getProperty(name));
            info.description = description;
            all.add(info);
        });
        return all.toArray(DriverPropertyInfo[]::new);
    }

    @Override
    public int getMajorVersion() {
        return MAJOR_VERSION;
    }

    @Override
    public int getMinorVersion() {
        return MINOR_VERSION;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw JdbcObject.unsupported("getParentLogger");
    }
}
