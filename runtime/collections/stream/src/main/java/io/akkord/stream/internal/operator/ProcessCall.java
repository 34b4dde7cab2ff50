package io.akkord.stream.internal.operator;

import io.akkord.api.Operation2;
import io.akkord.bag.value.Pair;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateEntry;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.process.ListState;
import io.akkord.stream.process.MapState;
import io.akkord.stream.process.ProcessContext;
import io.akkord.stream.process.SideOutput;
import io.akkord.stream.process.ValueState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/** One call of a process function. Its outputs and its changes of state count together or not at all. */
final class ProcessCall implements ProcessContext<Object, Object> {

    /** Which timers the call can set. */
    enum Timers {
        ANY,
        LATER,
        /** A timer that sets itself again would keep a drained stream from ending. */
        IGNORED,
        REFUSED
    }

    /** Operators further on can add their durations to this time without an overflow. */
    private static final long FARTHEST_MILLIS = 1L << 60;

    private final PartitionState state;
    private final StateKey key;
    private final long time;
    private final Timers timers;
    private final NamedStates named;
    private final List<Pair<String, Object>> results = new ArrayList<>();

    private final KeyedOperator.Output out;
    private OptionalLong clockTimer = OptionalLong.empty();

    ProcessCall(PartitionState state, StateKey key, long time, Timers timers, KeyedOperator.Output out) {
        this.out = out;
        this.state = state;
        this.key = key;
        this.time = time;
        this.timers = timers;
        this.named = new NamedStates(state, key);
    }

    /** Marks the call as that of a processing-time timer. */
    ProcessCall ofClockTimer(long clockMillis) {
        clockTimer = OptionalLong.of(clockMillis);
        return this;
    }

    void run(Operation2<Object, Object, Object> function, Object input, Position position) throws Exception {
        if (out.skipsPoison()) {
            state.savepoint();
        }
        try {
            function.apply(Values.copy(input), this);
        } catch (Exception e) {
            named.valuesRead().forEach(stored -> Values.requireSameType(stored, e));
            out.failed(key.value(), input, e);
            state.rollBack();
            return;
        }
        for (Pair<String, Object> result : results) {
            out.emit(position, time, key.value(), result);
        }
    }

    @Override
    public Object key() {
        return Values.copy(key.value());
    }

    @Override
    public Instant time() {
        return Instant.ofEpochMilli(time);
    }

    @Override
    public void emit(Object record) {
        add("", record);
    }

    @Override
    public <S> void emit(SideOutput<S> output, S record) {
        add(output.name(), record);
    }

    private void add(String output, Object record) {
        results.add(new Pair<>(output, Values.copy(Objects.requireNonNull(record, "the emitted record is null"))));
    }

    @Override
    public <V> ValueState<V> valueState(String name) {
        return named.value(name);
    }

    @Override
    public <V> ListState<V> listState(String name) {
        return named.list(name);
    }

    @Override
    public <M, V> MapState<M, V> mapState(String name) {
        return named.map(name);
    }

    @Override
    public void setTimer(Instant at) {
        if (timers == Timers.REFUSED) {
            throw Processing.noTimerFunction();
        }
        if (timers != Timers.ANY && clockTimer.isEmpty()) {
            requireLater(time(), at);
        }
        if (timers != Timers.IGNORED) {
            state.setTimer(millis(at), key);
        }
    }

    @Override
    public void deleteTimer(Instant at) {
        state.deleteTimer(millis(at), key);
    }

    @Override
    public Instant processingTime() {
        return Instant.ofEpochMilli(out.clockMillis());
    }

    @Override
    public void setProcessingTimeTimer(Instant at) {
        if (timers == Timers.REFUSED) {
            throw Processing.noTimerFunction();
        }

        clockTimer.ifPresent(own -> requireLater(Instant.ofEpochMilli(own), at));
        if (timers != Timers.IGNORED) {
            state.setClockTimer(
                    millis(at), key, PartitionState.noSuffix(), new StateEntry(StateEntry.UNDECLARED, true, time));
        }
    }

    @Override
    public void deleteProcessingTimeTimer(Instant at) {
        state.deleteClockTimer(millis(at), key, PartitionState.noSuffix());
    }

    @Override
    public boolean isProcessingTimeTimer() {
        return clockTimer.isPresent();
    }

    private static void requireLater(Instant own, Instant at) {
        if (at.isBefore(own.plusMillis(1))) {
            throw new IllegalArgumentException(
                    "the timer of " + own + " has set one for " + at + "; it can only set later ones");
        }
    }

    /** A timer for the largest time still fires at the end of the stream. */
    private static long millis(Instant at) {
        return Math.abs(at.getEpochSecond()) < FARTHEST_MILLIS / 1_000
                ? at.toEpochMilli()
                : Long.signum(at.getEpochSecond()) * FARTHEST_MILLIS;
    }
}
