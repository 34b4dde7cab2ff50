package io.akkord.stream.internal.operator;

import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.Window;
import io.akkord.stream.value.WindowResult;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tumbling and sliding windows whose records are reduced into panes. Their state has the same shape as that of the plain windows.
 *
 * @param earlyMillis is zero if there are no early results
 * @param hasTiming whether a result is a {@link WindowResult} instead of a {@link Window}
 * @param horizon windows that end at or before this time get no updates, because their state may have been deleted
 */
public record PanedWindows(
        FixedWindows plain,
        Optional<String> zone,
        long latenessMillis,
        long earlyMillis,
        boolean hasTiming,
        long horizon)
        implements KeyedOperator {

    public static PanedWindows of(FixedWindows plain) {
        return new PanedWindows(plain, Optional.empty(), 0, 0, false, Watermark.NO_TIME);
    }

    @Override
    public String shape() {
        return plain.shape() + zone.map(id -> " in " + id).orElse("");
    }

    /** The offset of a zone has never changed by more than a day. */
    @Override
    public long reachMillis() {
        return plain.reachMillis() + (zone.isEmpty() ? 0 : Duration.ofDays(1).toMillis());
    }

    @Override
    public Release release() {
        return Release.AT_ONCE;
    }

    @Override
    public boolean emitsOnTimers() {
        return true;
    }

    @Override
    public boolean repeatsResults(boolean hasRepeatingInput) {
        return latenessMillis > 0 || earlyMillis > 0;
    }

    @Override
    public long firstWindowEnd(long time) {
        WindowGrid grid = grid();
        return grid.end(grid.firstOpen(time)) + latenessMillis;
    }

    @Override
    public KeyedOperator updatingAfter(long time) {
        return new PanedWindows(plain, zone, latenessMillis, earlyMillis, hasTiming, time);
    }

    @Override
    public Sender sender(int stage, Consumer<Event> out) {
        return new PaneCombiner(this, out);
    }

    @Override
    public Handler open(PartitionState state, Watermark watermark, Output out) {
        return new WindowHandler(this, state, watermark, out);
    }

    WindowGrid grid() {
        return new WindowGrid(plain.sizeMillis(), plain.slideMillis(), zone);
    }
}
