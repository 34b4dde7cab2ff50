package io.akkord.cluster.monitor;

import io.akkord.api.SettingsException;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.settings.NodePlan;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.ServiceLoader;

/** The HTTP port of a node. It is open before the node joins, and until it has left. */
public interface HttpPort extends AutoCloseable {
    /** What serves it, found by {@link ServiceLoader}: programs that open no port do without its libraries. */
    interface Provider {
        /** @throws IOException if it cannot listen */
        HttpPort open(HttpSettings settings, NodePlan plan, NodeStatus vitals) throws IOException;
    }

    /**
     * Opens it; from now on the node counts what is shown there.
     *
     * @throws SettingsException if the module that serves it is missing
     */
    static HttpPort open(HttpSettings settings, NodePlan plan, NodeStatus vitals) throws IOException {
        Provider provider = ServiceLoader.load(Provider.class, HttpPort.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new SettingsException("akkord.http.port is "
                        + settings.address().getPort()
                        + ", but the HTTP server is not on the class path; add the dependency io.akkord:akkord-http"));
        vitals.watch();
        return provider.open(settings, plan, vitals);
    }

    /** With the port that was taken, and no path. */
    URI url();

    /** With its key; empty unless the node is a coordinator, and has the console on its class path. */
    Optional<URI> console();

    @Override
    void close();
}
