package io.akkord.jdbc;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.Session;
import io.akkord.cluster.classpath.JacksonVersion;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.node.OwningSession;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.SettingsFiles;
import io.akkord.cluster.temporary.TemporarySessions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The session of all connections that have the same coordinators, credentials and settings. It ends with the last of them. */
final class SharedSession {
    static final String CERTIFICATES = "akkord.tls.directory";

    private static final Map<Key, SharedSession> ALL = new ConcurrentHashMap<>();

    /** @param coordinators none for a session in this JVM */
    record Key(List<HostPort> coordinators, Map<String, String> settings) {}

    private final Key key;
    private @Nullable Session session;
    private int users;

    private SharedSession(Key key) {
        this.key = key;
    }

    static SharedSession of(Key key) {
        return ALL.computeIfAbsent(key, SharedSession::new);
    }

    synchronized Session acquire() {
        if (session == null) {
            session = open();
        }
        users++;
        return session;
    }

    synchronized void release() {
        if (--users == 0) {
            Session unused = Objects.requireNonNull(session);
            session = null;
            unused.close();
        }
    }

    private Session open() {
        JacksonVersion.require();
        if (!key.coordinators.isEmpty()) {
            ClusterClient client = ClusterClient.connect(config(), key.coordinators);
            return new OwningSession(client::session, client::close);
        }
        return key.settings.isEmpty() && !TemporarySessions.mayHaveSettings()
                ? TemporarySessions.direct()
                : TemporarySessions.onNode(config(), key.settings.containsKey("akkord.directory"));
    }

    private Config config() {
        Config config =
                ConfigFactory.parseMap(key.settings, "the JDBC connection").withFallback(SettingsFiles.load());
        return key.settings.containsKey(CERTIFICATES) ? ConfigLayers.withProfiles(config, List.of("secure")) : config;
    }
}
