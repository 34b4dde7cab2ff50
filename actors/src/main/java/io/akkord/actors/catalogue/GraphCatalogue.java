package io.akkord.actors.catalogue;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.statistics.Statistics;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.api.GraphId;
import io.akkord.api.StandingGraphs;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.persistence.catalogue.CatalogueState;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.schema.CatalogueEvent;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.ReadFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Knows which graphs are open and which have ended. It is a persistent singleton on the coordinators. It wakes the
 * supervisor of every open graph that is not known to be passivated, again and again, so that a supervisor that stopped
 * comes back, and it has graphs pruned that need not be kept.
 *
 * <p>Once it is indexed, it reads the graphs from the index of the journal when it starts, and then follows the messages
 * of their supervisors without recording them. Until then it records each graph that is opened before it answers, and
 * ends and deletions within a second.
 */
final class GraphCatalogue extends SingletonEntity<CatalogueEvent, CatalogueState> {

    static final String NAME = "catalogue";
    private static final Duration WAKE = Duration.ofSeconds(1);

    /** Closed graphs that are remembered if none is ever to be deleted. */
    private static final int CLOSED_KEPT = 1000;

    private static final int EVENTS_UNTIL_RESTATED = 1000;

    /** Replaying one event takes about as long as reading so many graphs of a restatement. */
    private static final int GRAPHS_AN_EVENT_OF_REPLAY = 16;

    private record Wake() implements CatalogueCommand.Local {}

    /** Prunes what is due now. The stage completes when as much is done as may be in a second. */
    record PruneNow(CompletableFuture<Boolean> done) implements CatalogueCommand.Local {}

    /** What the index has of some graphs that were {@linkplain GraphWakeUps#toLookUp looked up}. */
    private record LookedUp(Map<GraphId, byte[]> entries) implements CatalogueCommand.Local {}

    /** To itself, behind the entries that are in the mailbox already: they are recorded together. */
    private record RecordEntries() implements CatalogueCommand.Local {}

    private final RetentionPolicy retention;
    private final CataloguePruning pruning;
    private final GraphIndex index;
    private final NameExpiry names;
    private final IndexLoading loading;
    private final boolean isShared;
    private final AbandonedGraphs leftovers;
    private final GraphWakeUps calls = new GraphWakeUps();
    private final QuotaAccounting books = new QuotaAccounting();
    private final List<CatalogueCommand.EnterGraph> entering = new ArrayList<>();
    /** What is recorded with the next event, by the id of the graph that it concerns; the empty id stands for none. */
    private final Map<String, CatalogueEvent> gathered = new LinkedHashMap<>();

    private boolean hasStarted;

    /** Whether graphs have changed since the catalogue last wrote anything. */
    private boolean hasNews;

    private GraphCatalogue(
            ActorContext<CatalogueCommand> context,
            NodeSettings.Storage storage,
            RetentionPolicy retention,
            AbandonedGraphs leftovers,
            GraphIndex index,
            EntityIncarnations lives) {
        super(context, lives, storage, CatalogueEventSchema.INSTANCE);
        this.retention = retention;
        this.pruning = new CataloguePruning(context, retention);
        this.index = index;
        this.names = new NameExpiry(index, retention);
        this.leftovers = leftovers;
        this.loading = new IndexLoading(context, index, storage);
        this.isShared = storage.backend().isShared();
    }

