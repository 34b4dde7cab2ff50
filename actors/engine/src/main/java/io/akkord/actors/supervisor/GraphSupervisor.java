package io.akkord.actors.supervisor;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.EventAdapter;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.SnapshotAdapter;
import akka.persistence.typed.SnapshotCompleted;
import akka.persistence.typed.SnapshotFailed;
import akka.persistence.typed.SnapshotSelectionCriteria;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EffectBuilder;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.Recovery;
import akka.persistence.typed.javadsl.SignalHandler;
import io.akkord.actors.entity.Backlog;
import io.akkord.actors.entity.EntityJournals;
import io.akkord.actors.entity.EventSourcedEntity;
import io.akkord.actors.entity.ReplayedTimeline;
import io.akkord.actors.entity.Snapshots;
import io.akkord.actors.index.GraphPruner;
import io.akkord.actors.index.IndexEntry;
import io.akkord.actors.inline.JournalInlineResults;
import io.akkord.actors.membership.ActorTimers;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.statistics.JournalMeter;
import io.akkord.api.GraphId;
import io.akkord.core.outbox.OutboxDelivery;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.space.SnapshotRule;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.Decision;
import io.akkord.core.supervisor.JournalTimeline;
import io.akkord.core.supervisor.UnrecordableEvent;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.core.supervisor.host.SupervisorMessage;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.time.Timers;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.store.GraphHistories;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor of one durable graph: single writer of its journal. It lives on a coordinator.
 *
 * <p>Events are applied by the core while it decides, so that one decision sees its own effects; the event handler
 * therefore applies during replay only. If a persist fails the actor stops and the next command starts another one, which
 * replays; the state at hand is never used again. The same holds after an event that cannot be encoded, except that this
 * actor first records the failure of the graph.
 */
public final class GraphSupervisor extends EventSourcedBehavior<GraphCommand, GraphEvent, GraphState> {

    private static final Logger LOG = LoggerFactory.getLogger(GraphSupervisor.class);

    private record Next() implements GraphCommand.Local {}

    private record Reload() implements GraphCommand.Local {}

    private final ActorContext<GraphCommand> context;
    private final Backlog<GraphCommand> backlog;
    private final EventSourcedEntity<GraphCommand, GraphEvent, GraphState> entity;
    private final ActorTimers<GraphCommand> timers;
    private final Environment environment;
    private final GraphId id;
    private final ChainedJournal<GraphEvent> journal;

    private final GraphErasure erasure;
    private final IndexEntry entry;
    private final Snapshots snapshots;

    private final JournalInlineResults inline;
    private final JournalMeter meter;
    private final RecoveryCheck check;
    private final ReplayedTimeline timeline;
    private @Nullable ActorSupervisorHost host;
    private Optional<Damage> damage = Optional.empty();
    private Timers.Timer standingIn = Timers.Timer.NONE;

    /** The state includes events that the journal will never have, so no snapshot may be taken of it. */
    private boolean abandoned;

    private GraphSupervisor(
            ActorContext<GraphCommand> context,
            Environment environment,
            GraphId id,
            String history,
            ChainedJournal<GraphEvent> journal,
            boolean isNew) {
        super(PersistenceId.ofUniqueId(history));
        this.context = context;
        this.backlog = new Backlog<>(GraphCommand.class, context.getSelf(), new Next());
        this.entity = new EventSourcedEntity<>(context);
        this.timers = ActorTimers.untilStopped(context, SupervisorMessage.Action::new);
        this.environment = environment;
        this.id = id;
        this.journal = journal;
        this.inline = new JournalInlineResults(
                context.getSystem(),
                history,
                environment.settings().storage().backend().readJournal());
        this.snapshots = new Snapshots(
                context,
                history,
                new SnapshotRule(environment.settings().coordinator().snapshotEvery()));
        this.entry = new IndexEntry(context, backlog, id, environment.settings(), isNew);
        this.erasure = new GraphErasure(context, id, journal, environment, entry);
        this.meter = new JournalMeter(context.getSystem());
        this.check = new RecoveryCheck(environment, id, journal);
        this.timeline =
                new ReplayedTimeline(context.getSystem(), environment.settings().storage());
    }

