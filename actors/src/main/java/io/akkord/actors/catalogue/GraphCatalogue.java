package io.akkord.actors.catalogue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.EventAdapter;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.protocol.CatalogueCommand;
import io.akkord.actors.protocol.CatalogueReply;
import io.akkord.actors.protocol.GraphCommand;
import io.akkord.actors.supervisor.Backlog;
import io.akkord.actors.supervisor.HistoryEraser;
import io.akkord.actors.supervisor.Leftovers;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.actors.supervisor.UnreadableJournals;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.persistence.catalogue.CatalogueState;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.KnownEnds;
import io.akkord.persistence.schema.CatalogueEvent;
import io.akkord.persistence.schema.CatalogueEventSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Which graphs are open. A persistent singleton on the coordinators: after a restart it wakes the supervisor of every
 * open graph, again and again until it answers, and again later, so that a supervisor that stopped comes back; graphs that
 * have ended and need not be kept it has deleted. Its first event in each life is its epoch: who wrote before cannot any
 * more, because that number is taken. Its own history it says again from time to time, and deletes what came before. Its
 * {@link CatalogueKeeper} starts it anew when its journal failed.
 *
 * <p>Ends of graphs are recorded with the next event, or within a second: nobody waits for them, and a graph whose end is lost
 * is woken in the next life and tells it again.
 */
final class GraphCatalogue extends EventSourcedBehavior<CatalogueCommand, CatalogueEvent, CatalogueState> {

    private static final String NAME = "catalogue";
    private static final Duration WAKE = Duration.ofSeconds(1);

    /** Closed graphs that are remembered if none is ever to be deleted. */
    private static final int CLOSED_KEPT = 1000;

    private static final int EVENTS_UNTIL_RESTATED = 1000;

    private record Wake() implements CatalogueCommand.Local {}

    private record Begin() implements CatalogueCommand.Local {}

    private record End() implements CatalogueCommand.Local {}

    /** To itself, behind the entries that are in the mailbox already: they are recorded together. */
    private record RecordEntries() implements CatalogueCommand.Local {}

    private record Next() implements CatalogueCommand.Local {}

    private record Erased() implements CatalogueCommand.Local {}

    private final ActorContext<CatalogueCommand> context;
    private final Backlog<CatalogueCommand> backlog;
    private final ChainedJournal<CatalogueEvent> journal;
    private final RetentionPolicy retention;
    private final CataloguePruning pruning;
    private final Leftovers leftovers;
    private final Watcher watcher;
    private final WakeCalls calls = new WakeCalls();
    private final List<CatalogueCommand.EnterGraph> entering = new ArrayList<>();
    /** Ends and deletions that are recorded with the next event, by the ids of their graphs. */
    private final Map<String, CatalogueEvent> gathered = new LinkedHashMap<>();

    private Optional<Damage> damage = Optional.empty();

    /** Is told how the catalogue fares, on its thread. */
    interface Watcher {

        /** What this node knows of the journal. */
        KnownEnds ends();

        /** Whether the journal is to be replayed once more, by another catalogue, before its damage is believed. */
        boolean isDoubtful(ChainedJournal<?> journal);

        /** Recovery is over. */
        void recovered(Optional<Damage> damage);

        /** A life has begun; its epoch is recorded. */
        void begun(long epoch);

        /** Whether the journal has a later epoch than this node's last, so that another node's catalogue lives. */
        boolean isSuperseded(long epoch);
    }

    private GraphCatalogue(
            ActorContext<CatalogueCommand> context,
            Backlog<CatalogueCommand> backlog,
            ChainedJournal<CatalogueEvent> journal,
            RetentionPolicy retention,
            Leftovers leftovers,
            Watcher watcher) {
        super(PersistenceId.ofUniqueId(NAME));
        this.context = context;
        this.backlog = backlog;
        this.journal = journal;
        this.retention = retention;
        this.pruning = new CataloguePruning(context, retention);
        this.leftovers = leftovers;
        this.watcher = watcher;
    }

