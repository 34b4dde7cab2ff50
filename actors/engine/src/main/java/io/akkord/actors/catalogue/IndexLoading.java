package io.akkord.actors.catalogue;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.Results;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.persistence.store.GraphIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Brings the graphs of the index into the catalogue whenever it starts. Commands are held back while the index is read, so that
 * they apply to what was read. For the catalogue's thread.
 */
final class IndexLoading {

    /** The index was read, or could not be. */
    record Loaded(Optional<IndexedGraphs> graphs, Optional<Throwable> error) implements CatalogueCommand.Local {}

    private final ActorContext<CatalogueCommand> context;
    private final GraphIndex index;
    private final NodeSettings.Storage storage;
    private final List<CatalogueCommand> held = new ArrayList<>();
    private boolean isLoading;

    IndexLoading(ActorContext<CatalogueCommand> context, GraphIndex index, NodeSettings.Storage storage) {
        this.storage = storage;
        this.context = context;
        this.index = index;
    }

    /** Begins to read the index, and tells the catalogue {@link Loaded}. */
    void load() {
        isLoading = true;
        Executor thread = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        context.pipeToSelf(
                IndexedGraphs.read(index, storage, thread),
                (read, error) -> error == null
                        ? new Loaded(Optional.of(read), Optional.empty())
                        : new Loaded(Optional.empty(), Optional.of(Results.causeOf(error))));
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
