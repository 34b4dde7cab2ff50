package io.akkord.actors.catalogue;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import io.akkord.actors.membership.ActorTimers;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.outbox.NodeOutbox;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.statistics.Statistics;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.core.allocation.PoolUse;
import io.akkord.core.allocation.Pools;
import io.akkord.core.catalogue.Catalogue;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.core.catalogue.CatalogueHost;
import io.akkord.core.catalogue.CatalogueState;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.quota.Accounts;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.time.Timers;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.ReadFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** The persistent singleton that hosts the cluster's {@link Catalogue} and connects it to the journal and its index. */
final class GraphCatalogue extends SingletonEntity<CatalogueEvent, CatalogueState> {

    static final String NAME = "catalogue";

    /** See {@link Catalogue#pruneNow}. */
    record PruneNow(CompletableFuture<Boolean> done) implements CatalogueCommand.Local {}

    private record Run(Runnable action) implements CatalogueCommand.Local {}

    private final Timers timers;
    private final RetentionPolicy retention;
    private final GraphIndex index;
    private final IndexLoading loading;
    private final boolean isShared;
    private final Pools pools;
    private final ClusterLoad loads;
    private final AbandonedGraphs leftovers;
    private @Nullable Catalogue catalogue;
    private boolean hasStarted;

    /** The write that the catalogue has asked for while it handled the current command. */
    private @Nullable Effect<CatalogueEvent, CatalogueState> write;

    private GraphCatalogue(
            ActorContext<CatalogueCommand> context,
            Timers timers,
            NodeSettings.Storage storage,
            NodeSettings.Coordinator settings,
            ClusterLoad loads,
            AbandonedGraphs leftovers,
            GraphIndex index,
            EntityIncarnations lives) {
        super(context, lives, storage, CatalogueEventSchema.INSTANCE);
        this.timers = timers;
        this.retention = settings.retention();
        this.pools = settings.pools();
        this.loads = loads;
        this.index = index;
        this.leftovers = leftovers;
        this.loading = new IndexLoading(context, index, storage);
        this.isShared = storage.backend().isShared();
    }

    static Behavior<CatalogueCommand> create(
            NodeSettings.Storage storage,
            NodeSettings.Coordinator settings,
            ClusterLoad loads,
            AbandonedGraphs leftovers,
            GraphIndex index,
            EntityIncarnations lives) {
        return Behaviors.setup(context -> Behaviors.withTimers(scheduler -> {
            Timers timers = new ActorTimers<>(context.getSelf(), scheduler, Run::new);
            return new GraphCatalogue(context, timers, storage, settings, loads, leftovers, index, lives)
                    .behindBacklog();
        }));
    }

    @Override
    public CatalogueState emptyState() {
        return new CatalogueState();
    }

    @Override
    public EventHandler<CatalogueState, CatalogueEvent> eventHandler() {
        return (state, event) -> {
            state.apply(event);
            return state;
        };
    }

    @Override
    public CommandHandler<CatalogueCommand, CatalogueEvent, CatalogueState> commandHandler() {
        return commands()
                .onCommand(loading::holds, this::onWhileLoading)
                .onCommand(IndexLoading.Loaded.class, this::onLoaded)
                .onAnyCommand((state, command) -> onCommand(command));
    }

    private Effect<CatalogueEvent, CatalogueState> onCommand(CatalogueCommand command) {
        switch (command) {
            case Run(var action) -> action.run();
            case PruneNow(var done) -> catalogue().pruneNow(() -> done.complete(true));
            case CatalogueCommand.EnterGraph _,
                    CatalogueCommand.LeaveGraph _,
                    CatalogueCommand.GraphAwake _,
                    CatalogueCommand.GraphAsleep _,
                    CatalogueCommand.WakeLater _,
                    CatalogueCommand.GraphGone _,
                    CatalogueCommand.GraphStays _,
                    CatalogueCommand.ListGraphs _,
                    CatalogueCommand.ToArbiter _,
                    CatalogueCommand.AdmitGraph _,
                    CatalogueCommand.ReportUsage _,
                    CatalogueCommand.ClaimSlots _,
                    CatalogueCommand.QueueGraph _,
                    CatalogueCommand.ReleaseSlots _,
                    CatalogueCommand.Local _ -> {
                if (!catalogue().handle(command)) {
                    return Effect().unhandled();
                }
            }
        }
        return takeWrite();
    }

    private Effect<CatalogueEvent, CatalogueState> takeWrite() {
        Effect<CatalogueEvent, CatalogueState> effect = write == null ? Effect().none() : write;
        write = null;
        return effect;
    }

    private Catalogue catalogue() {
        return Objects.requireNonNull(catalogue);
    }

    @Override
    Epoch epoch(CatalogueState state) {
        return new Epoch(state.epoch(), state.node());
    }

    @Override
    void recovered(CatalogueState state) {
        catalogue = new Catalogue(state, retention, timers, new Host());
        if (damage.isEmpty()) {
            loading.load();
        } else {
            start(state);
        }
    }

    private void start(CatalogueState state) {
        damage.ifPresent(found -> catalogue().damaged(found.message()));
        if (!hasStarted) {
            hasStarted = true;
            leftovers.found(state.open());
            catalogue().start();
        }
    }

