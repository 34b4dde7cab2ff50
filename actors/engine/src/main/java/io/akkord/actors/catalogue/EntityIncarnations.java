package io.akkord.actors.catalogue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.supervisor.SupersededEpochs;
import io.akkord.actors.supervisor.UnreadableJournals;
import io.akkord.core.message.DurationText;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.persistence.chain.ChainedJournal;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.KnownEnds;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts the successive incarnations of one {@link SingletonEntity} on this node. One ends when its journal fails; the
 * next one replays, and is never restarted around its state. What comes meanwhile is not answered, so that it is asked
 * again. {@link #start} and {@link #tell} are for the keeper's thread, the rest for any.
 */
final class EntityIncarnations {

    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** To the keeper: something to do on its thread. */
    record Step(Runnable action) implements CatalogueCommand.Local {}

    private final String name;
    private final ActorContext<CatalogueCommand> keeper;
    private final Function<EntityIncarnations, Behavior<CatalogueCommand>> behavior;
    private final SupersededEpochs epochs = new SupersededEpochs();
    private final UnreadableJournals unreadable = new UnreadableJournals();
    private volatile Optional<Damage> damage = Optional.empty();
    private volatile boolean hasLived;
    private @Nullable ActorRef<CatalogueCommand> entity;
    private boolean started;

    /** @param name its persistence id */
    EntityIncarnations(
            String name,
            ActorContext<CatalogueCommand> keeper,
            Function<EntityIncarnations, Behavior<CatalogueCommand>> behavior) {
        this.name = name;
        this.keeper = keeper;
        this.behavior = behavior;
    }

    void start() {
        started = true;
        if (entity == null) {
            entity = keeper.spawnAnonymous(behavior.apply(this));
            keeper.watchWith(entity, new Step(this::ended));
        }
    }

    /** The first command starts it, if nobody has. */
    void tell(CatalogueCommand command) {
        if (!started) {
            start();
        }
        if (entity != null) {
            entity.tell(command);
        }
    }

    private void ended() {
        keeper.getLog().warn("the {} stopped and will restart in {}", name, DurationText.of(PAUSE));
        startAfter(PAUSE);
    }

    /** The cluster is about to put this node out, or it would not have happened. */
    private void standAside() {
        if (entity != null) {
            keeper.unwatch(entity);
            keeper.stop(entity);
        }
        startAfter(SupersededEpochs.ASIDE);
    }

    private void startAfter(Duration pause) {
        entity = null;
        keeper.scheduleOnce(pause, keeper.getSelf(), new Step(this::start));
    }

    String name() {
        return name;
    }

    /** What the last recovery has found. */
    Optional<Damage> damage() {
        return damage;
    }

    void recovered(Optional<Damage> found) {
        damage = found;
    }

    /** What this node knows of the journal. */
    KnownEnds ends() {
        return epochs.ends();
    }

    /** Whether the journal is to be replayed once more, by another life, before its damage is believed. */
    boolean isDoubtful(ChainedJournal<?> journal) {
        return unreadable.isDoubtful(journal);
    }

    /** A life has begun; its epoch is recorded. */
    void begun(long epoch) {
        hasLived = true;
        epochs.lives(name, epoch);
    }

    boolean hasLived() {
        return hasLived;
    }

    /** Whether the journal has a later epoch than this node's last, so that another node has the entity; this one stands aside then. */
    boolean isSuperseded(long epoch) {
        boolean superseded = epochs.isSuperseded(name, epoch);
        if (superseded) {
            keeper.getSelf().tell(new Step(this::standAside));
        }
        return superseded;
    }
}
