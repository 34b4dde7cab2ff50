package io.akkord.stream.internal.operator;

import io.akkord.api.Operation2;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateEntry;
import io.akkord.stream.internal.state.StateKey;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored panes of one partition. A pane is the timer at the end of its first window until that window closes, which costs no
 * more than a tumbling window. After that it is an entry of its key, so that the panes of a window can be read as one range.
 */
final class Panes {

    /** The first byte of a suffix. The timers of one key and time fire in this order, after that of a whole window. */
    enum Kind {
        PANE,
        /** The timer that emits a window. */
        CLOSE,
        /** The timer that deletes what only a window and earlier ones need. */
        EXPIRY,
        /** What a closed window had in the form of {@link WholeWindows}. */
        WHOLE,
        /** See {@link EarlyResults}. */
        CHANGES;

        private static final List<Kind> ALL = List.of(values());

        static Kind of(PartitionState.Row timer) {
            return ALL.get(timer.suffix()[0]);
        }

        byte[] timer(long number) {
            PackedWriter start = new PackedWriter().oneByte(ordinal());
            return (this == PANE ? start.signed(number) : start.sortableLong(number)).toBytes();
        }

        long numberOf(PartitionState.Row timer) {
            PackedReader in = new PackedReader(timer.suffix(), 1);
            return this == PANE ? in.signed() : in.sortableLong();
        }

        /** It begins with a padded number, which the suffix of no piece in {@link OpenAggregates} does. */
        byte[] entry(long number) {
            return new PackedWriter()
                    .oneByte(0x80)
                    .oneByte(0)
                    .oneByte(ordinal())
                    .sortableLong(number)
                    .toBytes();
        }
    }

    private final WindowGrid grid;
    private final PartitionState state;
    private final Operation2<Object, Object, Object> function;
    private final OpenAggregates open;

    Panes(WindowGrid grid, PartitionState state, Operation2<Object, Object, Object> function) {
        this.grid = grid;
        this.state = state;
        this.function = function;
        this.open = new OpenAggregates(state, function);
    }

    void addOpen(StateKey key, PanePart part) throws Exception {
        open.add(key, Kind.PANE.timer(part.pane()), part.copy(grid.end(grid.firstWindow(part.pane()))));
    }

    /** Makes an entry of a pane whose timer has fired. */
    void close(PartitionState.Row timer, long end) throws Exception {
        addClosed(timer.key(), Kind.PANE.numberOf(timer), open.take(timer, end));
    }

    void addClosed(StateKey key, long pane, Aggregate part) throws Exception {
        byte[] suffix = Kind.PANE.entry(pane);
        StateEntry stored = state.get(key, suffix);
        Aggregate sum = stored == null ? part : Aggregate.of(stored, part.end).add(part, function);
        state.put(key, suffix, new StateEntry(0, sum.value, sum.count));
    }

    /** The closed panes from one number up to, but without, another. */
    NavigableMap<Long, Aggregate> closed(StateKey key, long from, long to) {
        NavigableMap<Long, Aggregate> panes = new TreeMap<>();
        for (PartitionState.Row row : state.range(key, Kind.PANE.entry(from), Kind.PANE.entry(to))) {
            long pane = new PackedReader(row.suffix(), row.suffix().length - Long.BYTES).sortableLong();
            panes.put(pane, Aggregate.of(row.entry(), 0));
        }
        return panes;
    }

    /** Deletes what no later window needs. */
    void expire(StateKey key, long window) {
        state.deleteRange(key, Kind.PANE.entry(grid.firstPane(window)), Kind.PANE.entry(grid.firstPane(window + 1)));
        state.delete(key, Kind.WHOLE.entry(window));
    }

    /**
     * Returns the aggregates of consecutive windows that all contain one pane. Each is the sum of a suffix of the panes before that
     * one and a prefix of the others, so the cost is the number of panes plus the number of windows, and not their product.
     *
     * @param firstOpen the first window that has not closed
     */
    NavigableMap<Long, Aggregate> windows(StateKey key, long first, long last, long firstOpen) throws Exception {
        NavigableMap<Long, Aggregate> panes = closed(key, grid.firstPane(first), grid.endPane(last));
        for (long pane = Math.max(grid.firstPane(first), grid.endPane(firstOpen - 1));
                pane < grid.endPane(last);
                pane++) {
            if (grid.canHaveRecords(pane)) {
                add(panes, pane, open.peek(key, Kind.PANE.timer(pane), grid.end(grid.firstWindow(pane))));
            }
        }
        NavigableMap<Long, Aggregate> windows = new TreeMap<>();
        long shared = grid.firstPane(last);
        Aggregate suffix = null;
        for (long window = last - 1; window >= first; window--) {
            suffix = Aggregate.sum(drain(panes.subMap(grid.firstPane(window), shared)), suffix, function);
            add(windows, window, suffix == null ? null : suffix.copy());
        }
        Aggregate prefix = null;
        for (long window = first; window <= last; window++) {
            prefix = Aggregate.sum(prefix, drain(panes.headMap(grid.endPane(window))), function);
            add(windows, window, prefix == null ? null : prefix.copy());
            add(windows, window, whole(key, window, window >= firstOpen));
        }
        return windows;
    }

    private @Nullable Aggregate whole(StateKey key, long window, boolean isOpen) throws Exception {
        if (isOpen) {
            return open.peek(key, PartitionState.noSuffix(), grid.end(window));
        }
        StateEntry kept = state.get(key, Kind.WHOLE.entry(window));
        return kept == null ? null : Aggregate.of(kept, 0);
    }

    private void add(Map<Long, Aggregate> sums, long number, @Nullable Aggregate part) throws Exception {
        Aggregate sum = Aggregate.sum(sums.get(number), part, function);
        if (sum != null) {
            sums.put(number, sum);
        }
    }

    /** Returns the sum of some panes and removes them from their map, because the function may have changed them. */
    @Nullable
    Aggregate drain(Map<Long, Aggregate> panes) throws Exception {
        Aggregate sum = null;
        for (Aggregate pane : panes.values()) {
            sum = Aggregate.sum(sum, pane, function);
        }
        panes.clear();
        return sum;
    }
}
