package io.akkord.persistence.chain;

import akka.persistence.typed.SnapshotAdapter;
import io.akkord.persistence.schema.EventSchema;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All that one incarnation of an event-sourced entity needs for a journal that cannot lie: adapters, chain and mark.
 *
 * <p>Make it inside {@code Behaviors.setup}; give {@link #eventAdapter} and {@link #snapshotAdapter} to the behavior; on
 * {@code RecoveryCompleted} call {@link #replayed} and answer every command with the damage if there is any; after each
 * commit, first thing in {@code thenRun}, call {@link #committed}; on {@code PostStop} call {@link #close}. For the
 * entity's own thread only.
 *
 * @param <E> the entity's events
 */
public final class ChainedJournal<E> implements AutoCloseable {

    private final Chain chain;
    private final ChainedEventAdapter<E> events;
    private final @Nullable HighWaterMark mark;
    private final KnownEnds ends;
    private Optional<KnownEnds.Loss> loss = Optional.empty();
    private LongSupplier incarnation = () -> 0;

    /** Whether replay has found no history, and no event has been given to the journal since. */
    private boolean isUnused;

    /** Whether the next event is the first one that needs a mark. */
    private boolean isNew;

    private ChainedJournal(String persistenceId, EventSchema<E> schema, @Nullable HighWaterMark mark, KnownEnds ends) {
        this.chain = new Chain(persistenceId, mark == null ? null : mark.read().orElse(null));
        this.events = new ChainedEventAdapter<>(schema, chain, this::beginMark);
        this.mark = mark;
        this.ends = ends;
    }

    /**
     * With a mark file, for a store on this machine.
     *
     * @throws java.io.UncheckedIOException if the mark exists and cannot be read
     */
    public static <E> ChainedJournal<E> open(String persistenceId, EventSchema<E> schema, Path markDirectory) {
        return new ChainedJournal<>(
                persistenceId, schema, HighWaterMark.open(markDirectory, persistenceId), new KnownEnds());
    }

    /**
     * Without a mark file, for a store that several machines share. Such a store may lose its end and go on, as PostgreSQL does
     * in a failover to a standby that was behind: that is a {@link #loss}, and no damage.
     *
     * @param ends what this process knows of the store
     */
    public static <E> ChainedJournal<E> withoutMark(String persistenceId, EventSchema<E> schema, KnownEnds ends) {
        return new ChainedJournal<>(persistenceId, schema, null, ends);
    }

    /** As above, for who remembers nothing. */
    public static <E> ChainedJournal<E> withoutMark(String persistenceId, EventSchema<E> schema) {
        return withoutMark(persistenceId, schema, new KnownEnds());
    }

    public ChainedEventAdapter<E> eventAdapter() {
        return events;
    }

    /** See {@link ChainedSnapshotAdapter}. */
    public <S> SnapshotAdapter<S> snapshotAdapter(
            Function<S, byte[]> encode, Function<byte[], S> decode, Supplier<S> empty) {
        return new ChainedSnapshotAdapter<>(chain, encode, decode, empty);
    }

    /** Tells the successive entities of one id apart; 0 stands for none. To be called before {@link #replayed}. */
    public void identifyBy(LongSupplier present) {
        incarnation = present;
    }

    /** Whether others may change the store while this entity reads it. */
    public boolean isShared() {
        return mark == null;
    }

    /** False if nothing was ever committed: who has no mark begins, or is damaged whatever its snapshots say. */
    public boolean mayHaveSnapshot() {
        return mark == null || mark.read().isPresent();
    }

    /**
     * Recovery has completed: compares where it ended with the mark and with the store's own counter.
     *
     * @param lastSequenceNumber Akka's, by {@code EventSourcedBehavior.lastSequenceNumber}
     * @return why the entity must not go on
     */
    public Optional<Damage> replayed(long lastSequenceNumber) {
        Optional<Damage> damage = chain.endReplay(lastSequenceNumber);
        HighWaterMark file = mark;
        if (file == null) {
            loss = damage.isPresent()
                    ? loss
                    : ends.replayed(chain.persistenceId(), chain.head().number(), incarnation.getAsLong());
            return damage;
        }
        if (damage.isPresent()) {
            // Without a mark no snapshot was looked for, and the events behind it seem to have no beginning.
            return file.objection(lastSequenceNumber).or(() -> damage);
        }
        compareWith(file);
        isUnused = lastSequenceNumber == 0 && chain.damage().isEmpty();
        return chain.damage();
    }

    private void compareWith(HighWaterMark file) {
        file.objection(chain.lastOfUse()).ifPresentOrElse(chain::fail, () -> advance(file));
        isNew = chain.lastOfUse() == 0 && chain.damage().isEmpty();
    }

    private void advance(HighWaterMark file) {
        if (file.read().isPresent() && !file.read().get().equals(chain.head())) {
            file.write(chain.head());
        }
    }

    /** A mark that already exists is written again, because the process that created it may not have synced it. */
    private void beginMark() {
        isUnused = false;
        if (isNew && mark != null) {
            mark.begin(chain.head());
            isNew = false;
        }
    }

    /**
     * Everything that was given to the journal is committed: moves the mark.
     *
     * @throws java.io.UncheckedIOException if it cannot be written; treat it as a failed commit and stop
     */
    public void committed() {
        HighWaterMark file = mark;
        if (file == null) {
            ends.committed(chain.persistenceId(), chain.head().number(), incarnation.getAsLong());
        } else {
            advance(file);
        }
    }

    /** What the store has lost since this process last read or wrote it; known when replay has ended. */
    public Optional<KnownEnds.Loss> loss() {
        return loss;
    }

    /** The last event in the snapshot with which replay began; 0 if it began without. */
    public long snapshotNumber() {
        return chain.snapshotNumber();
    }

    /** Nothing is left to vouch for: deletes the mark. To be called when all but the last event was deleted. */
    public void forgetMark() {
        HighWaterMark file = mark;
        if (file != null) {
            isNew = true;
            file.delete();
        }
    }

    /** The last record that was verified or written. */
    public ChainPosition head() {
        return chain.head();
    }

    public Optional<Damage> damage() {
        return chain.damage();
    }

    /** Deletes the mark of an entity without events, which remains if a first commit has failed. */
    @Override
    public void close() {
        if (mark != null) {
            try (HighWaterMark file = mark) {
                if (isUnused) {
                    isUnused = false;
                    file.delete();
                }
            }
        }
    }
}
