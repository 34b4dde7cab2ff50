package io.akkord.actors.entity;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.AtomicWrite;
import akka.persistence.JournalProtocol;
import akka.persistence.PersistentRepr;
import akka.persistence.RecoveryPermitter;
import akka.persistence.SnapshotProtocol;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.internal.BehaviorSetup;
import akka.persistence.typed.internal.EventSourcedBehaviorImpl;
import akka.persistence.typed.internal.EventSourcedSettings;
import akka.persistence.typed.internal.InternalProtocol;
import akka.persistence.typed.internal.JournalFailureException;
import akka.persistence.typed.internal.PersistNothing$;
import akka.persistence.typed.internal.RequestingRecoveryPermit;
import akka.persistence.typed.internal.Running;
import akka.persistence.typed.internal.StashState;
import akka.persistence.typed.internal.VersionVector;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.scaladsl.Effect;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.persistence.chain.DirectWrite;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import scala.Option;
import scala.collection.Iterator;
import scala.collection.immutable.Map$;

/**
 * Runs an {@link EventSourcedBehavior} on the states of Akka Persistence, which recover, persist and store snapshots. It replaces
 * Akka's own start, which is too costly for an actor that lives for milliseconds: the settings are read once for the actor system,
 * an entity that is known to be new skips the recovery, and a command that records nothing does not pass through those states.
 *
 * <p>The entity's event handler must change its state in place, and its actor must not be restarted. This class uses internals of Akka 2.8.5.
 *
 * @param <C> the entity's commands
 * @param <E> its events
 * @param <S> its state
 */
public final class EventSourcedEntity<C, E, S> extends ExtensibleBehavior<Object> {

    private static final Logger LOG = LoggerFactory.getLogger(EventSourcedEntity.class);

    private static final UUID FIRST_WRITER = UUID.randomUUID();
    private static final AtomicLong WRITERS = new AtomicLong();

    private record Settings(EventSourcedSettings ofDefaultPlugins) implements Extension {}

    private static final ExtensionId<Settings> SETTINGS = new ExtensionId<>() {
        @Override
        public Settings createExtension(ActorSystem<?> system) {
            return new Settings(EventSourcedSettings.apply(system, "", ""));
        }
    };

    private final TypedActorContext<InternalProtocol> context;
    private @Nullable EventSourcedBehaviorImpl<C, E, S> definition;
    private @Nullable BehaviorSetup<C, E, S> setup;
    private Behavior<InternalProtocol> current = Behaviors.empty();
    private @Nullable S state;
    private boolean hasEnded;

    /** The effect of the command that is being passed to Akka, if that command was already handled here. */
    private @Nullable Effect<E, S> decided;

    @SuppressWarnings("unchecked") // Akka uses one context for commands and for its own messages.
    public EventSourcedEntity(ActorContext<C> context) {
        this.context = (TypedActorContext<InternalProtocol>) context;
    }

    /**
     * Starts the entity, and returns the behavior of its actor, which stops if the journal fails.
     *
     * @param isNew whether it is known to have no history; the journal rejects its first write if it has one
     */
    @SuppressWarnings("unchecked") // Scala declares it as a behavior in a way that Java does not see.
    public Behavior<C> start(EventSourcedBehavior<C, E, S> entity, boolean isNew) {
        EventSourcedBehaviorImpl<C, E, S> own = (EventSourcedBehaviorImpl<C, E, S>) entity.createEventSourcedBehavior();
        BehaviorSetup<C, E, S> parts = setupOf(own);
        definition = own;
        setup = parts;
        try {
            if (isNew) {
                begin(parts);
            } else {
                current = Behavior.start(RequestingRecoveryPermit.apply(parts), context);
            }
        } finally {
            clearLogFields();
        }
        return Behaviors.supervise(this)
                .onFailure(JournalFailureException.class, SupervisorStrategy.stop())
                .narrow();
    }

    private BehaviorSetup<C, E, S> setupOf(EventSourcedBehaviorImpl<C, E, S> own) {
        EventSourcedSettings settings =
                context.asJava().getSystem().registerExtension(SETTINGS).ofDefaultPlugins();
        return new BehaviorSetup<>(
                context.asScala(),
                own.persistenceId(),
                own.emptyState(),
                this::effectOf,
                own.eventHandler(),
                new EventSourcedBehaviorImpl.WriterIdentity(DirectWrite.CONFIRMED_AS_ONE, nextWriter()),
                own.signalHandler(),
                own.tagger(),
                own.eventAdapter(),
                own.snapshotAdapter(),
                own.snapshotWhen(),
                own.recovery(),
                own.retention(),
                false,
                settings,
                new StashState(context.asScala(), settings),
                Option.empty(),
                false,
                () -> LOG,
                false);
    }

