package io.akkord.actors.index;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.entity.CheckpointOperations;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.core.catalogue.Catalogue;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.StatusReport;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.chain.HighWaterMarkFiles;
import io.akkord.persistence.replay.LocalSnapshots;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.Tombstone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prunes the graphs of one coordinator. All that are asked for while it is busy share the writes of the next batch.
 *
 * <p>A request comes from the actor that stands for the graph in the cluster, which takes no other command until it has
 * the outcome. So nobody reads, resumes or begins a graph while its files are deleted. The first write stores the name
 * and the tombstone together; if the rest is broken off, the next supervisor of the graph completes it. Safe for use by
 * several threads.
 */
public final class GraphPruner {

    private static final long PATIENCE_SECONDS = 30;
    private static final Logger LOG = LoggerFactory.getLogger(GraphPruner.class);

    /** How a request has ended. */
    enum Outcome {
        GONE,
        /** The graph may be as it was, or be pruned in part. Its history has to be read again. */
        UNSURE
    }

    /** Gives no plan if the graph may not be pruned, or if its history exceeds the bounds. */
    private interface Planner {
        CompletionStage<Optional<PruningPlan>> within(HistoryReading.Bounds bounds);
    }

    private record Request(GraphId graph, Planner plan, CompletableFuture<Outcome> done) {}

    private record Step(Runnable action) implements NoSerializationVerificationNeeded {}

    private final Supplier<GraphIndex> index;
    private final NodeSettings settings;
    private final CheckpointOperations chores;
    private final ObjLongConsumer<GraphId> pruned;

    /** It is an actor, so that no file is touched once the actor system has ended. */
    private final Executor disk;

    private final Deque<Request> waiting = new ArrayDeque<>();
    private boolean isBusy;

    /**
     * Starts the pruner.
     *
     * @param index is asked for when a graph is pruned, which only happens on a coordinator
     * @param pruned is told each graph that is gone, and its last epoch
     */
    public GraphPruner(
            ActorSystem<?> system,
            Supplier<GraphIndex> index,
            NodeSettings settings,
            CheckpointOperations chores,
            ObjLongConsumer<GraphId> pruned) {
        this.index = index;
        this.settings = settings;
        this.chores = chores;
        this.pruned = pruned;
        ActorRef<Step> actor = system.systemActorOf(
                Behaviors.receiveMessage(step -> {
                    step.action().run();
                    return Behaviors.same();
                }),
                "akkord-pruner-" + UUID.randomUUID(),
                DispatcherSelector.blocking());
        this.disk = action -> actor.tell(new Step(action));
    }

    /** Prunes a graph whose supervisor has made the plan. */
    CompletableFuture<Outcome> prune(GraphId graph, CompletionStage<PruningPlan> plan) {
        return request(graph, bounds -> plan.thenApply(Optional::of));
    }

