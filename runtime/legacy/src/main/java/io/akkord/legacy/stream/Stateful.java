package io.akkord.legacy.stream;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.bag.value.Pair;
import java.util.List;
import java.util.Optional;

/** Hands each record to a function with the state of its key, which expires by the watermark alone: another split may still have records for a gap. */
public record Stateful(long expiryMillis, Portable<Operation2<Optional<Object>, Object, Pair<Object, Object>>> function)
        implements Operator {

    @Override
    public String shape() {
        return "state by key";
    }

    @Override
    public boolean refusesLate() {
        return false;
    }

    @Override
    public Open open() {
        Operation2<Optional<Object>, Object, Pair<Object, Object>> step = function.get();
        return open(expiryMillis, (key, state, record) -> step.apply(state, record));
    }

    /** Gives the next state and a record, each null for none. */
    interface Transition {
        Pair<Object, Object> apply(Object key, Optional<Object> state, Object record) throws Exception;
    }

    static Open open(long expiryMillis, Transition step) {
        return new Open() {
            @Override
            public void collect(List<Cell> sent, int side, long time, Object value) {
                sent.add(new Cell(time, time + expiryMillis, 1, Cell.own(value)));
            }

            @Override
            public void absorb(Object key, List<Cell> kept, Cell sent, Output out) throws Exception {
                Optional<Cell> before = kept.stream().findFirst();
                Object state;
                Object made;
                try {
                    Pair<Object, Object> next =
                            step.apply(key, before.map(cell -> Cell.own(cell.value())), Cell.own(sent.value()));
                    state = next.first();
                    made = next.second();
                } catch (Exception e) {
                    out.failed(sent.value(), e);
                    return;
                }
                kept.clear();
                if (state != null) {
                    kept.add(new Cell(
                            sent.start(),
                            Math.max(sent.end(), before.orElse(sent).end()),
                            1,
                            Cell.own(state)));
                }
                if (made != null) {
                    out.emit(sent.start(), made);
                }
            }
        };
    }
}