    public static PersistenceId persistenceId(String graphId) {
        return PersistenceId.ofUniqueId(GraphHistories.idOf(graphId));
    }

    /**
     * The behavior of one graph's entity.
     *
     * @param isNew whether the journal is known to have nothing of the graph, so that nothing is read
     */
    static Behavior<GraphCommand> create(
            String graphId, Environment environment, EventSchema<GraphEvent> schema, boolean isNew) {
        if (environment.lives().isAside(graphId)) {
            return SupersededEpochs.standingAside();
        }
        return environment
                .unreadable()
                .recent(graphId)
                .map(damage -> UnreadableJournals.refusing(graphId, damage))
                .orElseGet(() -> readable(graphId, environment, schema, isNew));
    }

    /** Ends a supervisor that is to begin elsewhere. */
    public static GraphCommand stop() {
        return new SupervisorMessage.Expire();
    }

    private static Behavior<GraphCommand> readable(
            String graphId, Environment environment, EventSchema<GraphEvent> schema, boolean isNew) {
        return Behaviors.setup(context -> {
            GraphId id = new GraphId(graphId);
            String history = GraphHistories.idOf(id);
            ChainedJournal<GraphEvent> journal = EntityJournals.open(
                    environment.settings().storage(),
                    history,
                    schema,
                    environment.lives().ends());
            // A mark without events means damage, which a recovery describes.
            boolean isEmpty = isNew && (journal.isShared() || !journal.mayHaveSnapshot());
            GraphSupervisor supervisor = new GraphSupervisor(context, environment, id, history, journal, isEmpty);
            return Behaviors.intercept(() -> supervisor.backlog, supervisor.entity.start(supervisor, isEmpty));
        });
    }

    @Override
    public GraphState emptyState() {
        return new GraphState();
    }

    @Override
    public CommandHandler<GraphCommand, GraphEvent, GraphState> commandHandler() {
        return (state, command) -> {
            if (command instanceof Reload || timeline.isOver()) {
                return Effect().stop();
            }
            if (command instanceof GraphCommand.Relayable request && isOfAnotherTimeline(request)) {
                request.replyTo().tell(OutboxDelivery.inAnotherTimeline());
                return Effect().none();
            }
            if (command instanceof SupervisorMessage.Expire) {
                rest(state);
                return end();
            }
            if (erasure.isBegun()) {
                return erasure.take(command) ? end() : Effect().none();
            }
            if (damage.isPresent()) {
                RefusingReplies.answer(
                        id.value(),
                        command,
                        new ClientReply.Damaged(damage.get().toString()));
                return Effect().none();
            }
            return host == null ? Effect().stop() : atGate(host.supervisor(), state, command);
        };
    }

    private boolean isOfAnotherTimeline(GraphCommand.Relayable request) {
        return request.timeline().isPresent() && !timeline.is(request.timeline().get());
    }

    private void rest(GraphState state) {
        if (host != null && !erasure.isBegun() && !environment.space().isAtLeast(SpaceLevel.NO_WRITES)) {
            entry.rest(state.view(), journal.head().number());
        }
    }

    /** For a command with which the supervisor does not go on. */
    private Effect<GraphEvent, GraphState> instead(IndexEntry.Step step) {
        if (step == IndexEntry.Step.ANSWERED_AS_PRUNED) {
            standingIn.cancel();
            standingIn = timers.after(
                    RefusingReplies.STANDING_IN, () -> context.getSelf().tell(stop()));
        }
        return step == IndexEntry.Step.END ? Effect().stop() : Effect().none();
    }

    private Effect<GraphEvent, GraphState> end() {
        environment.lives().ends(id.value());
        return Effect().stop();
    }

