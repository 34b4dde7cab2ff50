package io.akkord.actors.admin;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.Members;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.actors.statistics.Statistics;
import io.akkord.core.allocation.PoolUse;
import io.akkord.execution.clock.AwakeClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds out what the pools use, which only the coordinator with the allocator knows. Safe for use by several threads. */
public final class PoolReports implements Extension {
    private static final int MOST_POOLS = 400;
    private static final Duration FRESH = Duration.ofSeconds(1);
    /** An older length of the queue refuses nobody. */
    private static final Duration BELIEVED = Duration.ofSeconds(30);

    private final ActorSystem<?> system;
    private final Statistics statistics;
    private boolean isAsking;
    private long answeredNanos = AwakeClock.nanoTime();
    private Map<String, Integer> queuedElsewhere = Map.of();

    private PoolReports(ActorSystem<?> system) {
        this.system = system;
        this.statistics = Statistics.get(system);
    }

    public static PoolReports get(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    /** Returns the last known number of queued graphs by pool, without waiting. Other nodes are asked only while somebody calls this. */
    public Map<String, Integer> queuedGraphs() {
        List<PoolUse> own = statistics.poolUse();
        return own.isEmpty() && !Addresses.isAlone(system) ? queuedElsewhere() : queuedIn(own);
    }

    private synchronized Map<String, Integer> queuedElsewhere() {
        if (!isAsking && AwakeClock.isOver(FRESH, answeredNanos)) {
            isAsking = true;
            ofAll(false).thenAccept(this::learn);
        }
        return AwakeClock.isOver(BELIEVED, answeredNanos) ? Map.of() : queuedElsewhere;
    }

    private synchronized void learn(AdminReply reply) {
        isAsking = false;
        answeredNanos = AwakeClock.nanoTime();
        queuedElsewhere = reply instanceof AdminReply.Pools known ? queuedIn(known.pools()) : Map.of();
    }

    private static Map<String, Integer> queuedIn(List<PoolUse> pools) {
        Map<String, Integer> queued = new HashMap<>();
        for (PoolUse use : pools) {
            if (use.queuedGraphs() > 0) {
                queued.put(use.pool(), use.queuedGraphs());
            }
        }
        return queued;
    }

    CompletionStage<AdminReply> answer(AdminCommand.GetPools get) {
        if (get.ofAll() && statistics.poolUse().isEmpty() && !Addresses.isAlone(system)) {
            return ofAll(get.withHistory());
        }
        return CompletableFuture.completedStage(new AdminReply.Pools(
                statistics.poolUse().stream()
                        .sorted(Comparator.comparingInt(PoolUse::queuedGraphs)
                                .thenComparingDouble(PoolUse::slots)
                                .reversed())
                        .limit(MOST_POOLS)
                        .sorted(Comparator.comparing(PoolUse::pool))
                        .toList(),
                get.withHistory() ? statistics.poolHistory().series(System.currentTimeMillis()) : List.of()));
    }

    private CompletionStage<AdminReply> ofAll(boolean withHistory) {
        return NodeSurvey.all(Members.coordinators(system).stream().map(node -> ask(node, withHistory)))
                .thenApply(replies -> replies.stream()
                        .max(Comparator.comparingInt(PoolReports::relevance))
                        .orElseGet(() -> new AdminReply.Failed("the cluster has no coordinator yet; try again")));
    }

    /** A silent coordinator may have the allocator, so its silence must not look like an idle cluster. */
    private static int relevance(AdminReply reply) {
        if (!(reply instanceof AdminReply.Pools known)) {
            return 2;
        }
        return known.pools().isEmpty() ? Math.min(1, known.history().size()) : 3;
    }

    private CompletionStage<AdminReply> ask(Address node, boolean withHistory) {
        return new NodeSurvey(system)
                .ask(node, replyTo -> new AdminCommand.GetPools(false, withHistory, replyTo))
                .exceptionally(silence -> new AdminReply.Failed(
                        "the coordinator at " + Addresses.of(node) + " did not report its pools; try again"));
    }

    private static final class Id extends ExtensionId<PoolReports> {
        private static final Id INSTANCE = new Id();

        @Override
        public PoolReports createExtension(ActorSystem<?> system) {
            return new PoolReports(system);
        }
    }
}
