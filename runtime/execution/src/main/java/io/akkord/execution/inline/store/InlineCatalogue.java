package io.akkord.execution.inline.store;

import io.akkord.api.GraphId;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.catalogue.Catalogue;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.core.catalogue.CatalogueHost;
import io.akkord.core.catalogue.CatalogueRequests;
import io.akkord.core.catalogue.CatalogueState;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import io.akkord.execution.loop.LoopProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Hosts the {@link Catalogue} and the arbiter of an inline coordinator, and serves the gateway's commands for them. */
public final class InlineCatalogue {
    /** Graphs can end much faster than the catalogue ticks, so their number also triggers pruning. */
    private static final int ENDS_BETWEEN_PRUNINGS = 16;

    private final LoopProcess coordinator;
    private final MemoryJournal journal;
    private final BiConsumer<String, GraphCommand> supervisors;
    private final CatalogueState state = new CatalogueState();
    private final Recipient<CatalogueCommand> address;
    private final Catalogue catalogue;
    private final CatalogueRequests requests;
    private @Nullable InlineArbiter arbiter;
    private int endsSincePruning;
    private Predicate<String> isInUse = graph -> false;

    /** The expired graphs that were in use when they were to be pruned. */
    private final Set<String> spared = new LinkedHashSet<>();

    /** The coordinator's next event loads the index and wakes the unfinished graphs. */
    public InlineCatalogue(
            LoopProcess coordinator, MemoryJournal journal, BiConsumer<String, GraphCommand> supervisors) {
        this.coordinator = coordinator;
        this.journal = journal;
        this.supervisors = supervisors;
        this.address = coordinator.recipient(this::receive);
        this.catalogue = new Catalogue(state, journal.retention(), coordinator, new Host());
        this.requests = new CatalogueRequests(address, supervisors, this::ask);
        coordinator.execute(this::start);
    }

    /** Postpones the pruning of graphs for as long as they match. */
    public void spare(Predicate<String> inUse) {
        isInUse = inUse;
    }

    private void start() {
        List<String> open = new ArrayList<>();
        Map<String, CatalogueState.Closed> ended = new LinkedHashMap<>();
        for (GraphId graph : journal.graphs()) {
            journal.resting(graph)
                    .filter(entry -> entry.status().state().isFinal())
                    .ifPresentOrElse(
                            entry -> ended.put(
                                    graph.value(),
                                    new CatalogueState.Closed(
                                            entry.status().state().name(), entry.endedMillis())),
                            () -> open.add(graph.value()));
        }
        catalogue.load(open, ended);
        catalogue.start();
    }

    public Recipient<CatalogueCommand> address() {
        return address;
    }

    private void receive(CatalogueCommand command) {
        catalogue.handle(command);
        if (command instanceof CatalogueCommand.GraphGone gone) {
            spared.remove(gone.graph());
        }
        // Pruning looks at all ended graphs, so it becomes rarer if many of them have to stay.
        if (command instanceof CatalogueCommand.LeaveGraph
                && ++endsSincePruning
                        >= Math.max(ENDS_BETWEEN_PRUNINGS, state.closed().size() / 8)) {
            endsSincePruning = 0;
            catalogue.pruneAll();
            for (String graph : spared.stream().filter(isInUse.negate()).toList()) {
                spared.remove(graph);
                supervisors.accept(graph, new GraphCommand.PruneGraph(address));
            }
        }
    }

    /** Handles a command that is neither for a supervisor nor an upload of code. It must be called in an event of the coordinator. */
    public void handle(GatewayCommand command) {
        switch (command) {
            case GatewayCommand.DeleteGraph delete ->
                requests.delete(delete, (graph, then) -> {
                    journal.freeName(graph);
                    then.run();
                });
            case GatewayCommand.PruneHistory prune -> requests.prune(prune);
            case GatewayCommand.ListAll(var replyTo) -> requests.listAll(replyTo);
            case GatewayCommand.ListIds list -> requests.listIds(list);
            case GatewayCommand.Coordinate coordinate -> arbiter().receive(coordinate);
            case GatewayCommand.AskToLeave(var _, var replyTo) -> replyTo.tell(new ClientReply.NodeUnknown(List.of()));
            case GatewayCommand.ToGraph _,
                    GatewayCommand.ConnectBack _,
                    GatewayCommand.OfferCode _,
                    GatewayCommand.StoreCode _,
                    GatewayCommand.Signed _,
                    GatewayCommand.UseOutbox _,
                    GatewayCommand.FindStart _,
                    GatewayCommand.ReadOutbox _,
                    GatewayCommand.Local _ ->
                throw new IllegalArgumentException("an inline catalogue cannot handle "
                        + command.getClass().getSimpleName());
        }
    }

    private InlineArbiter arbiter() {
        if (arbiter == null) {
            arbiter = new InlineArbiter(coordinator.component(), journal);
        }
        return arbiter;
    }

    private <R> void ask(Consumer<Recipient<R>> question, Duration timeout, Consumer<Optional<R>> then) {
        LoopProcess asker = coordinator.component();
        Timers.Timer timer = asker.after(timeout, () -> {
            then.accept(Optional.empty());
            asker.kill();
        });
        question.accept(asker.recipient(reply -> {
            timer.cancel();
            then.accept(Optional.of(reply));
            asker.kill();
        }));
    }

    private final class Host implements CatalogueHost {
        @Override
        public Recipient<CatalogueCommand> address() {
            return address;
        }

        /** A scattered value lasts as long as its session, however much time a test skips. */
        @Override
        public void tell(String graph, GraphCommand command) {
            if (command instanceof GraphCommand.PruneGraph && StandingGraphs.isScattered(graph)) {
                address.tell(new CatalogueCommand.GraphStays(graph));
            } else if (command instanceof GraphCommand.PruneGraph && isInUse.test(graph)) {
                spared.add(graph);
                address.tell(new CatalogueCommand.GraphStays(graph));
            } else {
                supervisors.accept(graph, command);
            }
        }

        /** An inline cluster has no quotas, so the next catalogue needs nothing but the index. */
        @Override
        public void record(List<CatalogueEvent> events, boolean replacesHistory, Runnable then) {
            events.forEach(state::apply);
            then.run();
        }

        @Override
        public void lookUp(List<GraphId> graphs, Consumer<List<RestingGraph>> then) {
            coordinator.execute(() -> then.accept(graphs.stream()
                    .flatMap(graph -> journal.resting(graph).stream())
                    .toList()));
        }

        @Override
        public void expireNames(long beforeMillis, int limit, IntConsumer then) {
            coordinator.execute(() -> then.accept(journal.expireNames(beforeMillis, limit)));
        }
    }
}
