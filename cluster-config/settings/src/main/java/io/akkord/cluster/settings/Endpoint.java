package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import java.util.Optional;

/**
 * The port for control messages as Akka will take it, which may be told more than {@code akkord.host} and {@code akkord.port} say.
 *
 * @param known where others look for it
 * @param bound where it listens: elsewhere if something forwards connections
 */
public record Endpoint(HostPort known, HostPort bound) {

    public static final String KNOWN_PORT = "akka.remote.artery.canonical.port";
    public static final String BOUND_PORT = "akka.remote.artery.bind.port";
    static final String KNOWN_HOST = "akka.remote.artery.canonical.hostname";
    static final String BOUND_HOST = "akka.remote.artery.bind.hostname";

    /** @param config whose settings of Akkord are checked */
    public static Endpoint of(Config config) {
        String host = written(config, KNOWN_HOST).orElse(config.getString(SettingTable.HOST.path()));
        int port = config.getInt(written(config, KNOWN_PORT).isPresent() ? KNOWN_PORT : SettingTable.PORT.path());
        return new Endpoint(
                new HostPort(host, port),
                new HostPort(
                        written(config, BOUND_HOST).orElse(host),
                        written(config, BOUND_PORT).isPresent() ? config.getInt(BOUND_PORT) : port));
    }

    /** Akka has words in angle brackets for what it finds out itself. */
    static Optional<String> written(Config config, String path) {
        return Optional.of(config.hasPath(path) ? config.getString(path) : "")
                .filter(text -> !text.isEmpty() && !text.startsWith("<"));
    }
}
