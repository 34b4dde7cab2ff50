package io.akkord.actors.catalogue;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.EventAdapter;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.javadsl.CommandHandlerBuilderByState;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import io.akkord.actors.entity.Backlog;
import io.akkord.actors.entity.EntityJournals;
import io.akkord.actors.entity.HistoryEraser;
import io.akkord.actors.entity.ReplayedTimeline;
import io.akkord.actors.node.NodeSettings;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.store.ReadFailures;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One life of an entity that a cluster has once. Its first event is its epoch: who wrote before cannot any more, because that number is
 * taken. A damaged one begins no life. It has no snapshots: it says its state again from time to time, and deletes what came before.
 *
 * @param <E> its events
 * @param <S> its state
 */
abstract class SingletonEntity<E, S> extends EventSourcedBehavior<CatalogueCommand, E, S> {

    /** The last life that a journal knows. */
    record Epoch(long number, String node) {}

    private record Begin() implements CatalogueCommand.Local {}

    private record End() implements CatalogueCommand.Local {}

    private record Next() implements CatalogueCommand.Local {}

    private record Erased() implements CatalogueCommand.Local {}

    final ActorContext<CatalogueCommand> context;
    Optional<Damage> damage = Optional.empty();

    private final EntityIncarnations lives;
    private final Backlog<CatalogueCommand> backlog;
    private final ChainedJournal<E> journal;
    private final ReplayedTimeline timeline;

    SingletonEntity(
            ActorContext<CatalogueCommand> context,
            EntityIncarnations lives,
            NodeSettings.Storage storage,
            EventSchema<E> schema) {
        super(PersistenceId.ofUniqueId(lives.name()));
        this.context = context;
        this.lives = lives;
        this.backlog = new Backlog<>(CatalogueCommand.class, context.getSelf(), new Next());
        this.journal = EntityJournals.open(storage, lives.name(), schema, lives.ends());
        this.timeline = new ReplayedTimeline(context.getSystem(), storage);
    }

    final Behavior<CatalogueCommand> behindBacklog() {
        return Behaviors.intercept(() -> backlog, this);
    }

    abstract Epoch epoch(S state);

    /** Recovery is over, and no other node's life is in the way. */
    abstract void recovered(S state);

    /** The first events of this life. */
    abstract List<E> begin(S state, String node);

    /** What follows for users when the database has lost the last events. */
    abstract String afterLoss();

    /** To which the entity adds its own commands. */
    final CommandHandlerBuilderByState<CatalogueCommand, E, S, S> commands() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(Begin.class, (state, begin) -> onBegin(state))
                .onCommand(End.class, end -> Effect().stop())
                .onCommand(Erased.class, erased -> Effect().none());
    }

    private Effect<E, S> onBegin(S state) {
        return damage.isPresent()
                ? Effect().none()
                : persist(
                        begin(state, node()), begun -> lives.begun(epoch(begun).number()));
    }

    private String node() {
        return context.getSystem().address().toString();
    }

    final Effect<E, S> persist(List<E> events, Consumer<S> then) {
        backlog.begin();
        return Effect().persist(events).thenRun(recorded -> {
            journal.committed();
            then.accept(recorded);
            backlog.end();
        });
    }

    /** Has these commands handled again, in their order and before all others. */
    final void handleAgain(List<CatalogueCommand> commands) {
        backlog.putBack(commands);
    }

    /** Records events that say all that counts, and deletes the earlier ones. */
    final Effect<E, S> persistInstead(List<E> all, Runnable then) {
        return persist(all, recorded -> {
            long before = journal.head().number() - all.size();
            HistoryEraser.begin(
                    context,
                    new HistoryEraser.Order(lives.name(), 0, before, () -> {}),
                    context.messageAdapter(Boolean.class, success -> new Erased()));
            then.run();
        });
    }

    @Override
    public final SignalHandler<S> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.class, (state, completed) -> onRecovered(state))
                .onSignal(RecoveryFailed.class, (state, failed) -> onUnreadable(failed.getFailure()))
                .onSignal(PostStop.class, (state, stopped) -> {
                    timeline.close();
                    journal.close();
                })
                .build();
    }

    private void onRecovered(S state) {
        String name = lives.name();
        if (journal.isShared()) {
            timeline.onEnd(name, context.getSelf(), new End());
        }
        damage = journal.replayed(lastSequenceNumber(context));
        if (lives.isDoubtful(journal)) {
            context.getLog().info("the {} is being read again, because the problem may be temporary: {}", name, damage);
            backlog.end(new End());
            return;
        }

        damage.ifPresent(found -> context.getLog().error("the {} is damaged: {}", name, found));
        journal.loss()
                .ifPresent(loss -> context.getLog()
                        .warn(
                                "the database has lost {} of the {}, possibly in a failover to a lagging standby; {}",
                                loss,
                                name,
                                afterLoss()));
        Epoch last = epoch(state);
        if (!last.node().equals(node()) && lives.isSuperseded(last.number())) {
            context.getLog().warn("the {} is in epoch {}, which started on {}", name, last.number(), last.node());
            return;
        }

        recovered(state);
        lives.recovered(damage);
        backlog.end(new Begin());
    }

    /** The journal plugin itself could not read; this actor ends. */
    private void onUnreadable(Throwable failure) {
        context.getLog().error("the journal of the {} cannot be read", lives.name(), failure);
        if (ReadFailures.isDamage(failure)) {
            lives.recovered(
                    Optional.of(Damage.unreadable(lives.name(), journal.head().number(), failure)));
        }
    }

    @Override
    public final EventAdapter<E, ?> eventAdapter() {
        return journal.eventAdapter();
    }
}
