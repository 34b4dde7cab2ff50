package io.akkord.stream.internal.operator;

import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.internal.state.StateSchema;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.SetAside;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** An operation on the records of each key. It is a value that travels with its stream. */
public sealed interface KeyedOperator
        permits FixedWindows,
                PanedWindows,
                SessionWindows,
                StateMapping,
                TimeJoin,
                LatestJoin,
                Processing,
                ArrivalOrder {

    /** A reach that goes back to the start of any stream. Several can be added without an overflow. */
    long ENDLESS = 1L << 50;

    /** When an operator gets its records. */
    enum Release {
        /** Its results do not depend on the order. */
        AT_ONCE,
        /** Records wait for the watermark, so that they come in order with each other and with the timers. */
        AT_WATERMARK,
        /** Records also stop waiting when all splits are idle, because the watermark then stands still. */
        AT_WATERMARK_OR_IDLE,

        /** Records do not wait, and keep the order of their split. */
        ON_ARRIVAL
    }

    /** Collects the records for an operator in the task that makes them. */
    interface Sender {
        /** @param origin describes the record, if late records are kept */
        void add(Event event, Supplier<Optional<SetAside>> origin) throws Exception;

        /** Hands on what it has held back. */
        default void flush() {}
    }

    /** Takes what an operator produces. */
    interface Output {
        /** The record is copied. */
        void emit(Position position, long time, Object key, Object record) throws Exception;

        /** Counts a record as poison, or throws. */
        void failed(Object key, Object record, Exception failure) throws IOException;

        void late(Object key, Object record, Optional<SetAside> origin, String reason);

        /** Throws unless a record may lie this far behind an earlier one. That is zero or less if it is in order. */
        void outOfOrder(long millis);

        /** Whether {@link #failed} may return. */
        boolean skipsPoison();

        /** When the batch was planned. */
        long clockMillis();
    }

    /** The operator at work on one partition for one batch. */
    interface Handler {
        void onRecord(StateKey key, Event event) throws Exception;

        /** Whether a record waits for the watermark although the operator takes the others {@link Release#AT_ONCE}. */
        default boolean defers(Event event) {
            return false;
        }

        /** Estimates the size of its results so far beyond one for each record and timer, which counts toward the {@link Budget}. */
        default long extraBytes() {
            return 0;
        }

        /** @param position is later than the time if the timer was set for the past */
        void onTimer(long time, Position position, PartitionState.Row timer) throws Exception;

        /**
         * Handles a timer that was set with {@link PartitionState#setClockTimer}. These fire after all else in a batch.
         *
         * @param time is by the clock
         * @param position is not before the watermark, nor before anything that the batch has handled
         */
        default void onClockTimer(long time, Position position, PartitionState.Row timer) throws Exception {}

        /** Follows the last record and the last stored timer. It lets a handler fire timers that it has kept in memory. */
        default void finish(int timerRank, Predicate<Position> isDue) throws Exception {}

        /** Writes to the state what it has kept in memory. */
        default void flush() {}

        /** See {@link StateSchema#sample}. */
        default List<byte[]> sample() {
            return List.of();
        }
    }

    /** Describes the operator in messages. Stored state fits every operator with the same shape. */
    String shape();

    /** How much earlier than a result its records can be. */
    default long reachMillis() {
        return ENDLESS;
    }

    Release release();

    /** Whether it leaves out a record that comes too far behind the watermark. */
    default boolean hasLateRecords() {
        return !(this instanceof StateMapping || this instanceof Processing || this instanceof ArrivalOrder);
    }

    /** Whether it processes a record that is behind the watermark, although its results depend on the order. */
    default boolean dependsOnOrder() {
        return this instanceof StateMapping || this instanceof Processing || this instanceof LatestJoin;
    }

    /** The watermark up to which it handles its records and timers. */
    default Watermark reached(Watermark ofInput) {
        return ofInput;
    }

    /** The operator without a choice of the order. */
    default KeyedOperator unordered() {
        return this;
    }

    /** Whether its timers produce results, so that they have to fire when the stream ends. */
    boolean emitsOnTimers();

    /**
     * Whether it can emit several results for the same records, of which each replaces the earlier ones.
     *
     * @param hasRepeatingInput whether that is so for one of its inputs
     */
    default boolean repeatsResults(boolean hasRepeatingInput) {
        return false;
    }

    /** The operator whose sender reduces each record once, however many windows it belongs to. */
    default KeyedOperator withPanes() {
        return this;
    }

    /** How long it keeps a closed window, to update it. */
    default long latenessMillis() {
        return 0;
    }

    /** The operator that updates only the windows that end after a time. */
    default KeyedOperator updatingAfter(long time) {
        return this;
    }

    /** When the first window to which a record of this time belongs stops taking records. The record is late from then on. */
    default long firstWindowEnd(long time) {
        return Watermark.END;
    }

    default Sender sender(int stage, Consumer<Event> out) {
        return (event, origin) -> out.accept(event);
    }

    /** @param watermark that of the sources, which operators in between may not have reached yet */
    Handler open(PartitionState state, Watermark watermark, Output out);
}
