package io.akkord.stream;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.bag.internal.flow.Narrow;
import io.akkord.bag.value.Pair;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.operator.ArrivalOrder;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.LatestJoin;
import io.akkord.stream.internal.operator.Processing;
import io.akkord.stream.internal.operator.StateMapping;
import io.akkord.stream.internal.operator.TimeJoin;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.state.DeclaredTypes;
import io.akkord.stream.process.ProcessFunction;
import io.akkord.stream.value.Window;
import io.akkord.stream.value.WindowResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Groups the records of a stream by key, for windows, joins and other stateful operations. Obtain an instance from
 * {@link RecordStream#keyBy}. Instances are immutable, and their methods only define processing steps.
 *
 * <p>Operators whose results depend on the order receive each key's records in event-time order. A record waits until
 * the watermark has passed it or the input is idle, and one that arrives behind the watermark needs
 * {@link StreamOptions#acceptingDisorder()}. With {@link #inArrivalOrder()}, records do not wait.
 *
 * <pre>{@code
 * record Click(String user, Instant time, long cents) {}
 *
 * Streams.in(akkord).json(Folder.of("clicks"), Click.class, Click::time)
 *     .keyBy(Click::user)
 *     .reduce(Windows.tumbling(Duration.ofMinutes(1)), Click::cents, Long::sum)
 *     .start("cents-per-minute", JsonFiles.in("totals"), StreamOptions.DEFAULT.droppingLate());
 * }</pre>
 *
 * @param <K> the type of the keys
 * @param <T> the type of the records
 */
public final class KeyedStream<K, T> {

    private final RecordStream<T> records;
    private final Operation1<? super T, ? extends K> key;
    private final String stateName;
    private final boolean isInArrivalOrder;

    KeyedStream(
            RecordStream<T> records,
            Operation1<? super T, ? extends K> key,
            String stateName,
            boolean isInArrivalOrder) {
        this.isInArrivalOrder = isInArrivalOrder;
        this.records = records;
        this.key = key;
        this.stateName = stateName;
    }

    /**
     * Names the state of the next operator, so that a changed program finds the state even if the operator has moved.
     * Without a name, state is matched by the kind of operator and by the sources that feed the operator.
     *
     * <p>To name the state of an operator that is already running, deploy the stream once with the name as the only
     * change. A state name serves the same purpose as {@code uid} in Flink.
     *
     * @param name 1 to 64 letters, digits, dashes and underscores, unique within the stream
     * @throws IllegalArgumentException if the name is invalid
     */
    public KeyedStream<K, T> withStateName(String name) {
        return new KeyedStream<>(records, key, Names.require("state", name), isInArrivalOrder);
    }

    /**
     * Makes the next operator handle each record as soon as it is read, as Flink and Kafka Streams do, instead of waiting
     * for the watermark. A slow or quiet split then delays no other split's records. This method applies to
     * {@code process}, {@code mapWithState} and the running {@code reduce}, and other operators reject it.
     *
     * <p>The function sees the records of each split in their order, but nothing is promised about the order between
     * splits. Event-time timers still wait for the watermark, and fire after the records of a micro-batch. A redeployed
     * operator keeps its state when this option is added or removed.
     *
     * @see io.akkord.stream.process.ProcessContext#setProcessingTimeTimer
     */
    public KeyedStream<K, T> inArrivalOrder() {
        return new KeyedStream<>(records, key, stateName, true);
    }

    /**
     * Aggregates the records of each key in windows of event time. Each window that contains records is emitted once,
     * when the watermark reaches the end of the window. A record that arrives after its window has closed is late and
     * does not update the result. With {@link Windows#withAllowedLateness} or {@link Windows#withEarlyResults}, a window
     * can be emitted several times, and each result replaces the earlier ones.
     *
     * <p>If the reduce function throws, the stream fails even with {@link StreamOptions#skippingPoison()}, because the
     * failure cannot be attributed to one record.
     *
     * <p>The state holds aggregates rather than records, and open windows survive a restart. When the input stops, the
     * last windows stay open until the watermark advances or {@link StreamOptions#untilEnd()} closes them. To compute
     * an average, reduce to a sum and a count, and divide in {@link RecordStream#map}.
     *
     * <pre>{@code
     * record Click(String user, Instant time) {}
     *
     * Streams.in(akkord).json(Folder.of("clicks"), Click.class, Click::time)
     *     .keyBy(Click::user)
     *     .reduce(Windows.sessions(Duration.ofMinutes(30)), click -> 1L, Long::sum)
     *     .start("clicks-per-visit", JsonFiles.in("visits"), StreamOptions.DEFAULT.droppingLate());
     * }</pre>
     *
     * @param windows the tumbling, sliding or session windows
     * @param value extracts the non-null value to aggregate from a record
     * @param reduce combines two values; must be associative and commutative, and must not return null
     * @return a stream with one result per key and non-empty window
     * @throws IllegalStateException if the records are themselves the results of a window that is emitted several times
     * @see StreamOptions#withMaxOutOfOrderness
     * @see StreamOptions#withMaxWatermarkLag
     */
    public <V> RecordStream<Window<K, V>> reduce(
            Windows windows, Operation1<? super T, ? extends V> value, Operation2<V, V, V> reduce) {
        return through(value, windows.operator(Untyped.of(reduce), false));
    }

    /**
     * Aggregates like {@link #reduce(Windows, Operation1, Operation2)}, and marks each result as early, on time or late.
     * A redeployed operator keeps its state when one method replaces the other.
     *
     * @param windows tumbling or sliding windows, usually with early results or an allowed lateness
     * @param value extracts the non-null value to aggregate from a record
     * @param reduce combines two values; must be associative and commutative, and must not return null
     * @return a stream in which the results of each window follow each other from the oldest to the newest
     * @throws IllegalStateException if the windows are session windows, or if the records are themselves the results of
     *     a window that is emitted several times
     * @see Windows#withEarlyResults
     * @see Windows#withAllowedLateness
     */
    public <V> RecordStream<WindowResult<K, V>> reduceWithTiming(
            Windows windows, Operation1<? super T, ? extends V> value, Operation2<V, V, V> reduce) {
        return through(value, windows.operator(Untyped.of(reduce), true));
    }

    /**
     * Computes a running aggregate for each key. After each record, the operator emits the key and the aggregate of the
     * key's records so far.
     *
     * <p>The first value of a new or expired key becomes the aggregate without a call to the reduce function. Nothing
     * is emitted when an aggregate expires. The state holds one aggregate per key and survives a restart.
     *
     * @param expiry how much event time may pass after a key's last record before the aggregate is discarded
     * @param value extracts the non-null value to aggregate from a record
     * @param reduce combines the previous aggregate with a value, and must not return null
     * @return a stream of key and aggregate pairs, each with the event time of the record that caused the update
     * @throws IllegalArgumentException if the expiry is not a whole number of milliseconds between 1 ms and 100 years
     * @throws IllegalStateException if the records are the results of a window that is emitted several times
     */
    public <V> RecordStream<Pair<K, V>> reduce(
            Duration expiry, Operation1<? super T, ? extends V> value, Operation2<V, V, V> reduce) {
        return through(value, new StateMapping(Millis.of("the expiry", expiry, 1), true, Untyped.of(reduce)));
    }

    /**
     * Transforms each record with a function that keeps one state value per key. The function receives an empty
     * {@code Optional} if the key is new or its state has expired. Each batch reads and writes an accessed value in
     * full, so use {@link #process(ProcessFunction)} for large collections.
     *
     * <p>This example drops repeated lines:
     *
     * <pre>{@code
     * Streams.in(akkord).text(Folder.of("ids"))
     *     .keyBy(id -> id)
     *     .<Boolean, String>mapWithState(Duration.ofHours(1),
     *         (seen, id) -> new Pair<>(true, seen.isPresent() ? null : id))
     *     .start("distinct-ids", JsonFiles.in("distinct"));
     * }</pre>
     *
     * <p>The state survives a restart. If the function throws and {@link StreamOptions#skippingPoison()} is set, the
     * record is skipped and the key keeps its previous state, even if the function has already modified the state
     * object.
     *
     * @param expiry how much event time may pass after a key's last record before the state is discarded
     * @param function returns a pair of the new state and the output; a null state clears the state, and a null output
     *     emits nothing
     * @return a stream of the non-null outputs, each with the event time of its input record
     * @throws IllegalArgumentException if the expiry is not a whole number of milliseconds between 1 ms and 100 years
     */
    public <S, R> RecordStream<R> mapWithState(Duration expiry, Operation2<Optional<S>, T, Pair<S, R>> function) {
        return whole(new StateMapping(Millis.of("the expiry", expiry, 1), false, Untyped.of(function)), List.of(this));
    }

    /**
     * Calls a process function for each record. The function can keep value, list and map state for the record's key,
     * and can emit any number of records to the main output and to side outputs. To set timers, use
     * {@link #process(ProcessFunction, ProcessFunction)} instead.
     *
     * <p>The state survives a restart and never expires, so the function must clear entries that it no longer needs.
     * List and map state store each entry separately, which makes them suitable for large collections.
     *
     * @param onRecord receives each record, and a context that provides the key's state and the outputs
     * @return the main output, on which {@link RecordStream#sideOutput} selects the side outputs
     */
    public <R> RecordStream<R> process(ProcessFunction<K, T, R> onRecord) {
        return whole(new Processing(Untyped.of(onRecord), Optional.empty()), List.of(this))
                .output("");
    }

    /**
     * Calls one process function for each record and another for each event-time timer. Both functions share the key's
     * state, and both can emit records and set timers. State remains until a function clears it. See
     * {@link io.akkord.stream.process.ProcessContext} for an example.
     *
     * <p>Timers and state survive a restart. When a stream finishes with {@link StreamOptions#untilEnd()}, all pending
     * timers fire. The two functions correspond to {@code processElement} and {@code onTimer} of Flink's
     * {@code KeyedProcessFunction}.
     *
     * @param onRecord handles a record
     * @param onTimer handles a timer, and receives the time for which the timer was set
     * @return the main output, on which {@link RecordStream#sideOutput} selects the side outputs
     */
    public <R> RecordStream<R> process(ProcessFunction<K, T, R> onRecord, ProcessFunction<K, Instant, R> onTimer) {
        return whole(new Processing(Untyped.of(onRecord), Optional.of(Untyped.of(onTimer))), List.of(this))
                .output("");
    }

    /**
     * Performs an inner interval join. Each record is paired with every record of the other stream that has the same
     * key and a sufficiently close event time.
     *
     * <p>A pair is emitted as soon as both records have arrived, and has the later of their event times. The records of
     * both streams stay in the state for twice the interval, so the state grows with the interval and the input rate.
     *
     * <pre>{@code
     * record Step(String order, Instant time) {}
     *
     * Streams streams = Streams.in(akkord);
     * KeyedStream<String, Step> paid =
     *     streams.json(Folder.of("paid"), Step.class, Step::time).keyBy(Step::order);
     * KeyedStream<String, Step> shipped =
     *     streams.json(Folder.of("shipped"), Step.class, Step::time).keyBy(Step::order);
     * paid.join(shipped, Duration.ofHours(1))
     *     .start("fast-orders", JsonFiles.in("fast"), StreamOptions.DEFAULT.droppingLate());
     * }</pre>
     *
     * @param other the right side of the join, whose records are the second element of each pair
     * @param within the maximum difference between the two event times, inclusive and in either direction
     * @throws IllegalArgumentException if the interval is not a whole number of milliseconds between zero and 100 years
     * @see #leftJoin
     * @see #joinLatest
     */
    public <U> RecordStream<Pair<T, U>> join(KeyedStream<K, U> other, Duration within) {
        return timeJoin(other, within, 0);
    }

    /**
     * Performs a left interval join. In addition to the pairs of {@link #join}, each unmatched record of this stream is
     * emitted with an empty {@code Optional} once the watermark has passed the record's time plus {@code within}.
     *
     * <p>A result without a match is never retracted. If a matching record arrives after that result was emitted, the
     * matching record counts as late. The records of both streams stay in the state for twice the interval.
     *
     * @param other the right side of the join, whose records are the second element of each pair
     * @param within the maximum difference between the two event times, inclusive and in either direction
     * @throws IllegalArgumentException if the interval is not a whole number of milliseconds between zero and 100 years
     */
    public <U> RecordStream<Pair<T, Optional<U>>> leftJoin(KeyedStream<K, U> other, Duration within) {
        return timeJoin(other, within, 1);
    }

    /**
     * Performs a full outer interval join, which works like {@link #leftJoin} but emits the unmatched records of both
     * streams.
     *
     * <p>A result without a match is never retracted. If a matching record arrives after that result was emitted, the
     * matching record counts as late. The records of both streams stay in the state for twice the interval.
     *
     * @param other the right side of the join, whose records are the second element of each pair
     * @param within the maximum difference between the two event times, inclusive and in either direction
     * @throws IllegalArgumentException if the interval is not a whole number of milliseconds between zero and 100 years
     */
    public <U> RecordStream<Pair<Optional<T>, Optional<U>>> outerJoin(KeyedStream<K, U> other, Duration within) {
        return timeJoin(other, within, 2);
    }

    /**
     * Pairs each record with the other stream's latest record for the same key, as of the record's own event time
     * (inclusive). The {@code Optional} is empty if there is no such record. A record that arrives behind the watermark
     * is late if its match has already been replaced by a newer record.
     *
     * <p>Use this join to enrich records with a value that changes over time, such as an exchange rate. Flink calls
     * this operation an event-time temporal join.
     *
     * @param other the right side of the join, whose records are the second element of each pair
     * @param expiry how long, in event time, a record of the other stream remains valid unless it is replaced
     * @throws IllegalArgumentException if the expiry is not a whole number of milliseconds between 1 ms and 100 years
     * @see RecordStream#lookUp
     */
    public <U> RecordStream<Pair<T, Optional<U>>> joinLatest(KeyedStream<K, U> other, Duration expiry) {
        return whole(new LatestJoin(Millis.of("the expiry", expiry, 1)), List.of(this, other));
    }

    private <R> RecordStream<R> timeJoin(KeyedStream<K, ?> other, Duration within, int outerSides) {
        return whole(new TimeJoin(Millis.of("the join interval", within, 0), outerSides), List.of(this, other));
    }

    private <R> RecordStream<R> through(Operation1<? super T, ?> value, KeyedOperator operator) {
        List<Head.Input> inputs = records.inputs(0, key, value);
        if (inputs.stream().anyMatch(input -> input.branch().repeatsResults())) {
            throw new IllegalStateException(
                    "an aggregation cannot follow a window with early results or an allowed lateness,"
                            + " because it would count the same records several times; aggregate the original records instead,"
                            + " or pass the results through a process function that emits only what has changed");
        }
        if (inputs.stream().anyMatch(input -> input.branch().followsRepeatedResults())) {
            StreamLog.warn(
                    "An aggregation follows a function that gets the early results or updates of a window. It counts the"
                            + " same records several times, unless that function emits only what has changed since the window's last result.");
        }
        DeclaredTypes declared = DeclaredTypes.NONE.plus(
                0, Signature.of(key).result(), Signature.of(value).result());
        return records.from(new Head.Operate(inputs, ordered(operator), stateName, declared));
    }

    private <R> RecordStream<R> whole(KeyedOperator operator, List<KeyedStream<K, ?>> sides) {
        List<Head.Input> inputs = new ArrayList<>();
        DeclaredTypes declared = DeclaredTypes.NONE;
        for (int side = 0; side < sides.size(); side++) {
            inputs.addAll(sides.get(side).wholeInputs(side));
            Signature signature = Signature.of(sides.get(side).key);
            declared = declared.plus(side, signature.result(), signature.parameter());
        }
        KeyedOperator ordered = operator;
        for (KeyedStream<K, ?> side : sides) {
            ordered = side.ordered(ordered);
        }
        return records.from(new Head.Operate(inputs, ordered, stateName, declared));
    }

    private KeyedOperator ordered(KeyedOperator operator) {
        return isInArrivalOrder ? ArrivalOrder.of(operator) : operator;
    }

    private List<Head.Input> wholeInputs(int side) {
        return records.inputs(side, key, Narrow::itself);
    }
}
