package io.akkord.stream;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.bag.flow.Narrow;
import io.akkord.bag.value.Pair;
import io.akkord.stream.internal.operator.FixedWindows;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.LatestJoin;
import io.akkord.stream.internal.operator.Processing;
import io.akkord.stream.internal.operator.SessionWindows;
import io.akkord.stream.internal.operator.StateMapping;
import io.akkord.stream.internal.operator.TimeJoin;
import io.akkord.stream.internal.state.DeclaredTypes;
import io.akkord.stream.plan.Head;
import io.akkord.stream.process.ProcessFunction;
import io.akkord.stream.value.Window;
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
 * the watermark has passed it, and a record that arrives behind the watermark is processed next.
 *
 * <pre>{@code
 * record Click(String user, Instant time, long cents) {}
 *
 * Streams.in(akkord).json(Folder.of("clicks"), Click.class, Click::time)
 *     .keyBy(Click::user)
 *     .reduce(Windows.tumbling(Duration.ofMinutes(1)), Click::cents, Long::sum)
 *     .start("cents-per-minute", JsonFiles.in("totals"));
 * }</pre>
 *
 * @param <K> the type of the keys
 * @param <T> the type of the records
 */
public final class KeyedStream<K, T> {

    private final RecordStream<T> records;
    private final Operation1<? super T, ? extends K> key;
    private final String stateName;

    KeyedStream(RecordStream<T> records, Operation1<? super T, ? extends K> key, String stateName) {
        this.records = records;
        this.key = key;
        this.stateName = stateName;
    }

    /**
     * Names the state of the next operator, so that a changed program finds the state even if the operator has moved.
     * Without a name, state is matched by the kind of operator and by the sources that feed the operator.
     *
     * @param name 1 to 64 letters, digits, dashes and underscores, unique within the stream
     */
    public KeyedStream<K, T> withStateName(String name) {
        return new KeyedStream<>(records, key, Names.require("state", name));
    }

    /**
     * Aggregates the records of each key in windows of event time. Each window that contains records is emitted once,
     * when the watermark reaches the end of the window. A record that arrives after its window has closed is late and
     * does not update the result.
     *
     * <p>If the reduce function throws, the stream fails even with {@link StreamOptions#skippingPoison()}, because the
     * failure cannot be attributed to one record.
     *
     * @param windows the tumbling, sliding or session windows
     * @param value extracts the non-null value to aggregate from a record
     * @param reduce combines two values; must be associative and commutative, and must not return null
     */
    public <V> RecordStream<Window<K, V>> reduce(
            Windows windows, Operation1<? super T, ? extends V> value, Operation2<V, V, V> reduce) {
        return through(
                value,
                windows.slideMillis() == 0
                        ? new SessionWindows(windows.sizeMillis(), Untyped.of(reduce))
                        : new FixedWindows(windows.sizeMillis(), windows.slideMillis(), Untyped.of(reduce)));
    }

    /**
     * Computes a running aggregate for each key. After each record, the operator emits the key and the aggregate of the
     * key's records so far.
     *
     * @param expiry how much event time may pass after a key's last record before the aggregate is discarded
     * @param value extracts the non-null value to aggregate from a record
     * @param reduce combines the previous aggregate with a value, and must not return null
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
     * @param expiry how much event time may pass after a key's last record before the state is discarded
     * @param function returns a pair of the new state and the output; a null state clears the state, and a null output
     *     emits nothing
     */
    public <S, R> RecordStream<R> mapWithState(Duration expiry, Operation2<Optional<S>, T, Pair<S, R>> function) {
        return whole(new StateMapping(Millis.of("the expiry", expiry, 1), false, Untyped.of(function)), List.of(this));
    }

    /**
     * Calls a process function for each record. The function can keep value, list and map state for the record's key,
     * and can emit any number of records to the main output and to side outputs. To set timers, use
     * {@link #process(ProcessFunction, ProcessFunction)} instead.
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
     * @param onRecord handles a record
     * @param onTimer handles a timer, and receives the time for which the timer was set
     */
    public <R> RecordStream<R> process(ProcessFunction<K, T, R> onRecord, ProcessFunction<K, Instant, R> onTimer) {
        return whole(new Processing(Untyped.of(onRecord), Optional.of(Untyped.of(onTimer))), List.of(this))
                .output("");
    }

    /**
     * Performs an inner interval join. Each record is paired with every record of the other stream that has the same
     * key and a sufficiently close event time.
     *
     * @param within the maximum difference between the two event times, inclusive and in either direction
     */
    public <U> RecordStream<Pair<T, U>> join(KeyedStream<K, U> other, Duration within) {
        return timeJoin(other, within, 0);
    }

    /**
     * Performs a left interval join. In addition to the pairs of {@link #join}, each unmatched record of this stream is
     * emitted with an empty {@code Optional} once the watermark has passed the record's time plus {@code within}.
     */
    public <U> RecordStream<Pair<T, Optional<U>>> leftJoin(KeyedStream<K, U> other, Duration within) {
        return timeJoin(other, within, 1);
    }

    /**
     * Performs a full outer interval join, which works like {@link #leftJoin} but emits the unmatched records of both
     * streams.
     */
    public <U> RecordStream<Pair<Optional<T>, Optional<U>>> outerJoin(KeyedStream<K, U> other, Duration within) {
        return timeJoin(other, within, 2);
    }

    /**
     * Pairs each record with the other stream's latest record for the same key, as of the record's own event time
     * (inclusive). The {@code Optional} is empty if there is no such record. A record that arrives behind the watermark
     * is late if its match has already been replaced by a newer record.
     *
     * @param expiry how long, in event time, a record of the other stream remains valid unless it is replaced
     */
    public <U> RecordStream<Pair<T, Optional<U>>> joinLatest(KeyedStream<K, U> other, Duration expiry) {
        return whole(new LatestJoin(Millis.of("the expiry", expiry, 1)), List.of(this, other));
    }

    private <R> RecordStream<R> timeJoin(KeyedStream<K, ?> other, Duration within, int outerSides) {
        return whole(new TimeJoin(Millis.of("the join interval", within, 0), outerSides), List.of(this, other));
    }

    private <R> RecordStream<R> through(Operation1<? super T, ?> value, KeyedOperator operator) {
        DeclaredTypes declared = DeclaredTypes.NONE.plus(
                0, Signature.of(key).result(), Signature.of(value).result());
        return records.from(new Head.Operate(records.inputs(0, key, value), operator, stateName, declared));
    }

    private <R> RecordStream<R> whole(KeyedOperator operator, List<KeyedStream<K, ?>> sides) {
        List<Head.Input> inputs = new ArrayList<>();
        DeclaredTypes declared = DeclaredTypes.NONE;
        for (int side = 0; side < sides.size(); side++) {
            inputs.addAll(sides.get(side).wholeInputs(side));
            Signature signature = Signature.of(sides.get(side).key);
            declared = declared.plus(side, signature.result(), signature.parameter());
        }
        return records.from(new Head.Operate(inputs, operator, stateName, declared));
    }

    private List<Head.Input> wholeInputs(int side) {
        return records.inputs(side, key, Narrow::itself);
    }
}
