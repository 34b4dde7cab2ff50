package io.akkord.cluster.check;

import akka.actor.typed.ActorSystem;
import io.akkord.actors.membership.Members;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.execution.checkpoint.CheckpointException;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.StoreMarker;
import io.akkord.execution.checkpoint.StoreRows;
import io.akkord.execution.rows.FileRows;
import io.akkord.execution.rows.StoreDatabase;
import io.akkord.execution.transfer.RowClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a node's checkpoint store is that of its coordinators. A result that is stored anywhere else would be recorded as durable,
 * and never found. A worker with another store still runs what needs none. Safe for use by several threads.
 */
public final class SharedStore {

    private static final Logger LOG = LoggerFactory.getLogger(SharedStore.class);

    private final NodePlan plan;
    private final @Nullable StoreMarker marker;
    private @Nullable CoordinatorStores stores;
    private volatile List<HostPort> coordinators = List.of();
    private volatile CompletableFuture<Optional<Finding>> mismatch =
            CompletableFuture.completedFuture(Optional.empty());

    /** A coordinator that others can join leaves its marker. */
    public SharedStore(NodePlan plan) {
        this.plan = plan;
        this.marker = plan.is(Role.COORDINATOR) && !plan.isAlone() ? mark(plan) : null;
    }

    /** Coordinators over one database may have the same settings, if these leave the port open. */
    private static @Nullable StoreMarker mark(NodePlan plan) {
        boolean hasTwins = plan.port() == 0 && plan.database().isPresent();
        try {
            return StoreMarker.place(place(plan), hasTwins ? UUID.randomUUID() : Greeter.identity(plan));
        } catch (IOException | CheckpointException e) {
            LOG.warn("nodes cannot find out whether they share {} with this one: {}", place(plan), e.toString());
            return null;
        }
    }

    private synchronized void keep(StoreMarker own) {
        try {
            own.keepIn(place(plan));
        } catch (IOException | CheckpointException e) {
            LOG.debug("the marker in {} cannot be maintained: {}", place(plan), e.toString());
        }
    }

    private static StoreLocation place(NodePlan plan) {
        return plan.settings().storage().checkpoints();
    }

    /** Lets the node reach the coordinators of a new actor system. */
    synchronized void follow(ActorSystem<?> system) {
        StoreDatabase database = place(plan).database();
        if (database == null) {
            return;
        }
        if (stores == null) {
            stores = new CoordinatorStores(plan, system);
        }
        stores.follow(system);
        database.compareWith(stores);
        if (!plan.is(Role.COORDINATOR)) {
            CoordinatorStores servers = stores;
            RowClient rows = new RowClient(plan.settings().transfer().handshake(), servers);
            Members.onCoordinatorRemoved(system, left -> servers.forget(left).ifPresent(rows::abandon));
            database.connect(rows);
        }
    }

    /** Whether this is a coordinator whose database holds results. */
    boolean servesRows() {
        StoreDatabase database = place(plan).database();
        return plan.is(Role.COORDINATOR) && database != null && (database.isDefault() || database.wasUsed());
    }

    /** If that is not known yet, a task that has to wait gives the warning later. */
    private boolean needsDirectory() {
        try {
            return StoreRows.of(place(plan)).isEmpty();
        } catch (StoreAwayException unknown) {
            return false;
        }
    }

    /** For who is about to look for it. If it is gone, it is back for a second look. */
    Optional<StoreMarker> marker() {
        if (marker != null) {
            DaemonThreads.start("akkord-check", () -> keep(marker));
        }
        return Optional.ofNullable(marker);
    }

    /**
     * Begins to compare, and returns.
     *
     * @param warn is told if the stores differ
     */
    public synchronized void compareWith(List<HostPort> others, Consumer<String> warn) {
        coordinators = others;
        mismatch = mismatch.thenApplyAsync(
                before -> {
                    Optional<Finding> now = look(before);
                    if (needsDirectory()) {
                        now.map(Finding::text).ifPresent(warn);
                    }
                    return now;
                },
                DaemonThreads.executor("akkord-check"));
    }

    /**
     * For who is about to store a result; waits for a comparison that is under way. The store may have been mounted since.
     *
     * @throws StoreAwayException if coordinators would not find it
     */
    public void require() {
        Optional<Finding> known = mismatch.join();
        if (known.isEmpty()) {
            return;
        }
        Optional<Finding> now = look(known);
        if (now.isPresent()) {
            throw new StoreAwayException(now.get().text(), null);
        }
        mismatch = CompletableFuture.completedFuture(now);
    }

    /** What nobody tells stays as it was. */
    private Optional<Finding> look(Optional<Finding> before) {
        List<Finding> findings = CoordinatorProbe.ofNode(plan, CoordinatorProbe.PATIENCE).all(coordinators).stream()
                .map(visit -> compare(plan, visit))
                .toList();
        boolean confirmed = findings.stream().anyMatch(finding -> finding.verdict() == Finding.Verdict.OK);
        return Finding.firstFailure(findings).or(() -> confirmed ? Optional.empty() : before);
    }

    /** Checks that a node with this plan can exchange results with the coordinator that was visited. */
    public static Finding check(NodePlan plan, ProbeResult visit) {
        Finding directory = compare(plan, visit);
        boolean hasRows = visit.greeting().flatMap(Greeting::servesRows).orElse(false);
        StoreDatabase database = place(plan).database();
        if (!directory.isFailure() || !hasRows || database == null || !database.isDefault()) {
            return directory;
        }
        return Check.SHARED_CHECKPOINTS.ok(
                visit.coordinator() + " keeps results and sent code of up to " + (FileRows.MOST_BYTES >> 20)
                        + " MiB each in the database. Larger data and the keyed state of streams would need a shared akkord.storage.checkpoints");
    }

    /** Looks for the marker of the coordinator that was visited. */
    static Finding compare(NodePlan plan, ProbeResult visit) {
        Optional<StoreMarker> its = visit.greeting().flatMap(Greeting::marker);
        if (its.isEmpty()) {
            return visit.untold(Check.SHARED_CHECKPOINTS);
        }
        try {
            return its.get().isIn(place(plan))
                    ? Check.SHARED_CHECKPOINTS.ok(visit.coordinator() + " has " + place(plan) + " too")
                    : Check.SHARED_CHECKPOINTS.failed(place(plan) + " is not the checkpoint store of the coordinator "
                            + visit.coordinator()
                            + ", so the nodes cannot exchange large results and uploaded code. Give all"
                            + " nodes the same akkord.storage.checkpoints, a shared directory or a"
                            + " bucket; on one machine the same --directory will do");
        } catch (IOException | CheckpointException e) {
            return Check.SHARED_CHECKPOINTS.warning("the marker of " + visit.coordinator() + " in " + place(plan)
                    + " cannot be read (" + e + "); give this user read access to the entire store");
        }
    }
}
