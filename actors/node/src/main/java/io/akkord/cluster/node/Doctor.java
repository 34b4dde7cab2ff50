package io.akkord.cluster.node;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.cluster.check.Check;
import io.akkord.cluster.check.ClockSkewCheck;
import io.akkord.cluster.check.CoordinatorProbe;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.check.LocalEndpointCheck;
import io.akkord.cluster.check.MachineCheck;
import io.akkord.cluster.check.ProbeResult;
import io.akkord.cluster.check.ReverseConnectionCheck;
import io.akkord.cluster.check.SharedStore;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.Endpoint;
import io.akkord.cluster.settings.FileNameEncoding;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.HttpSettings;
import io.akkord.cluster.settings.MisspeltAkkaKeys;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.cluster.settings.WrittenSettings;
import io.akkord.execution.checkpoint.Bucket;
import io.akkord.persistence.leveldb.LevelDbPreflight;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.timeline.CommitRisks;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tries all that a node needs without starting it: it joins no cluster, opens no journal, and takes back what it writes. It may
 * run beside the node.
 */
public final class Doctor {

    private final NodePlan plan;
    private final Duration patience;
    private final Consumer<Finding> report;
    private final CoordinatorProbe probe;
    private boolean nodeRuns;

    private Doctor(NodePlan plan, Duration patience, Consumer<Finding> report) {
        this.plan = plan;
        this.patience = patience;
        this.report = report;
        this.probe = CoordinatorProbe.ofNode(plan, patience);
    }

    /**
     * Makes every check that those before it leave possible.
     *
     * @param settings as a node would get them; it may fail
     * @param patience how long an answer of another node may take
     * @param report gets the findings one by one, in the caller's thread
     */
    public static void examine(Supplier<Config> settings, Duration patience, Consumer<Finding> report) {
        NodePlan plan;
        try {
            plan = SettingsReader.read(ConfigLayers.forNode(settings.get()));
            HttpSettings.read(plan.config());
            FileNameEncoding.requireKnown(plan.directory());
            plan.settings().transfer().handshake().prepare();
        } catch (SettingsException | ConfigException e) {
            report.accept(Check.SETTINGS.failed(String.valueOf(e.getMessage())));
            return;
        }
        new Doctor(plan, patience, report).examine();
    }

    private void examine() {
        String roles = plan.roles().stream().sorted().map(Role::word).collect(Collectors.joining(", "));
        report.accept(Check.SETTINGS.ok(roles + " of the cluster " + plan.name()));
        MisspeltAkkaKeys.in(plan.config()).stream().map(Check.SETTINGS::warning).forEach(report);
        IgnoredSettings.of(plan, use()).forEach(report);
        examineCoordinators(examineOwnEnd());
        if (stores()) {
            report.accept(checkpoints());
            if (plan.is(Role.COORDINATOR)) {
                plan.database().ifPresentOrElse(this::examineDatabase, () -> report.accept(journal()));
            }
            MachineCheck.disks(plan).forEach(report);
        }
        report.accept(MachineCheck.memory(plan));
        report.accept(MachineCheck.fileDescriptors());
    }

    /** Settings that name no role are those of a program that is its own cluster. */
    private IgnoredSettings.Use use() {
        boolean namesRole = WrittenSettings.origins(plan.config()).containsKey("akkord.roles")
                || !WrittenSettings.entries(plan.config(), "akkord.profile").isEmpty();
        return namesRole ? IgnoredSettings.Use.NODE : IgnoredSettings.Use.PROGRAM;
    }

    private boolean stores() {
        return plan.is(Role.COORDINATOR) || plan.is(Role.WORKER);
    }

    /** Whether others could connect to this process. */
    private boolean examineOwnEnd() {
        LocalEndpointCheck own = new LocalEndpointCheck(plan);
        Finding listen = own.listen();
        nodeRuns = listen.isFailure() && own.foreignAddress().isEmpty() && probe.findsItselfRunning();
        List<Finding> findings = new ArrayList<>();
        findings.add(
                nodeRuns
                        ? Check.LISTEN.ok("this node runs at "
                                + Endpoint.of(plan.config()).known())
                        : listen);
        own.certificate().ifPresent(findings::add);
        findings.forEach(report);
        if (!nodeRuns) {
            own.http().ifPresent(report);
        }
        return Finding.firstFailure(findings).isEmpty();
    }

