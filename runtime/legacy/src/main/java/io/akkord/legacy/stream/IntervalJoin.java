package io.akkord.legacy.stream;

import io.akkord.bag.value.Pair;
import java.util.List;

/** Pairs the records of two sides whose times are at most so far apart. */
public record IntervalJoin(long withinMillis) implements Operator {

    @Override
    public String shape() {
        return "a join within " + withinMillis + " ms";
    }

    @Override
    public boolean refusesLate() {
        return true;
    }

    @Override
    public Open open() {
        return new Open() {
            @Override
            public void collect(List<Cell> sent, int side, long time, Object value) {
                sent.add(new Cell(time, time + withinMillis + 1, side, Cell.own(value)));
            }

            @Override
            public void absorb(Object key, List<Cell> kept, Cell sent, Output out) throws Exception {
                for (Cell other : kept) {
                    if (other.count() != sent.count() && Math.abs(other.start() - sent.start()) <= withinMillis) {
                        out.emit(
                                Math.max(other.start(), sent.start()),
                                sent.count() == 0
                                        ? new Pair<>(sent.value(), other.value())
                                        : new Pair<>(other.value(), sent.value()));
                    }
                }
                kept.add(sent);
            }
        };
    }
}
