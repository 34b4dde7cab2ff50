package io.akkord.stream.internal.operator;

import io.akkord.api.Operation2;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateEntry;
import io.akkord.stream.internal.state.StateKey;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores an aggregate as the timer that closes it. The numbers of such a timer are the count of its records and the number of
 * pieces that are stored beside it.
 */
final class OpenAggregates {

    /** A list that keeps growing beyond this is stored in pieces, so that a batch does not rewrite all of it. */
    private static final int MAX_LIST_WEIGHT = 1 << 16;

    private static final int ELEMENT_WEIGHT = 32;

    private final PartitionState state;
    private final Operation2<Object, Object, Object> function;

    OpenAggregates(PartitionState state, Operation2<Object, Object, Object> function) {
        this.state = state;
        this.function = function;
    }

    /** Adds a part to what is stored for its end. */
    void add(StateKey key, byte[] suffix, Aggregate part) throws Exception {
        StateEntry stored = state.timer(part.end - 1, key, suffix);
        if (stored == null) {
            put(key, suffix, part, 0);
        } else if (isLarge(stored.value())) {
            state.put(key, piece(part.end, stored.number(1), suffix), stored);
            put(key, suffix, part, stored.number(1) + 1);
        } else {
            put(key, suffix, Aggregate.of(stored, part.end).add(part, function), stored.number(1));
        }
    }

    void put(StateKey key, byte[] suffix, Aggregate last, long pieces) {
        state.setTimer(last.end - 1, key, suffix, new StateEntry(0, last.value, last.count, pieces));
    }

    @Nullable
    Aggregate peek(StateKey key, byte[] suffix, long end) throws Exception {
        StateEntry stored = state.timer(end - 1, key, suffix);
        return stored == null ? null : joined(new PartitionState.Row(key, suffix, stored), end);
    }

    /** Returns the aggregate of a timer that has fired, and deletes its pieces. */
    Aggregate take(PartitionState.Row timer, long end) throws Exception {
        Aggregate whole = joined(timer, end);
        for (long index = 0; index < timer.entry().number(1); index++) {
            state.delete(timer.key(), piece(end, index, timer.suffix()));
        }
        return whole;
    }

    private Aggregate joined(PartitionState.Row timer, long end) throws Exception {
        Aggregate earlier = null;
        for (long index = 0; index < timer.entry().number(1); index++) {
            StateEntry piece = Objects.requireNonNull(state.get(timer.key(), piece(end, index, timer.suffix())));
            earlier = Aggregate.sum(earlier, Aggregate.of(piece, end), function);
        }
        Aggregate last = Aggregate.of(timer.entry(), end);
        return earlier == null ? last : earlier.add(last, function);
    }

    private static byte[] piece(long end, long index, byte[] suffix) {
        return new PackedWriter().signed(end).signed(index).raw(suffix).toBytes();
    }

    static boolean isLarge(Object value) {
        return value instanceof List<?> list
                && list.stream()
                                .mapToLong(each -> each instanceof String text ? text.length() : ELEMENT_WEIGHT)
                                .sum()
                        > MAX_LIST_WEIGHT;
    }
}