    /**
     * The behavior.
     *
     * @param storage says where the journal is
     * @param retention says which graphs that have ended are kept
     */
    static Behavior<CatalogueCommand> create(
            NodeSettings.Storage storage,
            RetentionPolicy retention,
            AbandonedGraphs leftovers,
            GraphIndex index,
            EntityIncarnations lives) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Wake(), WAKE);

            return new GraphCatalogue(context, storage, retention, leftovers, index, lives).behindBacklog();
        }));
    }

    @Override
    public CatalogueState emptyState() {
        return new CatalogueState();
    }

    @Override
    public CommandHandler<CatalogueCommand, CatalogueEvent, CatalogueState> commandHandler() {
        return commands()
                .onCommand(loading::holds, this::onWhileLoading)
                .onCommand(IndexLoading.Loaded.class, this::onLoaded)
                .onCommand(IndexLoading.Built.class, (state, built) -> record(state, () -> loading.built(built)))
                .onCommand(CatalogueCommand.EnterGraph.class, this::onEnter)
                .onCommand(RecordEntries.class, (state, entries) -> record(state, () -> {}))
                .onCommand(CatalogueCommand.LeaveGraph.class, this::onLeave)
                .onCommand(CatalogueCommand.GraphAwake.class, this::onAwake)
                .onCommand(CatalogueCommand.GraphAsleep.class, this::onAsleep)
                .onCommand(CatalogueCommand.WakeLater.class, this::onLater)
                .onCommand(CatalogueCommand.GraphGone.class, this::onGone)
                .onCommand(CatalogueCommand.GraphStays.class, this::onStays)
                .onCommand(CatalogueCommand.ListGraphs.class, this::onList)
                .onCommand(CatalogueCommand.AdmitGraph.class, this::onAdmit)
                .onCommand(CatalogueCommand.ReportUsage.class, this::onUsage)
                .onCommand(Wake.class, this::onWake)
                .onCommand(PruneNow.class, this::onPruneNow)
                .onCommand(LookedUp.class, this::onLookedUp)
                .onAnyCommand(() -> Effect().unhandled());
    }

    @Override
    Epoch epoch(CatalogueState state) {
        return new Epoch(state.epoch(), state.node());
    }

    @Override
    void recovered(CatalogueState state) {
        if (damage.isEmpty() && (state.isIndexed() || loading.isKept())) {
            loading.load(state.isIndexed());
        } else {
            start(state);
        }
    }

    private void start(CatalogueState state) {
        if (!hasStarted) {
            hasStarted = true;
            leftovers.found(state.open());
            books.recovered(state);
            calls.begin(state.open());
            lookUp();
        }
    }

    /** A submission need not wait until an index is read that has its graph in any case. */
    private Effect<CatalogueEvent, CatalogueState> onWhileLoading(CatalogueState state, CatalogueCommand command) {
        if (state.isIndexed() && command instanceof CatalogueCommand.EnterGraph enter) {
            tellEntered(enter);
            loading.hold(new CatalogueCommand.EnterGraph(
                    enter.graph(), ActorRecipient.of(context.getSystem().ignoreRef())));
        } else if (!(command instanceof Wake)) {
            loading.hold(command);
        }
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> onLoaded(CatalogueState state, IndexLoading.Loaded loaded) {
        loaded.error()
                .ifPresent(error -> context.getLog().error("the index of graphs cannot be read: {}", error.toString()));
        if (state.isIndexed() && loaded.error().isPresent()) {
            if (!(loaded.error().get() instanceof IndexUnusableException lasting) || !ReadFailures.isDamage(lasting)) {
                return Effect().stop();
            }
            damage = Optional.of(Damage.unreadable(NAME, 0, lasting));
        }
        handleAgain(loading.release());
        boolean hasRecordedGraphs = state.size() > 0;
        loaded.graphs().ifPresent(graphs -> take(state, graphs));
        start(state);
        if (state.isIndexed() || loaded.graphs().isEmpty()) {
            return Effect().none();
        }
        CatalogueEvent indexed = new CatalogueEvent.CatalogueIndexed(System.currentTimeMillis());
        state.note(indexed);
        return hasRecordedGraphs ? restate(state, () -> {}) : persist(List.of(indexed), recorded -> {});
    }

    /** A supervisor completes a deletion that was broken off as soon as it has read its history. */
    private void take(CatalogueState state, IndexedGraphs graphs) {
        graphs.giveTo(state);
        graphs.deleted().forEach(graph -> Supervisors.get(context.getSystem())
                .tell(
                        graph,
                        new GraphCommand.WakeGraph(
                                ActorRecipient.of(context.getSystem().ignoreRef()))));
    }

    @Override
    List<CatalogueEvent> begin(CatalogueState state, String node) {
        return List.of(new CatalogueEvent.CatalogueStarted(state.epoch() + 1, node, System.currentTimeMillis()));
    }

    @Override
    String afterLoss() {
        return "running graphs will register again";
    }

    private Effect<CatalogueEvent, CatalogueState> onEnter(CatalogueState state, CatalogueCommand.EnterGraph enter) {
        if (damage.isPresent()) {
            return refuse(enter.replyTo());
        }
        calls.awake(enter.graph());
        if (state.isIndexed() && !state.open().contains(enter.graph())) {
            note(state, new CatalogueEvent.GraphOpened(enter.graph(), 0));
        }
        if (state.isIndexed() || (state.open().contains(enter.graph()) && !gathered.containsKey(enter.graph()))) {
            tellEntered(enter);
            return Effect().none();
        }

        if (entering.isEmpty()) {
            context.getSelf().tell(new RecordEntries());
        }
        entering.add(enter);
        return Effect().none();
    }

    /** The index has this already, by the commit of the graph itself. */
    private void note(CatalogueState state, CatalogueEvent event) {
        state.note(event);
        hasNews = true;
    }

    private static void tellEntered(CatalogueCommand.EnterGraph enter) {
        enter.replyTo().tell(new CatalogueReply.Entered(enter.graph()));
    }

    private Effect<CatalogueEvent, CatalogueState> onLeave(CatalogueState state, CatalogueCommand.LeaveGraph leave) {
        books.closed(leave.graph());
        if (isEntering(leave.graph())) {
            return record(state, () -> gatherEnd(state, leave));
        }
        gatherEnd(state, leave);
        return Effect().none();
    }

    private boolean isEntering(String graph) {
        return entering.stream().anyMatch(enter -> enter.graph().equals(graph));
    }

    private void gatherEnd(CatalogueState state, CatalogueCommand.LeaveGraph leave) {
        if (damage.isPresent() || !state.open().contains(leave.graph())) {
            return;
        }
        CatalogueEvent closed = new CatalogueEvent.GraphClosed(leave.graph(), leave.outcome(), leave.endedMillis());
        if (!state.isIndexed()) {
            gathered.putIfAbsent(leave.graph(), closed);
            return;
        }
        note(state, closed);
        if (StandingGraphs.isScattered(leave.graph())) {
            index.used(new GraphId(leave.graph()), leave.endedMillis());
        }
    }

    private Effect<CatalogueEvent, CatalogueState> onGone(CatalogueState state, CatalogueCommand.GraphGone gone) {
        pruning.answered(gone.graph());
        books.gone(gone.graph());
        boolean isClosed = state.closed().containsKey(gone.graph()) || gathered.containsKey(gone.graph());
        if (damage.isPresent() || !isClosed) {
            return Effect().none();
        }
        CatalogueEvent forgotten = new CatalogueEvent.GraphForgotten(gone.graph(), System.currentTimeMillis());
        if (!state.isIndexed()) {
            gathered.put(gone.graph(), forgotten);
            return Effect().none();
        }
        if (state.charges().containsKey(gone.graph())) {
            books.release(gone.graph());
        }
        note(state, forgotten);
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> onStays(CatalogueState state, CatalogueCommand.GraphStays stays) {
        pruning.stays(stays.graph());
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> onAdmit(CatalogueCommand.AdmitGraph admit) {
        books.admit(admit);
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> onUsage(CatalogueState state, CatalogueCommand.ReportUsage report) {
        String graph = report.usage().graph();
        books.report(state, report, damage.isEmpty() && (state.open().contains(graph) || isEntering(graph)));
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> refuse(Recipient<CatalogueReply> who) {
        damage.ifPresent(found -> who.tell(new CatalogueReply.Unusable(found.message())));
        return Effect().none();
    }

    /** Records what has gathered. */
    private Effect<CatalogueEvent, CatalogueState> record(CatalogueState state, Runnable last) {
        List<CatalogueEvent> events = new ArrayList<>(gathered.values());
        gathered.clear();
        List<CatalogueCommand.EnterGraph> entered = List.copyOf(entering);
        entering.clear();
        entered.stream()
                .map(CatalogueCommand.EnterGraph::graph)
                .distinct()
                .map(graph -> new CatalogueEvent.GraphOpened(graph, System.currentTimeMillis()))
                .forEach(events::add);
        events.addAll(books.takeEvents());
        Runnable then = () -> {
            entered.forEach(GraphCatalogue::tellEntered);
            last.run();
        };
        if (events.isEmpty()) {
            then.run();
            return Effect().none();
        }
        int due = Math.max(EVENTS_UNTIL_RESTATED, state.size() / GRAPHS_AN_EVENT_OF_REPLAY);
        if (state.eventsSinceRestated() < due) {
            return persist(events, recorded -> then.run());
        }
        events.forEach(state::apply);
        return restate(state, then);
    }

    /** The events are in what is said again. Costs as much as there are graphs, and is as much rarer. */
    private Effect<CatalogueEvent, CatalogueState> restate(CatalogueState state, Runnable then) {
        int mostClosed = retention.keepsEveryHistory() ? CLOSED_KEPT : Integer.MAX_VALUE;
        return persistInstead(state.restated(mostClosed), then);
    }

    private Effect<CatalogueEvent, CatalogueState> onAwake(CatalogueState state, CatalogueCommand.GraphAwake answer) {
        calls.awake(answer.graph());
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> onAsleep(CatalogueState state, CatalogueCommand.GraphAsleep asleep) {
        calls.asleep(asleep.graph());
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> onLater(CatalogueState state, CatalogueCommand.WakeLater later) {
        calls.later(later.graph(), later.wallMillis());
        return Effect().none();
    }

    private Effect<CatalogueEvent, CatalogueState> onList(CatalogueState state, CatalogueCommand.ListGraphs list) {
        if (damage.isPresent()) {
            return refuse(list.replyTo());
        }
        return record(state, () -> list.replyTo()
                .tell(new CatalogueReply.Listing(
                        List.copyOf(state.open()), List.copyOf(state.closed().keySet()))));
    }

    private Effect<CatalogueEvent, CatalogueState> onWake(CatalogueState state, Wake wake) {
        books.eachSecond();
        if (state.isIndexed()) {
            keepUp(state);
        } else if (damage.isEmpty()) {
            loading.eachSecond();
        }
        return record(state, () -> callAll(state));
    }

    /**
     * A shared journal may lose its end in a failover, and with it what the catalogue was told. One write in each second
     * with news reveals that: it is refused if the one before is lost, and the next life reads the index again.
     */
    private void keepUp(CatalogueState state) {
        if (hasNews && isShared) {
            gathered.put("", new CatalogueEvent.CatalogueIndexed(System.currentTimeMillis()));
        }
        hasNews = false;
        if (retention.keepsEveryHistory() && state.closed().size() > 2 * CLOSED_KEPT) {
            state.trim(CLOSED_KEPT);
        }
    }

    private Effect<CatalogueEvent, CatalogueState> onPruneNow(CatalogueState state, PruneNow now) {
        return record(
                state,
                () -> pruning.now(
                        state, System.currentTimeMillis(), () -> now.done().complete(true)));
    }

    /** If the index does not answer, the graphs are woken. */
    private void lookUp() {
        List<GraphId> graphs = calls.toLookUp().stream().map(GraphId::new).toList();
        if (!graphs.isEmpty()) {
            context.pipeToSelf(
                    index.resting(graphs), (entries, error) -> new LookedUp(entries == null ? Map.of() : entries));
        }
    }

    private Effect<CatalogueEvent, CatalogueState> onLookedUp(CatalogueState state, LookedUp answer) {
        Map<String, Long> wakeMillis = new HashMap<>();
        answer.entries().forEach((graph, entry) -> IndexCodec.resting(graph, entry)
                .filter(resting -> !resting.status().state().isFinal())
                .ifPresent(resting -> {
                    wakeMillis.put(graph.value(), resting.wakeMillis());
                    Statistics.get(context.getSystem()).noteStatus(resting.status(), resting.wakeMillis());
                }));
        calls.lookedUp(wakeMillis);
        lookUp();
        return Effect().none();
    }

    private void callAll(CatalogueState state) {
        Statistics.get(context.getSystem()).catalogueHas(state.open().size(), books.useByOwner());
        for (String graph : calls.due(state.open(), System.currentTimeMillis())) {
            if (!leftovers.isWaiting(graph)) {
                Supervisors.get(context.getSystem())
                        .tell(graph, new GraphCommand.WakeGraph(ActorRecipient.of(context.getSelf())));
            }
        }
        lookUp();
        names.eachSecond(System.currentTimeMillis());
        if (damage.isEmpty()) {
            pruning.eachSecond(state, System.currentTimeMillis());
        }
    }

    @Override
    public EventHandler<CatalogueState, CatalogueEvent> eventHandler() {
        return (state, event) -> {
            state.apply(event);
            return state;
        };
    }
}
