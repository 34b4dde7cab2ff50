package io.akkord.cluster.http;

import io.akkord.cluster.http.health.HealthRoutes;
import io.akkord.cluster.http.health.Readiness;
import io.akkord.cluster.http.metrics.Metrics;
import io.akkord.cluster.http.server.Route;
import io.akkord.cluster.http.server.Server;
import io.akkord.cluster.monitor.HttpPort;
import io.akkord.cluster.monitor.Vitals;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.settings.NodePlan;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/** Opens the port with all its routes; a new one is a line here. */
public final class NodePort implements HttpPort.Provider {
    private record Open(Server server, Metrics metrics) implements HttpPort {
        @Override
        public URI url() {
            return server.url();
        }

        @Override
        public void close() {
            server.close();
            metrics.close();
        }
    }

    @Override
    public HttpPort open(HttpSettings settings, NodePlan plan, Vitals vitals) throws IOException {
        Readiness readiness = new Readiness(plan, vitals);
        HealthRoutes health = new HealthRoutes(vitals, readiness);
        Metrics metrics = new Metrics(plan, vitals, readiness);
        settings.tls().ifPresent(metrics::addCertificate);
        List<Route> routes = List.of(
                new Route("/health/live", Route.Audience.ANYBODY, health::live),
                new Route("/health/ready", Route.Audience.ANYBODY, health::ready),
                new Route("/metrics", Route.Audience.TRUSTED, metrics::answer));
        try {
            return new Open(Server.start(settings, routes), metrics);
        } catch (IOException | RuntimeException e) {
            metrics.close();
            throw e;
        }
    }
}
