package io.akkord.stream.internal.operator;

import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateEntry;
import io.akkord.stream.internal.state.StateKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * Notes which panes of a key have changed since its last early results. The key has such an entry exactly while it has a timer by
 * the clock, which is set by the first change, so its early results are at least one interval apart.
 */
final class EarlyResults {
    private static final byte[] CHANGES = Panes.Kind.CHANGES.entry(0);

    private final PartitionState state;
    private final long intervalMillis;
    private final Map<StateKey, Set<Long>> changed = new HashMap<>();

    /** @param intervalMillis is zero if there are no early results */
    EarlyResults(PartitionState state, long intervalMillis) {
        this.state = state;
        this.intervalMillis = intervalMillis;
    }

    void note(StateKey key, long pane) {
        if (intervalMillis > 0) {
            changed.computeIfAbsent(key, first -> new TreeSet<>()).add(pane);
        }
    }

    /** @param isNeeded whether a pane still has an open window */
    void store(long clockMillis, LongPredicate isNeeded) {
        changed.forEach((key, panes) -> {
            StateEntry stored = state.get(key, CHANGES);
            if (stored != null) {
                LongStream.of((long[]) stored.value()).forEach(panes::add);
            }
            long[] all =
                    panes.stream().mapToLong(Long::longValue).filter(isNeeded).toArray();
            if (all.length > 0) {
                long due = stored == null ? clockMillis + intervalMillis : stored.number(0);
                state.put(key, CHANGES, new StateEntry(StateEntry.UNDECLARED, all, due));
                state.setClockTimer(due, key, PartitionState.noSuffix(), StateEntry.MARKER);
            }
        });
    }

    /** Returns the changed panes in ascending order. There are none if a deployment has removed the early results. */
    long[] take(StateKey key) {
        StateEntry stored = Objects.requireNonNull(state.get(key, CHANGES));
        state.delete(key, CHANGES);
        return intervalMillis == 0 ? new long[0] : (long[]) stored.value();
    }
}
