package io.akkord.cluster.http;

import io.akkord.cluster.http.health.HealthRoutes;
import io.akkord.cluster.http.health.Readiness;
import io.akkord.cluster.http.metrics.Metrics;
import io.akkord.cluster.http.server.Route;
import io.akkord.cluster.http.server.Server;
import io.akkord.cluster.monitor.HttpPort;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Opens the port with all its routes; a new one is a line here. */
public final class NodePort implements HttpPort.Provider {
    private record Open(Server server, Metrics metrics, Optional<ConsoleRoutes> pages) implements HttpPort {
        @Override
        public URI url() {
            return server.url();
        }

        @Override
        public Optional<URI> console() {
            return pages.map(console -> url().resolve(console.entry()));
        }

        @Override
        public void close() {
            pages.ifPresent(ConsoleRoutes::close);
            server.close();
            metrics.close();
        }
    }

    @Override
    public HttpPort open(HttpSettings settings, NodePlan plan, NodeStatus vitals) throws IOException {
        Readiness readiness = new Readiness(plan, vitals);
        HealthRoutes health = new HealthRoutes(vitals, readiness);
        Metrics metrics = new Metrics(plan, vitals, readiness);
        settings.tls().ifPresent(metrics::addCertificate);
        List<Route> routes = new ArrayList<>(List.of(
                new Route("/health/live", Route.Audience.ANYBODY, health::live),
                new Route("/health/ready", Route.Audience.ANYBODY, health::ready),
                new Route("/metrics", Route.Audience.TRUSTED, metrics::answer)));
        Optional<ConsoleRoutes> pages = ServiceLoader.load(
                        ConsoleRoutes.Provider.class, NodePort.class.getClassLoader())
                .findFirst()
                .filter(any -> plan.is(Role.COORDINATOR))
                .map(provider -> provider.open(vitals));
        pages.ifPresent(console -> routes.addAll(console.routes()));
        try {
            return new Open(Server.start(settings, routes), metrics, pages);
        } catch (IOException | RuntimeException e) {
            metrics.close();
            throw e;
        }
    }
}
