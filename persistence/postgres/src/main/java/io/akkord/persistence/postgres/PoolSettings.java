package io.akkord.persistence.postgres;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.util.DriverDataSource;
import io.akkord.database.PostgresSessions;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates the settings of a coordinator into those of its connection pool. */
final class PoolSettings {

    private static final Logger LOG = LoggerFactory.getLogger(PoolSettings.class);

    private static final String POOL = PostgresDatabase.PLUGIN + ".pool";

    /** Earlier releases read the pool's settings here. */
    private static final String LEGACY = "akka-persistence-jdbc.shared-databases.akkord.db";

    private PoolSettings() {}

    static HikariConfig of(Config config) {
        Config pool = withLegacy(config);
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

    private static Config withLegacy(Config config) {
        Config pool = config.getConfig(POOL);
        if (!config.hasPath(LEGACY)) {
            return pool;
        }
        List<String> ignored = config.getObject(LEGACY).keySet().stream()
                .filter(key -> !pool.root().containsKey(key))
                .sorted()
                .toList();
        if (!ignored.isEmpty()) {
            LOG.warn("the settings {} in {} have no effect any more; remove them", ignored, LEGACY);
        }
        return config.getConfig(LEGACY).withFallback(pool);
    }
}
