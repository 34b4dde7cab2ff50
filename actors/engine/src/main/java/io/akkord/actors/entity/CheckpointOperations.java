package io.akkord.actors.entity;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.execution.checkpoint.CheckpointStore;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operations of a node's supervisors on the checkpoint store. They run at once for a directory and on other
 * threads for a bucket or a database, so that a server which does not answer delays no graph. What is asked for one id is done in
 * that order, also across its lives. Safe for use by several threads.
 */
public final class CheckpointOperations {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointOperations.class);
    private static final CompletableFuture<Void> NONE = CompletableFuture.allOf();

    private final CheckpointStore store;
    private final Executor executor;
    private final Map<GraphId, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

    public CheckpointOperations(CheckpointStore store, ActorSystem<?> system) {
        this.store = store;
        this.executor = store.isRemote()
                ? system.dispatchers().lookup(DispatcherSelector.fromConfig(dispatcher()))
                : Runnable::run;
    }

    /** For what else waits for the store. Supervisors wait for Akka's blocking one, which a bucket must not fill. */
    public String dispatcher() {
        return store.isRemote() ? "akkord.dispatchers.bucket" : HistoryEraser.BLOCKING;
    }

    public CheckpointStore store() {
        return store;
    }

    /** Completes when the chore is done, or with what it threw. */
    public CompletableFuture<Void> run(GraphId graph, Runnable chore) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        CompletableFuture<Void> before = last.put(graph, over);
        return (before == null ? NONE : before)
                .thenRunAsync(
                        () -> {
                            try {
                                chore.run();
                            } finally {
                                last.remove(graph, over);
                                over.complete(null);
                            }
                        },
                        executor);
    }

    /** As {@link #run}, for a chore whose failure costs nothing but space. */
    public void tidy(GraphId graph, Runnable chore) {
        CompletionStage<Void> done = run(graph, chore);
        done.whenComplete((nothing, error) -> {
            if (error != null) {
                LOG.warn(
                        "stored results of graph {} could not be deleted: {}",
                        graph,
                        Results.causeOf(error).getMessage());
            }
        });
    }
}
