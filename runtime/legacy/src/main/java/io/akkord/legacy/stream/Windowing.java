package io.akkord.legacy.stream;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.stream.value.Window;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Reduces the records of each window, as far as possible where they are read.
 *
 * @param slideMillis 0 for sessions, whose size is their gap
 */
public record Windowing(long sizeMillis, long slideMillis, Portable<Operation2<Object, Object, Object>> reduce)
        implements Operator {

    @Override
    public String shape() {
        return slideMillis == 0
                ? "sessions with gaps of " + sizeMillis + " ms"
                : "windows of " + sizeMillis + " ms every " + slideMillis + " ms";
    }

    @Override
    public boolean refusesLate() {
        return true;
    }

    @Override
    public Open open() {
        Operation2<Object, Object, Object> function = reduce.get();
        return new Open() {
            @Override
            public void collect(List<Cell> sent, int side, long time, Object value) throws Exception {
                if (slideMillis == 0) {
                    merge(sent, new Cell(time, time + sizeMillis, 1, Cell.own(value)), function);
                    return;
                }
                for (long start = time - Math.floorMod(time, slideMillis);
                        start > time - sizeMillis;
                        start -= slideMillis) {
                    merge(sent, new Cell(start, start + sizeMillis, 1, Cell.own(value)), function);
                }
            }

            @Override
            public void absorb(Object key, List<Cell> kept, Cell sent, Output out) throws Exception {
                merge(kept, sent, function);
            }

            @Override
            public void expired(Object key, Cell cell, Output out) throws Exception {
                Instant start = Instant.ofEpochMilli(cell.start());
                out.emit(
                        cell.end() - 1,
                        new Window<>(key, start, Instant.ofEpochMilli(cell.end()), cell.count(), cell.value()));
            }
        };
    }

    /** The cells ascend by start and by end, and most records are of the last ones. */
    private void merge(List<Cell> cells, Cell next, Operation2<Object, Object, Object> function) throws Exception {
        Cell merged = next;
        int at = cells.size();
        while (at > 0 && (isOne(cells.get(at - 1), merged) || cells.get(at - 1).start() > merged.start())) {
            at--;
            if (isOne(cells.get(at), merged)) {
                Cell other = cells.remove(at);
                merged = new Cell(
                        Math.min(other.start(), merged.start()),
                        Math.max(other.end(), merged.end()),
                        other.count() + merged.count(),
                        Objects.requireNonNull(
                                function.apply(other.value(), merged.value()), "reduce has returned null"));
            }
        }
        cells.add(at, merged);
    }

    private boolean isOne(Cell one, Cell other) {
        return slideMillis == 0 ? one.start() < other.end() && other.start() < one.end() : one.start() == other.start();
    }
}
