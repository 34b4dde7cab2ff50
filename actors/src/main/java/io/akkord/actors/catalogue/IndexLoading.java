package io.akkord.actors.catalogue;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.membership.ClusterVersions;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.Results;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.persistence.store.GraphIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/**
 * Brings the graphs of the index into the catalogue: at the start of each life, and when the cluster's version is
 * raised. If the catalogue's history does not say yet that the index is complete, the index is built from the histories
 * first. Commands are held back while the index is read, so that they apply to what was read. For the catalogue's thread.
 */
final class IndexLoading {

    private static final int SECONDS_BETWEEN_TRIES = 60;

    /** The index was built in the background, or could not be. */
    record Built(boolean isComplete) implements CatalogueCommand.Local {}

    /** The index was read. Without graphs and without an error, the journal has no place for an index. */
    record Loaded(Optional<IndexedGraphs> graphs, Optional<Throwable> error) implements CatalogueCommand.Local {}

    private final ActorContext<CatalogueCommand> context;
    private final GraphIndex index;
    private final NodeSettings.Storage storage;
    private final List<CatalogueCommand> held = new ArrayList<>();
    private boolean isLoading;
    private boolean isBuilding;
    private int secondsUntilTry;

    IndexLoading(ActorContext<CatalogueCommand> context, GraphIndex index, NodeSettings.Storage storage) {
        this.storage = storage;
        this.context = context;
        this.index = index;
    }

    /** Whether every coordinator keeps the index. */
    boolean isKept() {
        return ClusterVersions.get(context.getSystem()).supports(ClusterFeature.GRAPH_INDEX);
    }

    /** Begins to read the index, and tells the catalogue {@link Loaded}. */
    void load(boolean isComplete) {
        isLoading = true;
        Executor thread = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        CompletionStage<Optional<IndexedGraphs>> graphs = (isComplete
                        ? CompletableFuture.completedStage(true)
                        : build())
                .thenCompose(complete -> complete
                        ? IndexedGraphs.read(index, storage, thread).thenApply(Optional::of)
                        : CompletableFuture.completedStage(Optional.empty()));
        context.pipeToSelf(
                graphs,
                (read, error) -> error == null
                        ? new Loaded(read, Optional.empty())
                        : new Loaded(Optional.empty(), Optional.of(Results.causeOf(error))));
    }

    /** A build that fails is tried again later, and the catalogue records the graphs itself until then. */
    private CompletionStage<Boolean> build() {
        secondsUntilTry = SECONDS_BETWEEN_TRIES;
        Logger log = context.getLog();
        return index.build().exceptionally(error -> {
            log.warn(
                    "the index of graphs could not be built yet: {}",
                    Results.causeOf(error).toString());
            return false;
        });
    }

    /** For a catalogue that is not indexed yet: builds the index in the background once the cluster's version allows. */
    void eachSecond() {
        if (!isBuilding && --secondsUntilTry <= 0 && isKept()) {
            isBuilding = true;
            context.pipeToSelf(build(), (complete, error) -> new Built(Boolean.TRUE.equals(complete)));
        }
    }

    void built(Built result) {
        isBuilding = false;
        if (result.isComplete()) {
            load(true);
        }
    }

    /** Whether a command has to wait until the index is read. */
    boolean holds(CatalogueCommand command) {
        return isLoading && !(command instanceof Loaded);
    }

    void hold(CatalogueCommand command) {
        held.add(command);
    }

    /** Ends the loading, and gives the commands that were held back. */
    List<CatalogueCommand> release() {
        List<CatalogueCommand> commands = List.copyOf(held);
        held.clear();
        isLoading = false;
        return commands;
    }
}