    /** Counting on from a random id is as unique as a random id for each writer, and needs no system call. */
    private static String nextWriter() {
        return new UUID(
                        FIRST_WRITER.getMostSignificantBits(),
                        FIRST_WRITER.getLeastSignificantBits() + WRITERS.incrementAndGet())
                .toString();
    }

    private void begin(BehaviorSetup<C, E, S> parts) {
        S empty = parts.emptyState();
        Running<C, E, S> running = new Running<>(parts);
        current = running.new HandlingCommands(new Running.RunningState<>(
                0, empty, false, VersionVector.empty(), Map$.MODULE$.empty(), Map$.MODULE$.empty()));
        try {
            parts.onSignal(empty, RecoveryCompleted.instance(), false);
        } catch (RuntimeException e) {
            end();
            throw e;
        }
    }

    /** The number of the last event that was replayed or persisted. */
    public long lastSequenceNumber() {
        return ((Running.WithSeqNrAccessible) current).currentSequenceNumber();
    }

    private Effect<E, S> effectOf(S present, C command) {
        Effect<E, S> known = decided;
        decided = null;
        state = present;
        return known != null
                ? known
                : Objects.requireNonNull(definition).commandHandler().apply(present, command);
    }

    @Override
    public Behavior<Object> receive(TypedActorContext<Object> same, Object message) {
        HeapReserve.awaitRoom();
        if (message instanceof JournalProtocol.Response response) {
            return pass(new InternalProtocol.JournalResponse(response));
        }
        if (message instanceof DirectWrite.Confirmed confirmed) {
            return confirm(confirmed.events());
        }
        if (message instanceof SnapshotProtocol.Response response) {
            return pass(new InternalProtocol.SnapshotterResponse(response));
        }
        if (message instanceof RecoveryPermitter.RecoveryPermitGranted$) {
            return pass(InternalProtocol.RecoveryPermitGranted$.MODULE$);
        }
        return message instanceof InternalProtocol internal ? pass(internal) : onCommand(message);
    }

    /** Akka counts the events, and goes on after the last one. */
    private Behavior<Object> confirm(AtomicWrite write) {
        Behavior<Object> next = Behaviors.same();
        try {
            for (Iterator<PersistentRepr> events = write.payload().iterator(); events.hasNext(); ) {
                JournalProtocol.Response stored =
                        new JournalProtocol.WriteMessageSuccess(events.next(), DirectWrite.CONFIRMED_AS_ONE);
                next = become(
                        Behavior.interpretMessage(current, context, new InternalProtocol.JournalResponse(stored)));
            }
            return next;
        } finally {
            clearLogFields();
        }
    }

    @SuppressWarnings("unchecked") // Every other message is a command.
    private Behavior<Object> onCommand(Object command) {
        S present = state;
        if (present != null && current instanceof Running<?, ?, ?>.HandlingCommands) {
            Effect<E, S> effect = effectOf(present, (C) command);
            if (effect instanceof PersistNothing$) {
                return Behaviors.same();
            }
            decided = effect;
        }
        return pass(new InternalProtocol.IncomingCommand<>(command));
    }

    private Behavior<Object> pass(InternalProtocol message) {
        try {
            return become(Behavior.interpretMessage(current, context, message));
        } finally {
            clearLogFields();
        }
    }

    @Override
    public Behavior<Object> receiveSignal(TypedActorContext<Object> same, Signal signal) {
        if (signal instanceof PostStop) {
            end();
            return Behaviors.same();
        }
        try {
            return become(Behavior.interpretSignal(current, context, signal));
        } finally {
            clearLogFields();
        }
    }

    /** The actor keeps this behavior, because Akka would wrap each new one in all interceptors again. */
    private Behavior<Object> become(Behavior<InternalProtocol> next) {
        if (Behavior.isUnhandled(next)) {
            return Behaviors.unhandled();
        }
        Behavior<InternalProtocol> started = Behavior.canonicalize(next, current, context);
        if (!Behavior.isAlive(started)) {
            end();
            return Behaviors.stopped();
        }
        current = started;
        return Behaviors.same();
    }

    /** Tells the entity of its end, once. Akka would not if it ends while it starts, or while an earlier behavior's stash is emptied. */
    private void end() {
        if (!hasEnded) {
            hasEnded = true;
            Objects.requireNonNull(setup).cancelRecoveryTimer();
            try {
                Behavior.interpretSignal(current, context, PostStop.instance());
            } finally {
                clearLogFields();
            }
        }
    }

    /** Akka sets these whenever it asks for its logger, and the thread goes on to other actors. */
    private static void clearLogFields() {
        MDC.remove("persistenceId");
        MDC.remove("persistencePhase");
    }
}