    private Effect<GraphEvent, GraphState> onPrune(Supervisor live, GraphState state, GraphCommand.PruneGraph prune) {
        if (!live.scheduler().isBegun()) {
            erasure.dropState();
            erasure.tellGone(ActorRecipient.refOf(prune.replyTo()));
            return Effect().none();
        }
        if (!entry.isPruning() && GraphPruner.mayHaveBodies(id, state.view(), environment.settings())) {
            return Effect().none();
        }
        if (entry.isPruning() || !environment.space().isAtLeast(SpaceLevel.NO_WRITES)) {
            IndexEntry.Step step = entry.prune(prune, state.view(), journal.head(), environment.pruner(), inline);
            if (step == IndexEntry.Step.GONE) {
                erasure.tellGone(ActorRecipient.refOf(prune.replyTo()));
                return end();
            }
            if (step != IndexEntry.Step.GO_ON) {
                return instead(step);
            }
        }
        Optional<Decision> decision = live.prune();
        if (decision.isEmpty()) {
            prune.replyTo().tell(new CatalogueCommand.GraphStays(id.value()));
            return Effect().none();
        }
        return record(live, decision.get(), recorded -> {
            erasure.begin(recorded.view());
            erasure.take(prune);
        });
    }

    private Effect<GraphEvent, GraphState> record(Supervisor live, Decision decision, Consumer<GraphState> then) {
        List<GraphEvent> events = decision.events();
        for (int index = 0; index < events.size(); index++) {
            try {
                journal.eventAdapter().encodeAhead(events.get(index));
            } catch (RuntimeException e) {
                return abandon(live, new UnrecordableEvent(events, index, e.toString()), e);
            }
        }
        return persist(events, then);
    }

    /** No instruction is carried out. As after a crash, the next life tells workers, clients and the catalogue of the end. */
    private Effect<GraphEvent, GraphState> abandon(Supervisor live, UnrecordableEvent event, Exception cause) {
        LOG.error("graph {}: {}", id, event.message(), cause);
        abandoned = true;
        List<GraphEvent> instead = event.replacement(live.scheduler().isEnded(), System.currentTimeMillis());
        return persist(instead, recorded -> environment.lives().ends(id.value()))
                .thenStop();
    }

    private EffectBuilder<GraphEvent, GraphState> persist(List<GraphEvent> events, Consumer<GraphState> then) {
        backlog.begin();
        meter.writes();
        return Effect().persist(events).thenRun(recorded -> {
            meter.committed();
            journal.committed();
            Objects.requireNonNull(host).supervisor().committed(events);
            then.accept(recorded);
            backlog.end();
        });
    }

    private Effect<GraphEvent, GraphState> atGate(Supervisor live, GraphState state, GraphCommand command) {
        Optional<Decision> required = live.commitRequiredBy(command);
        if (required.isEmpty()) {
            return onCommand(live, state, command);
        }
        backlog.putBack(List.of(command));
        return commit(live, required.get());
    }

    private Effect<GraphEvent, GraphState> onCommand(Supervisor live, GraphState state, GraphCommand command) {
        switch (command) {
            case GraphCommand.PruneGraph prune -> {
                return onPrune(live, state, prune);
            }
            case GraphCommand.WakeGraph _ when !live.scheduler().isBegun() -> erasure.dropState();
            case GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.OfClient _,
                    GraphCommand.Local _ -> {}
        }
        IndexEntry.Step step = live.scheduler().isBegun() ? IndexEntry.Step.GO_ON : entry.beforeBeginning(command);
        if (step != IndexEntry.Step.GO_ON) {
            return instead(step);
        }
        return switch (live.receive(command)) {
            case NOTHING -> Effect().none();
            case UNHANDLED -> Effect().unhandled();
            case STOP -> Effect().stop();
            case DECIDE ->
                live.decide()
                        .map(decision -> commit(live, decision))
                        .orElseGet(() -> Effect().none());
        };
    }