    private void examineCoordinators(boolean listens) {
        List<ProbeResult> admitted = new ArrayList<>();
        for (ProbeResult visit : probe.all(coordinators())) {
            visit.findings().stream().map(finding -> weigh(finding, visit)).forEach(report);
            if (visit.outcome() == ProbeResult.Outcome.ADMITTED) {
                admitted.add(visit);
            }
        }
        if (listens && !admitted.isEmpty()) {
            examineWaysBack(admitted);
        }
        for (ProbeResult visit : admitted) {
            report.accept(probe.transferPort(visit));
            report.accept(ClockSkewCheck.check(visit));
            if (stores()) {
                report.accept(SharedStore.check(plan, visit));
            }
        }
    }

    private List<HostPort> coordinators() {
        try {
            return plan.coordinators();
        } catch (ClusterUnavailableException e) {
            report.accept(Check.DISCOVERY.failed(String.valueOf(e.getMessage())));
            return List.of();
        }
    }

    /** Coordinators start in any order. */
    private Finding weigh(Finding finding, ProbeResult visit) {
        boolean isFirst = plan.is(Role.COORDINATOR) && visit.outcome() == ProbeResult.Outcome.NOBODY_LISTENS;
        return finding.isFailure() && isFirst ? finding.check().warning(finding.text()) : finding;
    }

    private void examineWaysBack(List<ProbeResult> visits) {
        Config otherPort = ConfigFactory.parseMap(Map.of(Endpoint.KNOWN_PORT, 0, Endpoint.BOUND_PORT, ""));
        ActorSystem<?> system = ActorSystems.create(plan, nodeRuns ? otherPort : ConfigFactory.empty());
        try {
            List<CompletableFuture<List<Finding>>> all = visits.stream()
                    .map(visit -> CompletableFuture.supplyAsync(
                            () -> wayBack(system, visit), DaemonThreads.virtualExecutor("akkord-check")))
                    .toList();
            all.forEach(findings -> findings.join().forEach(report));
        } finally {
            ActorSystems.abandon(system);
        }
    }

    /** Who does not greet tells its version to actors only. */
    private List<Finding> wayBack(ActorSystem<?> system, ProbeResult visit) {
        Finding wayBack = ReverseConnectionCheck.check(system, visit, patience);
        if (wayBack.isFailure() || visit.wasGreeted()) {
            return List.of(wayBack);
        }
        Finding version = new ActorEntry()
                .misfit(system, visit.coordinator())
                .toCompletableFuture()
                .join()
                .map(Check.VERSION::failed)
                .orElseGet(() -> Check.VERSION.skipped(visit.coordinator() + " did not report its release"));
        return List.of(wayBack, version);
    }

    private Finding checkpoints() {
        NodeSettings.Storage storage = plan.settings().storage();
        return storage.checkpoints()
                .directory()
                .map(directory -> MachineCheck.writable(Check.CHECKPOINTS, "akkord.storage.checkpoints", directory))
                .orElseGet(() -> Check.CHECKPOINTS.of(
                        () -> Preflight.probe(new Bucket(storage.checkpoints(), false)),
                        storage.checkpoints() + " allows writing, reading, listing and deleting"));
    }

    private void examineDatabase(PostgresAccess access) {
        Finding usable = Check.DATABASE.of(
                () -> new PostgresSchema(access).check("akkord doctor"),
                access + ": events and snapshots were written and rolled back");
        report.accept(usable);
        if (usable.isFailure()) {
            return;
        }
        try (Connection connection = access.connect("akkord doctor")) {
            CommitRisks.of(connection).stream().map(Check.DATABASE::warning).forEach(report);
        } catch (SQLException | JournalUnavailableException e) {
            report.accept(
                    Check.DATABASE.warning("its settings for commits and standbys cannot be read: " + e.getMessage()));
        }
    }

    private Finding journal() {
        Path journal = plan.settings().storage().journal();
        Finding writable = MachineCheck.writable(Check.JOURNAL, "akkord.storage.journal", journal);
        return writable.isFailure() || nodeRuns
                ? writable
                : Check.JOURNAL.of(() -> LevelDbPreflight.inspect(journal), writable.text());
    }
}