    /**
     * The behavior.
     *
     * @param storage says where the journal is
     * @param retention says which graphs that have ended are kept
     */
    static Behavior<CatalogueCommand> create(
            NodeSettings.Storage storage, RetentionPolicy retention, Leftovers leftovers, Watcher watcher) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Wake(), WAKE);
            Backlog<CatalogueCommand> backlog = new Backlog<>(CatalogueCommand.class, context.getSelf(), new Next());
            GraphCatalogue catalogue = new GraphCatalogue(
                    context,
                    backlog,
                    storage.journalOf(NAME, CatalogueEventSchema.INSTANCE, watcher.ends()),
                    retention,
                    leftovers,
                    watcher);
            return Behaviors.intercept(() -> backlog, catalogue);
        }));
    }

    @Override
    public CatalogueState emptyState() {
        return new CatalogueState();
    }

    @Override
    public CommandHandler<CatalogueCommand, CatalogueEvent, CatalogueState> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(Begin.class, (state, begin) -> onBegin(state))
                .onCommand(End.class, end -> Effect().stop())
                .onCommand(Erased.class, erased -> Effect().none())
                .onCommand(CatalogueCommand.EnterGraph.class, this::onEnter)
                .onCommand(RecordEntries.class, (state, entries) -> record(state, () -> {}))
                .onCommand(CatalogueCommand.LeaveGraph.class, this::onLeave)
                .onCommand(CatalogueCommand.GraphAwake.class, this::onAwake)
                .onCommand(CatalogueCommand.GraphAsleep.class, this::onAsleep)
                .onCommand(CatalogueCommand.WakeLater.class, this::onLater)
                .onCommand(CatalogueCommand.GraphGone.class, this::onGone)
                .onCommand(CatalogueCommand.GraphStays.class, this::onStays)
                .onCommand(CatalogueCommand.ListGraphs.class, this::onList)
                .onCommand(Wake.class, this::onWake)
                .onAnyCommand(() -> Effect().unhandled());
    }

    /** A damaged catalogue begins no life: it only says what is wrong. */
    private Effect<CatalogueEvent, CatalogueState> onBegin(CatalogueState state) {
        if (damage.isPresent()) {
            return Effect().none();
        }
        String node = context.getSystem().address().toString();
        return persist(
                List.of(new CatalogueEvent.CatalogueStarted(state.epoch() + 1, node, System.currentTimeMillis())),
                begun -> watcher.begun(begun.epoch()));
    }

    private Effect<CatalogueEvent, CatalogueState> persist(List<CatalogueEvent> events, Consumer<CatalogueState> then) {
        backlog.begin();
        return Effect().persist(events).thenRun(recorded -> {
            journal.committed();
            then.accept(recorded);
            backlog.end();
        });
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
        if (entering.stream().anyMatch(enter -> enter.graph().equals(leave.graph()))) {
            return record(state, () -> gatherEnd(state, leave));
        }
        gatherEnd(state, leave);
        return Effect().none();
    }

    private void gatherEnd(CatalogueState state, CatalogueCommand.LeaveGraph leave) {
        if (damage.isEmpty() && state.open().contains(leave.graph())) {
            gathered.putIfAbsent(
                    leave.graph(), new CatalogueEvent.GraphClosed(leave.graph(), leave.outcome(), leave.endedMillis()));
        }
    }

    private Effect<CatalogueEvent, CatalogueState> onGone(CatalogueState state, CatalogueCommand.GraphGone gone) {
        pruning.answered(gone.graph());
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
        Runnable then = () -> {
            entered.forEach(GraphCatalogue::tellEntered);
            last.run();
        };
        if (events.isEmpty()) {
            then.run();
            return Effect().none();
        }
        int due = Math.max(EVENTS_UNTIL_RESTATED, state.size());
        if (state.eventsSinceRestated() < due) {
            return persist(events, recorded -> then.run());
        }
        events.forEach(state::apply);
        return restate(state, then);
    }

    /** The events are in what is said again. Costs as much as there are graphs, once in as many events. */
    private Effect<CatalogueEvent, CatalogueState> restate(CatalogueState state, Runnable then) {
        List<CatalogueEvent> all = List.copyOf(
                state.restated(retention.equals(RetentionPolicy.EVERYTHING) ? CLOSED_KEPT : Integer.MAX_VALUE));
        return persist(all, recorded -> {
            long before = journal.head().number() - all.size();
            HistoryEraser.begin(
                    context,
                    new HistoryEraser.Order(NAME, 0, before, () -> {}),
                    context.messageAdapter(Boolean.class, success -> new Erased()));
            then.run();
        });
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
        return record(state, () -> callAll(state));
    }

    private void callAll(CatalogueState state) {
        for (String graph : calls.due(state.open(), System.currentTimeMillis())) {
            if (!leftovers.isWaiting(graph)) {
                Supervisors.get(context.getSystem()).tell(graph, new GraphCommand.WakeGraph(context.getSelf()));
            }
        }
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

    @Override
    public SignalHandler<CatalogueState> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.class, (state, completed) -> onRecovered(state))
                .onSignal(RecoveryFailed.class, (state, failed) -> onUnreadable(failed.getFailure()))
                .onSignal(PostStop.class, (state, stopped) -> journal.close())
                .build();
    }

    private void onRecovered(CatalogueState state) {
        damage = journal.replayed(lastSequenceNumber(context), Runnable::run);
        if (watcher.isDoubtful(journal)) {
            context.getLog().info("the catalogue is read once more, as this may pass: {}", damage);
            backlog.end(new End());
            return;
        }
        damage.ifPresent(found -> context.getLog().error("the catalogue is damaged: {}", found));
        journal.loss().ifPresent(loss -> context.getLog()
                .warn(
                        "the database has lost {} of the catalogue, as in a failover to a standby that was behind;"
                                + " graphs that run enter themselves again",
                        loss));
        boolean own = state.node().equals(context.getSystem().address().toString());
        if (!own && watcher.isSuperseded(state.epoch())) {
            context.getLog().warn("the catalogue is in its epoch {}, which began at {}", state.epoch(), state.node());
            return;
        }
        leftovers.found(state.open());
        watcher.recovered(damage);
        backlog.end(new Begin());
    }

    /** The journal plugin itself could not read; this actor ends. */
    private void onUnreadable(Throwable failure) {
        context.getLog().error("the journal of the catalogue cannot be read", failure);
        if (!UnreadableJournals.isPassing(failure)) {
            watcher.recovered(Optional.of(Damage.unreadable(NAME, journal.head().number(), failure)));
        }
    }

    @Override
    public EventAdapter<CatalogueEvent, ?> eventAdapter() {
        return journal.eventAdapter();
    }
}