    /** A submission need not wait until the index is read, because its graph is already in it. */
    private Effect<CatalogueEvent, CatalogueState> onWhileLoading(CatalogueCommand command) {
        if (command instanceof CatalogueCommand.EnterGraph enter) {
            enter.replyTo().tell(new CatalogueReply.Entered(enter.graph()));
            loading.hold(new CatalogueCommand.EnterGraph(enter.graph(), nobody()));
        } else {
            loading.hold(command);
        }
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> onLoaded(CatalogueState state, IndexLoading.Loaded loaded) {
        loaded.error()
                .ifPresent(error -> context.getLog().error("the index of graphs cannot be read: {}", error.toString()));
        if (loaded.error().isPresent()) {
            if (!(loaded.error().get() instanceof IndexUnusableException lasting) || !ReadFailures.isDamage(lasting)) {
                return Effect().stop();
            }
            damage = Optional.of(Damage.unreadable(NAME, 0, lasting));
        }
        handleAgain(loading.release());
        loaded.graphs().ifPresent(this::take);
        start(state);
        return takeWrite();
    }

    /** A supervisor completes an interrupted deletion as soon as it has read its history. */
    private void take(IndexedGraphs graphs) {
        graphs.giveTo(catalogue());
        graphs.deleted()
                .forEach(graph ->
                        Supervisors.get(context.getSystem()).tell(graph, new GraphCommand.WakeGraph(nobody())));
    }

    private <T> Recipient<T> nobody() {
        return ActorRecipient.of(context.getSystem().ignoreRef());
    }

    @Override
    List<CatalogueEvent> begin(CatalogueState state, String node) {
        return List.of(new CatalogueEvent.CatalogueStarted(state.epoch() + 1, node, timers.wallMillis()));
    }

    @Override
    String afterLoss() {
        return "running graphs will register again";
    }

    private final class Host implements CatalogueHost {
        /** The node may still be starting its supervisors until the first tick, which repeats the calls that were dropped. */
        private boolean hasTicked;

        @Override
        public Recipient<CatalogueCommand> address() {
            return ActorRecipient.of(context.getSelf());
        }

        @Override
        public void tell(String graph, GraphCommand command) {
            boolean mayWake = hasTicked && !leftovers.isWaiting(graph);
            if (command instanceof GraphCommand.PruneGraph) {
                NodeOutbox.of(context.getSystem())
                        .unlessPending(
                                graph,
                                () -> Supervisors.get(context.getSystem()).tell(graph, command));
            } else if (mayWake || !(command instanceof GraphCommand.WakeGraph)) {
                Supervisors.get(context.getSystem()).tell(graph, command);
            }
        }

        @Override
        public void record(List<CatalogueEvent> events, boolean replacesHistory, Runnable then) {
            write = replacesHistory ? persistInstead(events, then) : persist(events, recorded -> then.run());
        }

        @Override
        public void lookUp(List<GraphId> graphs, Consumer<List<RestingGraph>> then) {
            context.pipeToSelf(
                    index.resting(graphs),
                    (entries, error) -> new Run(() -> then.accept(entries == null ? List.of() : decode(entries))));
        }

        private List<RestingGraph> decode(Map<GraphId, byte[]> entries) {
            List<RestingGraph> graphs = new ArrayList<>();
            entries.forEach((graph, entry) -> IndexCodec.resting(graph, entry).ifPresent(graphs::add));
            graphs.stream()
                    .filter(graph -> !graph.status().state().isFinal())
                    .forEach(graph ->
                            Statistics.get(context.getSystem()).noteStatus(graph.status(), graph.wakeMillis()));
            return graphs;
        }

        @Override
        public void expireNames(long beforeMillis, int limit, IntConsumer then) {
            context.pipeToSelf(
                    index.expireNames(beforeMillis, limit),
                    (count, error) -> new Run(() -> {
                        if (error != null) {
                            context.getLog()
                                    .warn(
                                            "expired names stay in the journal for now: {}",
                                            Results.causeOf(error).getMessage());
                        }
                        then.accept(error == null ? count : 0);
                    }));
        }

        @Override
        public void expireTombstones(long beforeMillis) {
            context.pipeToSelf(
                    index.expireTombstones(beforeMillis),
                    (done, error) -> new Run(() -> {
                        if (error != null) {
                            context.getLog()
                                    .warn(
                                            "the tombstones of pruned graphs stay in the journal for now: {}",
                                            Results.causeOf(error).getMessage());
                        }
                    }));
        }

        @Override
        public void used(GraphId graph, long wallMillis) {
            index.used(graph, wallMillis);
        }

        @Override
        public boolean mayLoseCommits() {
            return isShared;
        }

        @Override
        public ClusterLoad loads() {
            return loads;
        }

        @Override
        public Pools pools() {
            return pools;
        }

        @Override
        public void onPools(List<PoolUse> use) {
            Statistics.get(context.getSystem()).allocatorHas(use);
        }

        @Override
        public void onTick(int openGraphs, Map<String, Accounts.Use> useByOwner) {
            hasTicked = true;
            Statistics.get(context.getSystem()).catalogueHas(openGraphs, useByOwner);
        }
    }
}
