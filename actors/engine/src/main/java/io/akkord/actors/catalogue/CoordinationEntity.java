package io.akkord.actors.catalogue;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.WorkerIdentity;
import io.akkord.actors.node.NodeSettings;
import io.akkord.core.coordination.Arbiter;
import io.akkord.core.coordination.CoordinationEvent;
import io.akkord.core.coordination.CoordinationState;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.SpaceLevel;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.clock.SleeplessClock;
import io.akkord.execution.space.SpaceGauge;
import io.akkord.persistence.schema.CoordinationEventSchema;
import io.akkord.persistence.store.LeaseFence;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The shell of the cluster's {@link Arbiter}. What arrives during a write is decided together; replies follow the write. The arbiter applies
 * its events as it decides, so the event handler does during replay only.
 */
final class CoordinationEntity extends SingletonEntity<CoordinationEvent, CoordinationState> {

    private static final Duration TICK = Duration.ofMillis(500);

    private record Tick() implements CatalogueCommand.Local {}

    private record Decide() implements CatalogueCommand.Local {}

    private final TimerScheduler<CatalogueCommand> timers;
    private final Duration lease;
    private final SpaceGauge space;

    /** A program that is its own cluster has the journal to itself: the owners that it finds there were earlier programs. */
    private final boolean findsOnlyDead;

    private final Map<String, Recipient<ClientReply>> addresses = new HashMap<>();
    private @Nullable Arbiter arbiter;
    private boolean decideAsked;
    private long heardUpToNanos = AwakeClock.nanoTime();

    private CoordinationEntity(
            ActorContext<CatalogueCommand> context,
            TimerScheduler<CatalogueCommand> timers,
            NodeSettings.Storage storage,
            Duration lease,
            EntityIncarnations lives) {
        super(context, lives, storage, CoordinationEventSchema.INSTANCE);
        this.timers = timers;
        this.lease = lease;
        this.space = storage.backend().isShared()
                ? SpaceGauge.unlimited()
                : SpaceGauge.of(List.of(storage.journal()), storage.limits());
        this.findsOnlyDead = Addresses.isAlone(context.getSystem())
                && !lives.hasLived()
                && !storage.backend().isShared();
    }

    static Behavior<CatalogueCommand> create(NodeSettings.Storage storage, Duration lease, EntityIncarnations lives) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new CoordinationEntity(context, timers, storage, lease, lives).behindBacklog()));
    }

    @Override
    public CoordinationState emptyState() {
        return new CoordinationState();
    }

    @Override
    public EventHandler<CoordinationState, CoordinationEvent> eventHandler() {
        return (state, event) -> {
            if (arbiter == null) {
                state.apply(event);
            }
            return state;
        };
    }

    @Override
    Epoch epoch(CoordinationState state) {
        return new Epoch(state.epoch(), state.node());
    }

    @Override
    void recovered(CoordinationState state) {
        arbiter = new Arbiter(state, lease, SleeplessClock::nanoTime);
    }

    private Arbiter arbiter() {
        return Objects.requireNonNull(arbiter);
    }

    @Override
    List<CoordinationEvent> begin(CoordinationState state, String node) {
        long now = AwakeClock.nanoTime();
        timers.startSingleTimer(new Tick(), TICK);
        arbiter().start(node, System.currentTimeMillis(), now);
        arbiter().expire(owner -> findsOnlyDead || WorkerIdentity.isKnownDead(owner), now);
        return arbiter().decide(now).events();
    }

    @Override
    String afterLoss() {
        return "the last changes of locks, variables, queues and events are undone";
    }

    @Override
    public CommandHandler<CatalogueCommand, CoordinationEvent, CoordinationState> commandHandler() {
        return commands()
                .onCommand(CatalogueCommand.ToArbiter.class, to -> onRequest(to))
                .onCommand(Tick.class, this::onTick)
                .onCommand(Decide.class, this::onDecide)
                .onAnyCommand(() -> Effect().unhandled());
    }

    private Effect<CoordinationEvent, CoordinationState> onRequest(CatalogueCommand.ToArbiter to) {
        if (damage.isPresent()) {
            return Effect().none();
        }

        addresses.put(to.request().owner(), to.replyTo());
        arbiter().received(to.request(), AwakeClock.nanoTime());
        return askDecide();
    }

    /** Requests may have waited behind a slow write: silence is judged up to the last tick, as all that came before it is heard. */
    private Effect<CoordinationEvent, CoordinationState> onTick() {
        arbiter().expire(WorkerIdentity::isKnownDead, heardUpToNanos);
        heardUpToNanos = AwakeClock.nanoTime();
        timers.startSingleTimer(new Tick(), TICK);
        addresses.keySet().retainAll(arbiter().owners());
        return askDecide();
    }

    private Effect<CoordinationEvent, CoordinationState> askDecide() {
        if (!decideAsked) {
            decideAsked = true;
            context.getSelf().tell(new Decide());
        }
        return Effect().none();
    }

    private Effect<CoordinationEvent, CoordinationState> onDecide() {
        decideAsked = false;
        if (space.isAtLeast(SpaceLevel.NO_WRITES)) {
            return Effect().none();
        }

        Arbiter.Ruling ruling = arbiter().decide(AwakeClock.nanoTime());
        arbiter()
                .nextDecision()
                .filter(pause -> pause.compareTo(TICK) < 0)
                .ifPresent(pause -> timers.startSingleTimer(new Decide(), pause));
        if (ruling.events().isEmpty()) {
            reply(ruling);
            return Effect().none();
        }
        return ruling.restates()
                ? persistInstead(ruling.events(), () -> reply(ruling))
                : persist(ruling.events(), recorded -> reply(ruling));
    }

    private void reply(Arbiter.Ruling ruling) {
        if (!LeaseFence.of(context.getSystem()).isOpen()) {
            return;
        }
        ruling.replies()
                .forEach((owner, reply) ->
                        Objects.requireNonNull(addresses.get(owner)).tell(new ClientReply.Coordinated(reply)));
    }
}
