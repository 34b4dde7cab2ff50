package io.akkord.persistence.postgres;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import com.zaxxer.hikari.HikariConfig;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates the settings of a coordinator into those of its connection pool. */
final class PoolSettings {

    private static final Logger LOG = LoggerFactory.getLogger(PoolSettings.class);

    private static final String POOL = PostgresDatabase.PLUGIN + ".pool";

    /** Earlier releases read the pool's settings here. */
    private static final String LEGACY = "akka-persistence-jdbc.shared-databases.akkord.db";

    /**
     * The server keeps the plan of a prepared statement. Without these settings, a plan that was made while a table was
     * small would go on scanning all of it. A scan that cannot be avoided gets a huge cost, which would trigger JIT
     * compilation.
     */
    private static final String USE_INDEXES = "SET enable_seqscan = off; SET enable_bitmapscan = off; SET jit = off";

    private PoolSettings() {}

    static HikariConfig of(Config config) {
        Config pool = withLegacy(config);
        HikariConfig hikari = new HikariConfig();
        hikari.setPoolName("akkord-journal");
        hikari.setDriverClassName(pool.getString("driver"));
        hikari.setJdbcUrl(pool.getString("url"));
        hikari.setUsername(pool.getString("user"));
        hikari.setPassword(pool.getString("password"));
        hikari.setMaximumPoolSize(pool.getInt("maxConnections"));
        hikari.setMinimumIdle(pool.getInt("minConnections"));
        hikari.setConnectionTimeout(pool.getDuration("connectionTimeout").toMillis());
        hikari.setValidationTimeout(pool.getDuration("validationTimeout").toMillis());
        hikari.setKeepaliveTime(pool.getDuration("keepaliveTime").toMillis());
        hikari.setIdleTimeout(pool.getDuration("idleTimeout").toMillis());
        hikari.setMaxLifetime(pool.getDuration("maxLifetime").toMillis());
        // The pool must also start while the database is away.
        hikari.setInitializationFailTimeout(-1);
        hikari.setConnectionInitSql(
                String.join("; ", PostgresAccess.NOTICE_THE_DEAD, USE_INDEXES, pool.getString("connectionInitSql")));
        for (Map.Entry<String, ConfigValue> property :
                pool.getConfig("properties").entrySet()) {
            hikari.addDataSourceProperty(
                    property.getKey(), property.getValue().unwrapped().toString());
        }
        hikari.addDataSourceProperty(
                "connectTimeout",
                Long.toString(pool.getDuration("connectTimeout").toSeconds()));
        return hikari;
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
