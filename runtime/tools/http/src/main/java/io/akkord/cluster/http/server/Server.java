package io.akkord.cluster.http.server;

import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.HttpSettings;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;

/** Jetty, on threads that belong to no actor system and keep no JVM alive. Handlers run in virtual threads. */
public final class Server implements AutoCloseable {

    private static final String THREAD_NAME = "akkord-http";
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(15);

    private final org.eclipse.jetty.server.Server jetty;
    private final URI url;

    private Server(org.eclipse.jetty.server.Server jetty, URI url) {
        this.jetty = jetty;
        this.url = url;
    }

    /** @throws IOException if it cannot listen */
    public static Server start(HttpSettings settings, List<Route> routes) throws IOException {
        return start(settings, routes, IDLE_LIMIT);
    }

    /** @param idleLimit how long a peer may send or read nothing */
    static Server start(HttpSettings settings, List<Route> routes, Duration idleLimit) throws IOException {
        QueuedThreadPool threads = new QueuedThreadPool(8, 2);
        threads.setName(THREAD_NAME);
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        threads.setVirtualThreadsExecutor(Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name(THREAD_NAME).factory()));
        var jetty =
                new org.eclipse.jetty.server.Server(threads, new ScheduledExecutorScheduler(THREAD_NAME, true), null);
        ServerConnector connector = new ServerConnector(jetty, 0, 1, protocols(settings));
        connector.setHost(settings.address().getHostString());
        connector.setPort(settings.address().getPort());
        connector.setIdleTimeout(idleLimit.toMillis());
        jetty.addConnector(connector);
        jetty.setHandler(new Router(routes));
        try {
            connector.open();
        } catch (IOException e) {
            // The cause says why, such as that the address is in use.
            throw e.getCause() instanceof IOException cause ? cause : e;
        }
        LifeCycle.start(jetty);
        String scheme = settings.tls().isPresent() ? "https" : "http";
        return new Server(
                jetty, URI.create(scheme + "://" + new HostPort(connector.getHost(), connector.getLocalPort())));
    }

    private static ConnectionFactory[] protocols(HttpSettings settings) {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        // A probe uses an address that the certificate need not name.
        http.addCustomizer(new SecureRequestCustomizer(false));
        return AbstractConnectionFactory.getFactories(
                settings.tls().map(RenewedTls::new).orElse(null), new HttpConnectionFactory(http));
    }

    public URI url() {
        return url;
    }

    @Override
    public void close() {
        LifeCycle.stop(jetty);
    }
}
