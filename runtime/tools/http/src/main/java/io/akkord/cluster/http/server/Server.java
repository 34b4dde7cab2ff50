package io.akkord.cluster.http.server;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.HttpSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The JDK's HTTP server, on threads that belong to no actor system. */
public final class Server implements AutoCloseable {
    private static final Duration EXCHANGE_LIMIT = Duration.ofSeconds(15);

    private final HttpServer server;
    private final ExchangeThreads threads;
    private final @Nullable LoopbackRelay relay;
    private final URI url;

    private Server(HttpServer server, @Nullable LoopbackRelay relay, ExchangeThreads threads, URI url) {
        this.relay = relay;
        this.server = server;
        this.threads = threads;
        this.url = url;
    }

    /** @throws IOException if it cannot listen */
    public static Server start(HttpSettings settings, List<Route> routes) throws IOException {
        return start(settings, routes, EXCHANGE_LIMIT);
    }

    static Server start(HttpSettings settings, List<Route> routes, Duration limit) throws IOException {
        return serve(settings, new Router(routes), limit);
    }

    static Server serve(HttpSettings settings, HttpHandler handler, Duration limit) throws IOException {
        if (settings.tls().isEmpty()) {
            HttpServer plain = HttpServer.create(settings.address(), 0);
            return new Server(plain, null, run(plain, handler, limit), urlOf("http", settings, plain.getAddress()));
        }
        RenewedTls tls = new RenewedTls(settings.tls().get());
        LoopbackRelay relay = new LoopbackRelay(settings.address(), limit);
        try {
            HttpsServer secure = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            secure.setHttpsConfigurator(tls);
            HttpHandler relayed = exchange -> handler.handle(new RelayedExchange((HttpsExchange) exchange, relay));
            relay.forwardTo(secure.getAddress());
            return new Server(secure, relay, run(secure, relayed, limit), urlOf("https", settings, relay.address()));
        } catch (IOException e) {
            relay.close();
            throw e;
        }
    }

    private static ExchangeThreads run(HttpServer server, HttpHandler handler, Duration limit) {
        ExchangeThreads threads = new ExchangeThreads(limit);
        server.createContext("/", handler);
        server.setExecutor(threads);
        // The thread that accepts is a daemon only if one starts it.
        CompletableFuture.runAsync(
                        server::start, start -> ExchangeThreads.daemon(start).start())
                .join();
        return threads;
    }

    private static URI urlOf(String scheme, HttpSettings settings, InetSocketAddress bound) {
        return URI.create(scheme + "://" + new HostPort(settings.address().getHostString(), bound.getPort()));
    }

    public URI url() {
        return url;
    }

    @Override
    public void close() {
        if (relay != null) {
            relay.close();
        }
        server.stop(0);
        threads.close();
    }
}
