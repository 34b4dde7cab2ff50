package io.akkord.stream.internal.operator;

import io.akkord.api.Operation2;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The windows that are stored without panes, as one timer without a suffix for each key and window. Plain tumbling windows have this
 * form, and so have sliding windows that were sent {@linkplain KeyedOperator#withPanes without panes}.
 */
final class WholeWindows {
    private final long sizeMillis;
    private final Operation2<Object, Object, Object> function;
    private final PartitionState state;
    private final KeyedOperator.Output out;
    private final OpenAggregates stored;

    /** The windows whose end is new to the state, by that end. Those that close in this batch are never stored. */
    private final NavigableMap<Long, Map<StateKey, Aggregate>> fresh = new TreeMap<>();

    private final Map<Long, Boolean> isEndStored = new HashMap<>();

    WholeWindows(FixedWindows windows, PartitionState state, KeyedOperator.Output out) {
        this.sizeMillis = windows.sizeMillis();
        this.function = windows.reduce().get();
        this.state = state;
        this.out = out;
        this.stored = new OpenAggregates(state, function);
    }

    /** @param mayEmit whether {@link #settle} may emit the window, so that it needs no timer */
    void add(StateKey key, Event event, boolean mayEmit) throws Exception {
        Aggregate window = Aggregate.of(event, sizeMillis);
        if (!mayEmit || isEndStored.computeIfAbsent(window.end, end -> state.hadTimers(end - 1))) {
            stored.add(key, PartitionState.noSuffix(), window);
        } else {
            hold(key, window);
        }
    }

    /** Returns the window of a timer that has fired. */
    Aggregate take(PartitionState.Row timer, long end) throws Exception {
        Aggregate window = stored.take(timer, end);
        window.start = end - sizeMillis;
        return window;
    }

    /** Keeps a window in memory until it is settled or removed. */
    void hold(StateKey key, Aggregate window) throws Exception {
        Aggregate known =
                fresh.computeIfAbsent(window.end, end -> new LinkedHashMap<>()).putIfAbsent(key, window);
        if (known != null) {
            known.add(window, function);
        }
    }

    @Nullable
    Aggregate remove(StateKey key, long end) {
        Map<StateKey, Aggregate> keys = fresh.get(end);
        return keys == null ? null : keys.remove(key);
    }

    /** Of the windows in memory that end before a time, emits those that are due in the order of their timers, and stores the others. */
    void settle(long before, int timerRank, Predicate<Position> isDue) throws Exception {
        while (!fresh.isEmpty() && fresh.firstKey() < before) {
            List<Map.Entry<StateKey, Aggregate>> sorted =
                    new ArrayList<>(fresh.pollFirstEntry().getValue().entrySet());
            sorted.sort(Map.Entry.comparingByKey(StateKey.STORED_ORDER));
            for (Map.Entry<StateKey, Aggregate> each : sorted) {
                Position position = new Position(
                        each.getValue().end - 1, timerRank, each.getKey().order(), 0);
                if (isDue.test(position)) {
                    each.getValue().emit(position, each.getKey().value(), out);
                } else {
                    stored.put(each.getKey(), PartitionState.noSuffix(), each.getValue(), 0);
                }
            }
        }
    }
}
