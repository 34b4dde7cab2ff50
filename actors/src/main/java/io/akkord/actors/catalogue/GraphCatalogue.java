package io.akkord.actors.catalogue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.protocol.CatalogueCommand;
import io.akkord.actors.protocol.CatalogueReply;
import io.akkord.actors.protocol.GraphCommand;
import io.akkord.actors.statistics.Statistics;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.api.GraphId;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.persistence.catalogue.CatalogueState;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.schema.CatalogueEvent;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.store.GraphIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Which graphs are open. A persistent singleton on the coordinators: after a restart it wakes the supervisor of every
 * open graph that the index does not know to be passivated, again and again until it answers, and again later, so that a supervisor that stopped comes back; graphs that
 * have ended and need not be kept it has deleted.
 *
 * <p>Ends of graphs are recorded with the next event, or within a second: nobody waits for them, and a graph whose end is lost
 * is woken in the next life and tells it again.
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
    private final AbandonedGraphs leftovers;
    private final GraphWakeUps calls = new GraphWakeUps();
    private final QuotaAccounting books = new QuotaAccounting();
    private final List<CatalogueCommand.EnterGraph> entering = new ArrayList<>();
    /** Ends and deletions that are recorded with the next event, by the ids of their graphs. */
    private final Map<String, CatalogueEvent> gathered = new LinkedHashMap<>();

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
        leftovers.found(state.open());
        books.recovered(state);
        calls.begin(state.open());
        lookUp();
    }

    @Override
    List<CatalogueEvent> begin(CatalogueState state, String node) {
        return List.of(new CatalogueEvent.CatalogueStarted(state.epoch() + 1, node, System.currentTimeMillis()));
    }

    @Override
    String afterLoss() {
        return "graphs that run enter themselves again";
    }

    private Effect<CatalogueEvent, CatalogueState> onEnter(CatalogueState state, CatalogueCommand.EnterGraph enter) {
        if (damage.isPresent()) {
            return refuse(enter.replyTo());
        }
        calls.awake(enter.graph());
        if (state.open().contains(enter.graph()) && !gathered.containsKey(enter.graph())) {
            tellEntered(enter);
            return Effect().none();
        }

        if (entering.isEmpty()) {
            context.getSelf().tell(new RecordEntries());
        }
        entering.add(enter);
        return Effect().none();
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
        if (damage.isEmpty() && state.open().contains(leave.graph())) {
            gathered.putIfAbsent(
                    leave.graph(), new CatalogueEvent.GraphClosed(leave.graph(), leave.outcome(), leave.endedMillis()));
        }
    }

    private Effect<CatalogueEvent, CatalogueState> onGone(CatalogueState state, CatalogueCommand.GraphGone gone) {
        pruning.answered(gone.graph());
        books.gone(gone.graph());
        boolean isClosed = state.closed().containsKey(gone.graph()) || gathered.containsKey(gone.graph());
        if (damage.isEmpty() && isClosed) {
            gathered.put(gone.graph(), new CatalogueEvent.GraphForgotten(gone.graph(), System.currentTimeMillis()));
        }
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

    private Effect<CatalogueEvent, CatalogueState> refuse(ActorRef<CatalogueReply> who) {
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
        return record(state, () -> callAll(state));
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
                .ifPresent(resting -> wakeMillis.put(graph.value(), resting.wakeMillis())));
        calls.lookedUp(wakeMillis);
        lookUp();
        return Effect().none();
    }

    private void callAll(CatalogueState state) {
        Statistics.get(context.getSystem()).catalogueHas(state.open().size());
        for (String graph : calls.due(state.open(), System.currentTimeMillis())) {
            if (!leftovers.isWaiting(graph)) {
                Supervisors.get(context.getSystem()).tell(graph, new GraphCommand.WakeGraph(context.getSelf()));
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
