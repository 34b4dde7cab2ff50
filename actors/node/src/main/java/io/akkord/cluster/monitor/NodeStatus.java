package io.akkord.cluster.monitor;

import akka.actor.typed.ActorSystem;
import io.akkord.actors.NodeRuntime;
import io.akkord.actors.statistics.Statistics;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.api.Results;
import io.akkord.persistence.store.LeaseFence;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current phase of a node, and the components that know more about its health. The node tells; whoever
 * watches it asks.
 */
public final class NodeStatus {
    /** What runs on one actor system. */
    public record Incarnation(NodeRuntime runtime, Statistics statistics, LeaseFence fence) {}

    private volatile boolean watched;
    private volatile @Nullable WorkerHost host;
    private volatile @Nullable Incarnation life;
    private volatile boolean leaving;
    private volatile @Nullable String end;

    void watch() {
        watched = true;
    }

    public void hosts(WorkerHost worker) {
        host = worker;
    }

    /** Has the actors started on a system, after it was told whether to count. */
    public NodeRuntime lives(ActorSystem<?> system, Supplier<NodeRuntime> start) {
        if (!watched) {
            return start.get();
        }
        Statistics statistics = Statistics.get(system);
        statistics.keep();
        NodeRuntime runtime = start.get();
        life = new Incarnation(runtime, statistics, LeaseFence.of(system));
        return runtime;
    }

    /** The actors have stopped; others may follow. */
    public void stopped() {
        life = null;
    }

    public void leaves() {
        leaving = true;
    }

    /** @param ended fails if the node has to end by itself */
    public void endsWith(CompletionStage<Void> ended) {
        ended.exceptionally(failure -> {
            end = String.valueOf(Results.causeOf(failure).getMessage());
            return null;
        });
    }

    /** Empty unless the node is a worker. */
    public Optional<WorkerHost> host() {
        return Optional.ofNullable(host);
    }

    /** Empty while the node is in no cluster. */
    public Optional<Incarnation> life() {
        return Optional.ofNullable(life);
    }

    public boolean isLeaving() {
        return leaving;
    }

    /** Why the node has ended by itself, if it has. */
    public Optional<String> end() {
        return Optional.ofNullable(end);
    }
}