    /** Prunes a graph that has no supervisor, if it has ended. */
    CompletableFuture<Outcome> prune(GraphId graph) {
        return request(
                graph,
                bounds -> HistoryReading.of(index.get(), settings.storage(), graph, bounds, disk)
                        .thenCompose(reading -> reading.filter(read -> mayGo(graph, read.state()))
                                .map(read -> PruningPlan.of(graph, read.state(), read.head(), settings, read::values)
                                        .thenApply(Optional::of))
                                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()))));
    }

    private boolean mayGo(GraphId graph, GraphView state) {
        return state.isEnded() && !mayHaveBodies(graph, state, settings);
    }

    /** Whether bodies may not have noticed the graph's end yet: their results would pass for those of its successor. */
    public static boolean mayHaveBodies(GraphId graph, GraphView state, NodeSettings settings) {
        long sinceEnd = System.currentTimeMillis() - state.endedMillis();
        return Math.abs(sinceEnd) < settings.untilBodiesEnd().toMillis()
                && StatusReport.of(state, graph, 0, Optional.empty()).dispatched() > 0;
    }

    private synchronized CompletableFuture<Outcome> request(GraphId graph, Planner plan) {
        Request request = new Request(graph, plan, new CompletableFuture<>());
        waiting.add(request);
        if (!isBusy) {
            isBusy = true;
            disk.execute(this::nextBatch);
        }
        return request.done();
    }

    private synchronized List<Request> take() {
        List<Request> batch = new ArrayList<>();
        while (!waiting.isEmpty() && batch.size() < Catalogue.PRUNING_BATCH) {
            batch.add(waiting.remove());
        }
        isBusy = !batch.isEmpty();
        return batch;
    }

    private void nextBatch() {
        List<Request> batch = take();
        if (batch.isEmpty()) {
            return;
        }
        plans(batch)
                .thenCompose(plans -> giveUp(plans))
                .thenComposeAsync(this::deleteFiles, disk)
                .thenCompose(this::deleteHistories)
                .whenCompleteAsync((gone, error) -> end(batch, gone == null ? List.of() : gone, error), disk);
    }

    /**
     * Small histories are read together: each read waits behind the commits of running graphs, so one at a time they would be pruned
     * more slowly than a busy coordinator makes them. The others are read one at a time, which bounds the memory.
     */
    private CompletionStage<List<PruningPlan>> plans(List<Request> batch) {
        List<CompletableFuture<Optional<PruningPlan>>> small = batch.stream()
                .map(request -> plan(request, HistoryReading.Bounds.SMALL))
                .toList();
        Map<GraphId, PruningPlan> plans = new LinkedHashMap<>();
        CompletionStage<?> all = CompletableFuture.allOf(small.toArray(CompletableFuture<?>[]::new));
        for (int place = 0; place < batch.size(); place++) {
            Request request = batch.get(place);
            CompletableFuture<Optional<PruningPlan>> first = small.get(place);
            all = all.thenCompose(
                            before -> first.join().isPresent() ? first : plan(request, HistoryReading.Bounds.NONE))
                    .thenAccept(plan -> plan.ifPresent(made -> plans.put(request.graph(), made)));
        }
        return all.thenApply(done -> List.copyOf(plans.values()));
    }

    private CompletableFuture<Optional<PruningPlan>> plan(Request request, HistoryReading.Bounds bounds) {
        return CompletableFuture.completedFuture(bounds)
                .thenComposeAsync(request.plan()::within, disk)
                .exceptionally(error -> {
                    LOG.debug("graph {} is left to its supervisor", request.graph(), error);
                    return Optional.empty();
                });
    }

    private CompletionStage<List<PruningPlan>> giveUp(List<PruningPlan> plans) {
        if (plans.isEmpty()) {
            return CompletableFuture.completedStage(plans);
        }
        return patiently(index.get().giveUp(tombstones(plans)))
                .thenApply(done -> plans.stream()
                        .filter(plan -> done.contains(plan.graph()))
                        .toList());
    }

    /** Gives the plans of the graphs whose stored results and snapshot files are gone. */
    private CompletionStage<List<PruningPlan>> deleteFiles(List<PruningPlan> plans) {
        LocalSnapshots snapshots = new LocalSnapshots(settings.storage().snapshots());
        if (!settings.storage().backend().isShared()) {
            plans.forEach(plan -> deleteSnapshots(snapshots, plan.tombstone().history()));
        }
        List<CompletableFuture<Optional<PruningPlan>>> all =
                plans.stream().map(this::deleteResults).toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(done ->
                        all.stream().flatMap(each -> each.join().stream()).toList());
    }

    private static void deleteSnapshots(LocalSnapshots snapshots, String history) {
        try {
            for (Path file : snapshots.files(history)) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the snapshots of " + history + " cannot be deleted", e);
        }
    }

    private CompletableFuture<Optional<PruningPlan>> deleteResults(PruningPlan plan) {
        return chores.run(plan.graph(), () -> {
                    chores.store().retire(plan.graph(), plan.retiring());
                    chores.store().delete(plan.graph());
                })
                .handle((done, error) -> Optional.of(plan).filter(any -> error == null));
    }

    /** A mark must outlast the events for which it vouches, and the tombstone must outlast the mark. */
    private CompletionStage<List<PruningPlan>> deleteHistories(List<PruningPlan> plans) {
        List<Tombstone> graphs = tombstones(plans);
        if (graphs.isEmpty()) {
            return CompletableFuture.completedStage(plans);
        }
        return patiently(index.get().deleteEvents(graphs))
                .thenRunAsync(() -> deleteMarks(graphs), disk)
                .thenCompose(done -> patiently(index.get().forget(graphs)))
                .thenApply(done -> plans);
    }

    private void deleteMarks(List<Tombstone> graphs) {
        if (settings.storage().backend().isShared()) {
            return;
        }
        Path marks = HighWaterMark.directoryBeside(settings.storage().journal());
        try (HighWaterMarkFiles books = HighWaterMarkFiles.use(marks)) {
            HighWaterMark.delete(books, graphs.stream().map(Tombstone::history).toList());
        } catch (IOException e) {
            throw new UncheckedIOException("high-water marks in " + marks + " cannot be deleted", e);
        }
    }

    private void end(List<Request> batch, List<PruningPlan> gone, @Nullable Throwable error) {
        if (error != null) {
            LOG.warn(
                    "{} graphs could not be pruned yet: {}",
                    batch.size(),
                    Results.causeOf(error).toString());
        }
        Set<GraphId> graphs = new HashSet<>();
        for (PruningPlan plan : gone) {
            graphs.add(plan.graph());
            pruned.accept(plan.graph(), plan.epoch());
            LOG.info("graph {} was deleted", plan.graph());
        }
        batch.forEach(
                request -> request.done().complete(graphs.contains(request.graph()) ? Outcome.GONE : Outcome.UNSURE));
        nextBatch();
    }

    private static List<Tombstone> tombstones(List<PruningPlan> plans) {
        return plans.stream().map(PruningPlan::tombstone).toList();
    }

    private static <T> CompletionStage<T> patiently(CompletionStage<T> stage) {
        return Delays.orTimeout(stage.toCompletableFuture(), PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
}
