package io.akkord.cluster.http.health;

import io.akkord.cluster.monitor.HealthProbe;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.core.space.SpaceLevel;
import io.akkord.execution.space.SpaceGauge;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.store.LeaseFence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The checks of whether a node is fit for work. Together they take at most {@link HealthProbe#PATIENCE}. */
public final class Readiness {
    /** However often it is asked, the cluster and the database are not asked more often. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    public enum Check {
        JOINED,
        JOURNAL,
        DISK,
        DRAINING;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final NodePlan plan;
    private final NodeStatus vitals;
    private final Map<String, SpaceGauge> disks;
    private final @Nullable HealthProbe database;
    private @Nullable HealthProbe coordinators;

    public Readiness(NodePlan plan, NodeStatus vitals) {
        this.plan = plan;
        this.vitals = vitals;
        this.disks = Disks.of(plan);
        this.database = plan.database()
                .filter(access -> plan.is(Role.COORDINATOR))
                .map(access -> trialWrite(new PostgresSchema(access)))
                .orElse(null);
    }

    private static HealthProbe trialWrite(PostgresSchema schema) {
        return new HealthProbe(
                () -> CompletableFuture.runAsync(() -> schema.check("akkord health"), Readiness::inOwnThread),
                "the database has not answered",
                HealthProbe.PATIENCE,
                PAUSE);
    }

    private static void inOwnThread(Runnable trial) {
        Thread thread = new Thread(trial, "akkord-health");
        thread.setDaemon(true);
        thread.start();
    }

    /** The checks that fail, each with what people are told; none if the node is ready. */
    public Map<Check, String> failing() {
        Supplier<Optional<String>> store = database == null ? this::directoryTrouble : database.begin();
        Map<Check, String> failing = new EnumMap<>(Check.class);
        clusterTrouble().ifPresent(why -> failing.put(Check.JOINED, why));
        store.get()
                .or(() -> vitals.life()
                        .flatMap(life -> life.statistics().journal().trouble()))
                .ifPresent(why -> failing.put(Check.JOURNAL, why));
        diskTrouble().ifPresent(why -> failing.put(Check.DISK, why));
        if (vitals.isLeaving()) {
            failing.put(Check.DRAINING, "the node is leaving its cluster");
        }
        return failing;
    }

    /** A worker has its heartbeats: thousands of them need not ask the catalogue too. */
    private Optional<String> clusterTrouble() {
        Optional<NodeStatus.Incarnation> life = vitals.life();
        if (life.isEmpty() || vitals.end().isPresent()) {
            return Optional.of("the node has not joined a cluster"
                    + (plan.join().isEmpty() ? "" : "; it is trying to join " + plan.join()));
        }
        if (!life.get().fence().isOpen()) {
            return Optional.of(LeaseFence.CLOSED);
        }
        if (vitals.host().filter(host -> !host.leases().isAnyHeld()).isPresent()) {
            return Optional.of("no coordinator has confirmed the lease of this worker");
        }
        return plan.is(Role.WORKER) && !plan.is(Role.COORDINATOR)
                ? Optional.empty()
                : coordinators(life.get()).trouble();
    }

    /** The session is the same in all lives. */
    private synchronized HealthProbe coordinators(NodeStatus.Incarnation life) {
        if (coordinators == null) {
            coordinators = HealthProbe.ofCoordinators(List.of(life.runtime().session()), HealthProbe.PATIENCE, PAUSE);
        }
        return coordinators;
    }

    /** LevelDB would go on writing to files that are deleted. */
    private Optional<String> directoryTrouble() {
        Path journal = plan.settings().storage().journal();
        return !plan.is(Role.COORDINATOR) || Files.isWritable(journal)
                ? Optional.empty()
                : Optional.of("the directory " + journal + " of the journal is gone, or cannot be written");
    }

    private Optional<String> diskTrouble() {
        return disks.entrySet().stream()
                .filter(disk -> disk.getValue().isAtLeast(SpaceLevel.NO_ADMISSION))
                .findFirst()
                .map(disk -> "the disk of akkord.storage." + disk.getKey() + " has "
                        + (disk.getValue().freeBytes() >> 20) + " MiB free, too little for a limit of "
                        + (plan.settings().storage().limits().admission() >> 20)
                        + " MiB (akkord.storage.stop-admission-below)");
    }
}
