package io.akkord.cluster.node;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.membership.Members;
import io.akkord.actors.node.FatalErrors;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.api.AkkordException;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.Units;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.persistence.lease.JournalLease;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the incarnations of a node: one actor system after the other in the same process, over the same worker host.
 *
 * <p>A worker whose coordinator is gone cannot stay a member, and Akka lets no actor system join twice. So when no
 * coordinator can be reached, or the split brain resolver ended the system, a new system is made and joins as soon as a
 * coordinator answers; slots, running tasks and results stay in the host. A coordinator that was ended this way comes
 * back from its journal. A node that cannot stay up, or finds no coordinator for {@code orphan-timeout}, ends.
 */
final class NodeLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);
    private static final int RENEWALS_A_MINUTE = 20;
    private static final long PAUSE_MILLIS = 500;
    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    /**
     * One actor system with what runs on it.
     *
     * @param exitHook ends the node when the JVM ends; Akka keeps the connections open until it has run
     * @param lease of a coordinator with a shared journal
     */
    private record Incarnation(
            ActorSystem<?> system,
            NodeActors.Running running,
            CompletableFuture<Void> cutOff,
            CompletableFuture<Error> failure,
            Cancellable exitHook,
            Optional<JournalLease> lease) {

        boolean hasFailed() {
            return failure.isDone();
        }

        /** Completes when this life is over: without a coordinator, or ended by the cluster. */
        CompletableFuture<Object> over() {
            return CompletableFuture.anyOf(
                    cutOff,
                    failure,
                    running.orphaned().toCompletableFuture(),
                    running.askedToLeave().toCompletableFuture(),
                    Stages.detach(system.getWhenTerminated()));
        }
    }

    private final NodePlan plan;
    private final NodeSettings settings;
    private final NodeActors actors;
    private final NodeActors.Hosts hosts;
    private final AbandonedGraphs leftovers;
    private final Joining joining;
    private final Runnable close;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Deque<Long> renewals = new ArrayDeque<>();
    private @Nullable Incarnation life;

    /** Whether the previous life was ended by an error, which a task that runs again might cause once more. */
    private boolean followsError;
    /** What the latest life runs, or ran: from one to the next goes what clients here wait for. */
    private volatile NodeActors.@Nullable Running latest;

    /** @param close closes the node: for when the JVM ends while it is running, or somebody wants it to leave */
    NodeLifecycle(
            NodePlan plan,
            NodeSettings settings,
            NodeActors actors,
            NodeActors.Hosts hosts,
            AbandonedGraphs leftovers,
            Runnable close) {
        this.close = close;
        this.plan = plan;
        this.settings = settings;
        this.actors = actors;
        this.hosts = hosts;
        this.leftovers = leftovers;
        this.joining = new Joining(plan, actors, hosts.current());
    }

    /** Begins the first life and waits until it is a member of the cluster, and its worker is known there. */
    void begin(ActorSystem<Void> system) {
        Incarnation first = beginOnce(system, deadline());
        life = first;
        Thread thread = new Thread(this::watch, "akkord-node");
        thread.setDaemon(true);
        thread.start();
        if (hosts.current().isPresent() && plan.joinsOthers()) {
            awaitRegistration(first);
        }
    }

    /**
     * Whoever replaces workers ends the next one when this one is up. A coordinator that has not heard of this one by then
     * lets the other go with its results, as the last worker. One that does not answer holds nobody back for long.
     */
    private void awaitRegistration(Incarnation first) {
        waitFor(Delays.completeOnTimeout(
                CompletableFuture.anyOf(first.running().registered().toCompletableFuture(), closing, first.over()),
                false,
                settings.worker().orphanAfter().toNanos(),
                TimeUnit.NANOSECONDS));
    }

    ClusterAccess access() {
        NodeActors.Running running = latest;
        if (running == null) {
            throw new AkkordException("the node has not started");
        }
        return running.access();
    }

    HostPort address() {
        return ActorSystems.address(present().system());
    }

    /** Completes when the node has ended, exceptionally if it ended by itself. */
    CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
    }

    /** Ends the node, gracefully where others are served by that. */
    void end() {
        closing.complete(null);
        synchronized (this) {
            if (life != null) {
                end(life);
                life = null;
            }
        }
        closeAccess();
        ended.complete(null);
    }

    /** Whoever still waits for an answer gets none. */
    private void closeAccess() {
        NodeActors.Running running = latest;
        if (running != null) {
            running.access().close();
        }
    }

    private synchronized Incarnation present() {
        if (life == null) {
            throw new AkkordException("the node is not in a cluster at the moment");
        }
        return life;
    }

    private void watch() {
        try {
            while (!closing.isDone()) {
                Incarnation now = present();
                HeapReserve.retry(() -> waitFor(CompletableFuture.anyOf(closing, now.over(), illness())));
                HeapReserve.awaitRoom();
                if (!closing.isDone()) {
                    take(now);
                }
            }
        } catch (RuntimeException | Error e) {
            HeapReserve.backOff();
            HeapReserve.retry(() -> stop(e));
        }
    }

    private void stop(Throwable cause) {
        if (!closing.isDone()) {
            String why = cause instanceof Error ? cause.toString() : String.valueOf(cause.getMessage());
            LOG.error("the node is stopping: {}", why);
            NodeActors.Running running = latest;
            if (running != null) {
                running.fail("the session's node has stopped: " + why);
            }
            closeAccess();
            ended.completeExceptionally(cause);
        }
    }

    /** A coordinator stays: its graphs need it more than a healthy worker. */
    private CompletableFuture<String> illness() {
        return hosts.current()
                .filter(_ -> !plan.is(Role.COORDINATOR))
                .map(host -> host.unwell().toCompletableFuture())
                .orElseGet(CompletableFuture::new);
    }

    /** Something has happened to the present life that is not the node's own end. */
    private void take(Incarnation now) {
        if (now.running().askedToLeave().toCompletableFuture().isDone()) {
            LOG.info("the node was asked to leave");
            close.run();
        } else if (illness().isDone()) {
            String why = illness().join();
            LOG.error("the worker is unhealthy: {}; it receives no more tasks", why);
            drain(now.running());
            throw new AkkordException("the worker is unhealthy: " + why
                    + ". Its process exits; restart it, and make these tasks stop when they are interrupted");
        } else {
            HeapReserve.retry(() -> LOG.warn("{}", lost(now)));
            renew();
        }
    }

    private String lost(Incarnation now) {
        return now.lease()
                .map(lease ->
                        "this coordinator gives up its graphs: " + lease.lost().getNow("it has lost its cluster")
                                + ". It continues as soon as it gets a new lease")
                .orElse(
                        plan.isAlone()
                                ? "the actor system has failed; the node starts a new one and continues from its journal"
                                : "the node lost its cluster; it starts a new actor system and joins again");
    }

    private synchronized void renew() {
        requireStable();
        Incarnation old = present();
        life = null;
        HeapReserve.retry(() -> {
            followsError = old.hasFailed() || hosts.isBroken();
            old.exitHook().cancel();
            old.running().close();
            ActorSystems.abandon(old.system());
            old.lease().ifPresent(JournalLease::close);
        });
        life = begin(plan.needsLease() ? AwakeClock.nanoTime() + FOR_EVER.toNanos() : deadline());
    }

    /** Tries until the deadline: a fixed port may still be taken by the system before, and a task may fill the heap. */
    private Incarnation begin(long deadline) {
        while (true) {
            try {
                if (hosts.replaceIfBroken()) {
                    LOG.warn(
                            "the worker ran out of memory in its own work, and is replaced; its unrecorded tasks run again");
                    hosts.current().ifPresent(joining::guard);
                }
                return beginOnce(ActorSystems.create(plan), deadline);
            } catch (OutOfMemoryError e) {
                HeapReserve.backOff();
                if (closing.isDone() || AwakeClock.nanoTime() - deadline > 0) {
                    throw e;
                }
            } catch (NodeStartException e) {
                if (closing.isDone() || AwakeClock.nanoTime() - deadline > 0) {
                    throw e;
                }
                LOG.warn("{}", e.getMessage());
                pause();
            }
        }
    }

    private Incarnation beginOnce(ActorSystem<Void> system, long deadline) {
        Optional<Incarnation> joined = join(system, deadline);
        while (joined.isEmpty()) {
            joined = join(ActorSystems.create(plan), deadline);
        }
        return joined.get();
    }

    /** Returns nothing if the system was cut off while it joined, for example because the last member has left. */
    private Optional<Incarnation> join(ActorSystem<Void> system, long deadline) {
        Optional<JournalLease> lease = Optional.empty();
        try {
            joining.introduce(system);
            MembershipWatch membership = ActorSystems.join(system, plan);
            CompletableFuture<Void> up = membership.up();
            CompletableFuture<?> refused = joining.watch(system, up);
            if (plan.needsLease()) {
                lease = Optional.of(startLease(system, membership, refused));
            }
            waitFor(
                    CompletableFuture.anyOf(
                            up, closing, refused, membership.cutOff(), Stages.detach(system.getWhenTerminated())),
                    deadline);
            if (!up.isDone() && membership.cutOff().isDone()) {
                ActorSystems.abandon(system);
                lease.ifPresent(JournalLease::close);
                return Optional.empty();
            }
            if (!up.isDone()) {
                throw new NodeStartException("the actor system ended while it joined " + joining.coordinators(), null);
            }

            joining.joined(system);
            NodeActors.Running running = startActors(system);
            return Optional.of(new Incarnation(
                    system,
                    running,
                    membership.cutOff(),
                    FatalErrors.firstOf(system).toCompletableFuture(),
                    ActorSystems.atExit(system, close),
                    lease));
        } catch (RuntimeException | OutOfMemoryError e) {
            HeapReserve.awaitRoom();
            ActorSystems.abandon(system);
            lease.ifPresent(JournalLease::close);
            throw e;
        }
    }

    /** A node that has been running is never refused, because its program could not start it again. */
    private JournalLease startLease(ActorSystem<?> system, MembershipWatch membership, CompletableFuture<?> refused) {
        JournalLease lease = CoordinatorPeers.startLease(system, plan, membership.up(), joining);
        lease.lost().minimalCompletionStage().thenRun(() -> membership.cutOff().complete(null));
        lease.refused().thenAccept(refusal -> {
            if (latest == null) {
                refused.completeExceptionally(new NodeStartException(String.valueOf(refusal.getMessage()), null));
            } else {
                LOG.warn("{}", refusal.getMessage());
            }
        });
        return lease;
    }

    /** The cluster may have put the node out again meanwhile, which ends the actor system. */
    private NodeActors.Running startActors(ActorSystem<?> system) {
        try {
            NodeActors.Running before = latest;
            if (followsError) {
                HeapReserve.beginCalm();
            }
            NodeActors.Running next = before == null
                    ? actors.start(system, settings, hosts.current(), leftovers)
                    : before.startAgain(system, hosts.current());
            latest = next;
            return next;
        } catch (IllegalStateException e) {
            throw new NodeStartException("the actor system ended while its actors were started", e);
        }
    }

    private void end(Incarnation old) {
        old.exitHook().cancel();
        old.running().endCalls().toCompletableFuture().join();
        boolean alone = plan.is(Role.COORDINATOR)
                && (!plan.joinsOthers()
                        || (plan.discoversInDatabase()
                                && Members.all(old.system()).size() <= 1));
        if (!alone) {
            drain(old.running());
        }
        old.running().settle().toCompletableFuture().join();
        old.running().close();
        if (alone) {
            ActorSystems.abandon(old.system());
        } else {
            ActorSystems.leave(old.system());
        }
        old.lease().ifPresent(JournalLease::close);
    }

    /** Lets running tasks end, and others take what only this worker has. */
    private void drain(NodeActors.Running running) {
        Duration patience = settings.worker().leaveTimeout();
        try {
            AwakeClock.get(running.drain().toCompletableFuture(), patience);
        } catch (TimeoutException e) {
            LOG.warn(
                    "the worker leaves after {} (akkord.worker.leave-timeout), although it still has"
                            + " running tasks or results that no other worker has copied; they are recomputed if"
                            + " needed",
                    Units.show(patience));
        } catch (ExecutionException e) {
            LOG.warn("the worker leaves immediately", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A node that starts again and again does harm: better it ends, and says so. */
    private void requireStable() {
        long now = System.nanoTime();
        renewals.addLast(now);
        while (now - renewals.getFirst() > TimeUnit.MINUTES.toNanos(1)) {
            renewals.removeFirst();
        }
        if (renewals.size() > RENEWALS_A_MINUTE) {
            throw new AkkordException("the node's actor system ended more than " + RENEWALS_A_MINUTE
                    + " times within a minute; the log says why");
        }
    }

    private long deadline() {
        return AwakeClock.nanoTime() + settings.worker().orphanTimeout().toNanos();
    }

    private void waitFor(CompletableFuture<?> future, long deadline) {
        try {
            AwakeClock.get(future, Duration.ofNanos(deadline - AwakeClock.nanoTime()));
        } catch (TimeoutException e) {
            throw joining.timedOut();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AkkordException refusal) {
                throw refusal;
            }
            throw new AkkordException("the actor system failed: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AkkordException("interrupted while waiting for the cluster", e);
        }
    }

    private static void waitFor(CompletableFuture<?> future) {
        future.handle((value, failure) -> value).join();
    }

    private void pause() {
        try {
            closing.get(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("trying again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