    private Effect<GraphEvent, GraphState> commit(Supervisor live, Decision decision) {
        if (decision.events().isEmpty()) {
            live.carryOut(decision);
            return Effect().none();
        }
        return record(live, decision, recorded -> {
            environment.lives().lives(id.value(), recorded.epoch());
            if (journal.isShared()) {
                environment.lives().wrote(id.value(), recorded.view());
            }

            erasure.undoRetirement(recorded.view());
            live.carryOut(decision);
            if (recorded.view().passivation().isPresent()) {
                rest(recorded);
            }
        });
    }

    /** Of a graph that begins there is no snapshot, and to look for one takes as long as to read the journal. */
    @Override
    public Recovery recovery() {
        return journal.mayHaveSnapshot()
                ? super.recovery()
                : Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
    }

    @Override
    public EventHandler<GraphState, GraphEvent> eventHandler() {
        return (state, event) -> {
            if (host == null) {
                state.apply(event);
            }
            return state;
        };
    }

    @Override
    public SignalHandler<GraphState> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.class, (state, completed) -> onRecovered(state))
                .onSignal(
                        SnapshotCompleted.class,
                        (state, stored) ->
                                snapshots.stored(stored.getSnapshotMetadata().sequenceNr()))
                .onSignal(
                        SnapshotFailed.class,
                        (state, failed) ->
                                LOG.error("a snapshot of graph {} could not be stored", id, failed.getFailure()))
                .onSignal(RecoveryFailed.class, (state, failed) -> check.onUnreadable(failed.getFailure()))
                .onSignal(PostStop.class, (state, stopped) -> onStopped())
                .build();
    }

    /** If it starts no supervisor and finds no damage, the next command ends this life, and the one after it begins another. */
    private void onRecovered(GraphState state) {
        backlog.end();
        meter.replayed();
        if (journal.isShared()) {
            timeline.onEnd(persistenceId().id(), context.getSelf(), new Reload());
        }
        journal.identifyBy(() -> state.view().life());
        Optional<Damage> finding = journal.replayed(entity.lastSequenceNumber());
        if (!check.isDoubtful()) {
            continueFrom(state, finding);
            if (host == null) {
                environment.uncommitted().abandon(id);
            }
        }
    }

    private void continueFrom(GraphState state, Optional<Damage> finding) {
        damage = finding;
        snapshots.recovered(journal.snapshotNumber());
        long latest = environment.lives().latest(id.value());
        if (check.isSuperseded(state.epoch())) {
            return;
        }
        if (damage.isEmpty() && state.isPrunable()) {
            erasure.begin(state.view());
            return;
        }
        damage.ifPresent(found -> meter.damaged());
        damage.ifPresentOrElse(found -> LOG.error("graph {} is damaged: {}", id, found), () -> {
            erasure.continueEpochs(state);
            environment.lives().lives(id.value(), state.epoch());
            host = new ActorSupervisorHost(
                    context,
                    timers,
                    environment,
                    id,
                    state,
                    new JournaledHistory(context, environment, id, inline),
                    new HeldEventKeeper(context, environment.uncommitted(), id, journal),
                    new JournalTimeline(timeline.id(), environment.lives().isIntact(id.value(), state.view())));
            check.tellLoss(host.supervisor(), state.epoch(), latest);
            host.supervisor().start();
        });
    }

    private void onStopped() {
        if (host != null) {
            host.stop();
        }

        timers.stop();
        meter.stop();
        timeline.close();
        journal.close();
    }

    @Override
    public EventAdapter<GraphEvent, ?> eventAdapter() {
        return journal.eventAdapter();
    }

    @Override
    public SnapshotAdapter<GraphState> snapshotAdapter() {
        return journal.snapshotAdapter(GraphState::toSnapshot, GraphState::fromSnapshot, GraphState::new);
    }

    @Override
    public boolean shouldSnapshot(GraphState state, GraphEvent event, long number) {
        return !abandoned && snapshots.isDue(number, state.taskCount());
    }
}
