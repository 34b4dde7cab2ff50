package io.akkord.stream.internal.operator;

import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.Window;
import io.akkord.stream.value.WindowResult;
import java.time.Instant;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Runs tumbling and sliding windows on one partition. The senders decide whether records come as whole windows or as panes. This
 * class goes by what it receives and finds, so it continues any mixture of both forms, whatever the options
 * are.
 */
final class WindowHandler implements KeyedOperator.Handler {
    private final PanedWindows windows;
    private final WindowGrid grid;
    private final PartitionState state;
    private final Watermark watermark;
    private final KeyedOperator.Output out;
    private final WholeWindows whole;
    private final Panes panes;
    private final WindowClosing closing;
    private final EarlyResults early;

    /** Whether a whole window can be emitted as it is, and forgotten. */
    private final boolean isPlain;

    private long extraBytes;

    WindowHandler(PanedWindows windows, PartitionState state, Watermark watermark, KeyedOperator.Output out) {
        this.windows = windows;
        this.grid = windows.grid();
        this.state = state;
        this.watermark = watermark;
        this.out = out;
        this.whole = new WholeWindows(windows.plain(), state, out);
        this.panes = new Panes(grid, state, windows.plain().reduce().get());
        this.closing = new WindowClosing(windows, state, panes);
        this.early = new EarlyResults(state, windows.earlyMillis());
        this.isPlain = windows.latenessMillis() == 0 && !windows.hasTiming();
    }

    @Override
    public boolean defers(Event event) {
        return event.value() instanceof PanePart part && part.arrival() != PanePart.Arrival.ON_TIME;
    }

    @Override
    public void onRecord(StateKey key, Event event) throws Exception {
        if (!(event.value() instanceof PanePart part)) {
            whole.add(key, event, isPlain);
        } else if (part.arrival() == PanePart.Arrival.ON_TIME) {
            panes.addOpen(key, part);
            early.note(key, part.pane());
        } else {
            onLate(key, event, part);
        }
    }

    private void onLate(StateKey key, Event event, PanePart part) throws Exception {
        long now = event.position().time();
        long firstOpen = grid.firstOpen(now);
        long firstKept = grid.firstOpen(Math.max(now - windows.latenessMillis(), windows.horizon()));
        long first = grid.firstWindow(part.pane());
        long last = grid.lastWindow(part.pane());
        if (first < Math.min(firstKept, firstOpen) && part.arrival() == PanePart.Arrival.ALLOWED) {
            out.late(
                    key.value(),
                    part.value(),
                    part.origin(),
                    "its time is " + Instant.ofEpochMilli(event.time()) + ", and the window that ended at "
                            + Instant.ofEpochMilli(grid.end(first)) + " was discarded under another allowed lateness");
        }
        if (last >= firstOpen) {
            closing.expectAnew(key, firstOpen);
            early.note(key, part.pane());
        } else if (last >= firstKept) {
            closing.keep(key, last);
        } else {
            return;
        }
        panes.addClosed(key, part.pane(), part.copy(0));
        update(key, Math.max(first, firstKept), Math.min(last, firstOpen - 1), event.position());
    }

    @Override
    public void onTimer(long time, Position position, PartitionState.Row timer) throws Exception {
        whole.settle(time + 1, position.rank(), earlierWindow -> true);
        StateKey key = timer.key();
        if (timer.suffix().length == 0) {
            onWhole(key, whole.take(timer, time + 1), position);
            return;
        }
        Panes.Kind kind = Panes.Kind.of(timer);
        long number = kind.numberOf(timer);
        if (kind == Panes.Kind.PANE) {
            panes.close(timer, time + 1);
            closing.expect(key, grid.firstWindow(number));
        } else if (kind == Panes.Kind.EXPIRY) {
            closing.onExpiry(key, number, time);
        } else {
            Aggregate sum = closing.close(key, number, timer.entry(), whole.remove(key, time + 1));
            if (sum != null) {
                emit(key, number, sum, WindowResult.Timing.ON_TIME, position);
            }
        }
    }

    /** If the window has panes too, the next timer belongs to the same key and time. */
    private void onWhole(StateKey key, Aggregate window, Position position) throws Exception {
        PartitionState.Pending next = state.firstTimer(position.rank());
        if (isPlain && (next == null || next.position().time() >= window.end || next.keyOrder() != key.order())) {
            window.emit(position, key.value(), out);
        } else {
            whole.hold(key, window);
            closing.expect(key, grid.firstOpen(window.end - 1));
        }
    }

    @Override
    public void finish(int timerRank, Predicate<Position> isDue) throws Exception {
        whole.settle(Watermark.END, timerRank, isDue);
        early.store(
                out.clockMillis(),
                pane -> !isDue.test(new Position(grid.end(grid.lastWindow(pane)) - 1, timerRank, 0, 0)));
    }

    @Override
    public void onClockTimer(long time, Position position, PartitionState.Row timer) throws Exception {
        long[] changed = early.take(timer.key());
        if (watermark.isEnd()) {
            return;
        }
        long next = grid.firstOpen(position.time());
        for (long pane : changed) {
            update(timer.key(), Math.max(next, grid.firstWindow(pane)), grid.lastWindow(pane), position);
            next = Math.max(next, grid.lastWindow(pane) + 1);
        }
    }

    /**
     * Emits consecutive windows that share a pane. An early result is placed just before the one on time, because no position may
     * precede the event time of its record.
     */
    private void update(StateKey key, long first, long last, Position now) throws Exception {
        if (first > last) {
            return;
        }
        long firstOpen = grid.firstOpen(now.time());
        long readBefore = state.bytesRead();
        for (Map.Entry<Long, Aggregate> each :
                panes.windows(key, first, last, firstOpen).entrySet()) {
            long window = each.getKey();
            if (window < firstOpen) {
                emit(key, window, each.getValue(), WindowResult.Timing.LATE, now);
            } else {
                Position position = new Position(grid.end(window) - 1, now.rank(), key.order(), -1);
                emit(key, window, each.getValue(), WindowResult.Timing.EARLY, position);
            }
        }
        extraBytes += (last - first) * (EventLoop.BYTES_PER_ENTRY + state.bytesRead() - readBefore);
    }

    private void emit(StateKey key, long window, Aggregate sum, WindowResult.Timing timing, Position position)
            throws Exception {
        Instant start = Instant.ofEpochMilli(grid.start(window));
        Instant end = Instant.ofEpochMilli(grid.end(window));
        out.emit(
                position,
                end.toEpochMilli() - 1,
                key.value(),
                windows.hasTiming()
                        ? new WindowResult<>(key.value(), start, end, sum.count, sum.value, timing)
                        : new Window<>(key.value(), start, end, sum.count, sum.value));
    }

    @Override
    public long extraBytes() {
        return extraBytes;
    }
}
