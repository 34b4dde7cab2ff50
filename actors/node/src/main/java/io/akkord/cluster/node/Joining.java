package io.akkord.cluster.node;

import akka.actor.typed.ActorSystem;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.cluster.check.Check;
import io.akkord.cluster.check.CoordinatorProbe;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.check.Greeter;
import io.akkord.cluster.check.ProbeResult;
import io.akkord.cluster.check.ReverseConnectionCheck;
import io.akkord.cluster.check.SharedStore;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.Units;
import io.akkord.execution.log.Notice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What goes with each join of a node: it follows what discovery lists, says why it has to wait, and compares its checkpoint store
 * once it is in.
 */
final class Joining {

    /** Most joins are over by then. */
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    private static final Duration WAY_BACK_PATIENCE = Duration.ofSeconds(3);
    private static final Duration REPEAT_AFTER = Duration.ofMinutes(1);

    private final NodePlan plan;
    private final NodeActors actors;
    private final CoordinatorProbe probe;
    private final SharedStore store;
    private volatile List<HostPort> coordinators;
    private volatile boolean wasMember;
    private volatile @Nullable Finding obstacle;
    private volatile long saidNanos;

    Joining(NodePlan plan, NodeActors actors, Optional<NodeActors.Host> host) {
        this.plan = plan;
        this.actors = actors;
        this.coordinators = plan.join();
        this.probe = CoordinatorProbe.ofNode(plan, CoordinatorProbe.PATIENCE);
        this.store = new SharedStore(plan);
        host.ifPresent(this::guard);
    }

    /** Lets a worker store results only in the store that its coordinators use. */
    void guard(NodeActors.Host worker) {
        worker.beforeStoring(store::require);
    }

    /** Before the system joins: lets it tell others what node it is. */
    void introduce(ActorSystem<?> system) {
        if (!plan.isAlone()) {
            Greeter.of(system).introduce(plan, store);
        }
    }

    /** Explains the wait until the node is up; fails if waiting cannot help, and never completes otherwise. */
    CompletableFuture<Void> watch(ActorSystem<?> system, CompletableFuture<Void> up) {
        if (plan.isAlone()) {
            return new CompletableFuture<>();
        }
        CompletableFuture<Void> refused = JoinRefusal.watch(system, this::coordinators, actors);
        CompletableFuture<?> over = CompletableFuture.anyOf(up, Stages.detach(system.getWhenTerminated()));
        if (plan.joinsOthers()) {
            DaemonThreads.startVirtual("akkord-check", () -> explain(system, over, refused));
        }
        return refused;
    }

    private void explain(ActorSystem<?> system, CompletableFuture<?> over, CompletableFuture<Void> refused) {
        if (plan.discovers() && !plan.needsLease() && !coordinators.isEmpty()) {
            // The discovery may be unavailable while the former coordinators still run.
            ActorSystems.join(system, coordinators);
        }
        List<HostPort> tried = discover(system, over, plan.join());
        while (!isDoneSoon(over)) {
            tried = discover(system, over, tried);
            if (tried.isEmpty()) {
                continue;
            }
            ProbeResult visit = probe.best(tried);
            if (visit.outcome() == ProbeResult.Outcome.REFUSED && mayGiveUp()) {
                refused.completeExceptionally(visit.refusal());
                return;
            }
            Finding finding =
                    visit.failure().orElseGet(() -> ReverseConnectionCheck.check(system, visit, WAY_BACK_PATIENCE));
            if (!finding.isFailure()) {
                obstacle = null;
            } else if (!over.isDone()) {
                say(finding);
            }
        }
    }

    /** Has the system try the coordinators of this moment, unless it does already, and gives them; none if they are not known. */
    private List<HostPort> discover(ActorSystem<?> system, CompletableFuture<?> over, List<HostPort> tried) {
        if (!plan.discovers()) {
            return tried;
        }
        try {
            List<HostPort> found = plan.coordinators();
            if (!found.isEmpty() && !found.equals(tried) && !over.isDone()) {
                coordinators = found;
                if (!plan.needsLease()) {
                    ActorSystems.join(system, found);
                }
            }
            return found;
        } catch (ClusterUnavailableException e) {
            if (!over.isDone() && !(plan.needsLease() && plan.discoversInDatabase())) {
                say(Check.DISCOVERY.failed(String.valueOf(e.getMessage())));
            }
            return List.of();
        }
    }

    boolean wasMember() {
        return wasMember;
    }

    /** Those that were tried last. */
    List<HostPort> coordinators() {
        return coordinators;
    }

    private static boolean isDoneSoon(CompletableFuture<?> future) {
        return Delays.completeOnTimeout(
                        future.handle((value, failure) -> true), false, LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** A former member has results to lose, and among coordinators it may be the other one that is set up wrongly. */
    private boolean mayGiveUp() {
        return !wasMember && !plan.is(Role.COORDINATOR);
    }

    private void say(Finding finding) {
        boolean isNew = !finding.equals(obstacle);
        obstacle = finding;
        if (isNew || System.nanoTime() - saidNanos > REPEAT_AFTER.toNanos()) {
            saidNanos = System.nanoTime();
            Notice.give("waiting to join: " + finding.text());
        }
    }

    /** The node is a member, and has not stored anything as such. */
    void joined(ActorSystem<?> system) {
        wasMember = true;
        obstacle = null;
        if (!plan.isAlone() && (plan.is(Role.WORKER) || plan.is(Role.COORDINATOR))) {
            String meanwhile =
                    plan.is(Role.WORKER) ? ". Until then, tasks whose results must be stored wait on this worker" : "";
            store.compareWith(MembershipWatch.otherCoordinators(system), why -> Notice.give(why + meanwhile));
        }
    }

    /** For when the node has waited as long as it may. */
    ClusterUnavailableException timedOut() {
        Optional<Finding> why = Optional.ofNullable(obstacle)
                .or(() -> coordinators.isEmpty()
                        ? Optional.empty()
                        : probe.best(coordinators).failure());
        return new ClusterUnavailableException("no coordinator answered at " + coordinators + " for "
                + Units.show(plan.settings().worker().orphanTimeout()) + " (akkord.worker.orphan-timeout): "
                + why.map(Finding::text).orElse("\"akkord doctor\" with the options of this node looks for the cause"));
    }
}
