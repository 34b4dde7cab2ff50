package io.akkord.cluster.http.metrics;

import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.cluster.http.health.Disks;
import io.akkord.cluster.http.health.Readiness;
import io.akkord.cluster.http.server.Exchange;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.core.space.SpaceLimits;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All metrics of a node, as its roles have them, in a registry of their own. */
public final class Metrics implements AutoCloseable {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Meters meters = new Meters(registry);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final Readiness readiness;

    /** As found for the last request. */
    private volatile Set<Readiness.Check> failing = Set.of();

    public Metrics(NodePlan plan, NodeStatus vitals, Readiness readiness) {
        this.readiness = readiness;
        addNode(plan);
        addDisks(plan);
        if (plan.is(Role.COORDINATOR)) {
            CoordinatorMeters coordinator = new CoordinatorMeters(plan, vitals);
            coordinator.addTo(meters);
            registry.getPrometheusRegistry().register(new Histograms(coordinator::statistics));
            registry.getPrometheusRegistry().register(new StreamMeters(new StreamSurvey(vitals)));
            registry.getPrometheusRegistry()
                    .register(new PoolMeters(() -> coordinator.statistics().poolUse()));
        }
        if (plan.is(Role.WORKER)) {
            WorkerMeters.add(meters, plan.settings().worker(), vitals);
        }
        Stream.of(
                        collections,
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new ProcessorMetrics(),
                        new FileDescriptorMetrics(),
                        new UptimeMetrics())
                .forEach(binder -> binder.bindTo(registry));
    }

    private void addNode(NodePlan plan) {
        String roles = plan.roles().stream().sorted().map(Role::word).collect(Collectors.joining(","));
        String version = VersionAnnouncement.build(plan.config()).release();
        meters.gauge("akkord.node.info", "Release and roles of the node.", () -> 1, "version", version, "roles", roles);
        for (Readiness.Check check : Readiness.Check.values()) {
            meters.gauge(
                    "akkord.check.failing",
                    "1 if a readiness check fails.",
                    () -> failing.contains(check) ? 1 : 0,
                    "check",
                    check.word());
        }
    }

    private void addDisks(NodePlan plan) {
        Disks.of(plan)
                .forEach((place, disk) -> meters.gauge(
                        "akkord.disk.free.bytes",
                        "Free space on each disk that the node writes to.",
                        disk::freeBytes,
                        "place",
                        place));
        SpaceLimits limits = plan.settings().storage().limits();
        Map.of("admission", limits.admission(), "dispatch", limits.dispatch())
                .forEach((stops, bytes) -> meters.gauge(
                        "akkord.disk.limit.bytes",
                        "Free space below which admission or dispatch stops.",
                        () -> bytes,
                        "stops",
                        stops));
    }

    public void addCertificate(Supplier<TlsMaterial> files) {
        meters.gauge(
                "akkord.certificate.remaining.seconds",
                "Time until the node's certificate expires.",
                () -> Duration.between(Instant.now(), files.get().end()).toSeconds());
    }

    public void answer(Exchange exchange) throws IOException {
        failing = readiness.failing().keySet();
        exchange.send(200, TEXT, registry.scrape(TEXT));
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
