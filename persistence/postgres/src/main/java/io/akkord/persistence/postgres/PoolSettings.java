package io.akkord.persistence.postgres;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.util.DriverDataSource;
import io.akkord.database.PostgresSessions;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;

/** Translates the settings of a coordinator into those of its connection pool. */
final class PoolSettings {

    private static final String POOL = PostgresDatabase.PLUGIN + ".pool";

    private PoolSettings() {}

    static HikariConfig of(Config config) {
        Config pool = config.getConfig(POOL);
        HikariConfig hikari = new HikariConfig();
        hikari.setPoolName("akkord-journal");
        hikari.setDataSource(PostgresSessions.preparing(driver(pool)));
        hikari.setMaximumPoolSize(pool.getInt("maxConnections"));
        hikari.setMinimumIdle(pool.getInt("minConnections"));
        hikari.setConnectionTimeout(pool.getDuration("connectionTimeout").toMillis());
        hikari.setValidationTimeout(pool.getDuration("validationTimeout").toMillis());
        hikari.setKeepaliveTime(pool.getDuration("keepaliveTime").toMillis());
        hikari.setIdleTimeout(pool.getDuration("idleTimeout").toMillis());
        hikari.setMaxLifetime(pool.getDuration("maxLifetime").toMillis());
        // The pool must also start while the database is away.
        hikari.setInitializationFailTimeout(-1);
        hikari.setConnectionInitSql(pool.getString("connectionInitSql"));
        return hikari;
    }

    private static DataSource driver(Config pool) {
        Properties properties = new Properties();
        for (Map.Entry<String, ConfigValue> property :
                pool.getConfig("properties").entrySet()) {
            properties.setProperty(
                    property.getKey(), property.getValue().unwrapped().toString());
        }
        properties.setProperty(
                "connectTimeout",
                Long.toString(pool.getDuration("connectTimeout").toSeconds()));
        return new DriverDataSource(
                pool.getString("url"),
                pool.getString("driver"),
                properties,
                pool.getString("user"),
                pool.getString("password"));
    }
}
