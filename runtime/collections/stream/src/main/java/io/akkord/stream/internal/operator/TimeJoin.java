package io.akkord.stream.internal.operator;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.bag.value.Pair;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateEntry;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Pairs the records of two sides whose times are at most a distance apart. A record's window closes that distance after its time.
 * It is kept for twice the distance, so that every record that is not late finds all its partners.
 *
 * @param outerSides the number of sides whose records without a partner are results too: 0, 1 for the left one, or 2
 */
public record TimeJoin(long withinMillis, int outerSides) implements KeyedOperator {

    /** The numbers of a stored record are one of these states, the components of its position, and its repeat. */
    private static final long UNMATCHED = 0;

    private static final long SETTLED = 1;
    private static final long REPORTED = 2;

    @Override
    public String shape() {
        return List.of("a", "a left", "an outer").get(outerSides) + " join within " + withinMillis + " ms";
    }

    @Override
    public long reachMillis() {
        return outerSides == 0 ? withinMillis : 2 * withinMillis;
    }

    @Override
    public boolean repeatsResults(boolean hasRepeatingInput) {
        return hasRepeatingInput;
    }

    @Override
    public Release release() {
        return outerSides == 0 ? Release.AT_ONCE : Release.AT_WATERMARK_OR_IDLE;
    }

    @Override
    public boolean emitsOnTimers() {
        return outerSides > 0;
    }

    @Override
    public long firstWindowEnd(long time) {
        return time + withinMillis + 1;
    }

    @Override
    public Sender sender(int stage, Consumer<Event> out) {
        return (event, origin) -> {
            if (firstWindowEnd(event.time()) > event.position().time()) {
                out.accept(event);
            }
        };
    }

    /**
     * Stores a record without looking for its partners.
     *
     * @param repeat the number of earlier records with the same key and position
     */
    public void store(PartitionState state, StateKey key, Event event, long repeat, boolean hasPartner) {
        boolean isSettled = hasPartner || event.side() >= outerSides;
        Position at = event.position();
        byte[] suffix = state.appended(start(event.side(), event.time()));
        state.put(
                key,
                suffix,
                new StateEntry(
                        event.side(),
                        event.value(),
                        isSettled ? SETTLED : UNMATCHED,
                        at.time(),
                        at.rank(),
                        at.sequence(),
                        at.tie(),
                        repeat));
        state.setTimer(
                event.time() + (isSettled ? 2 : 1) * withinMillis,
                key,
                suffix,
                new StateEntry(StateEntry.UNDECLARED, isSettled));
    }

    private static PackedWriter start(int side, long time) {
        return new PackedWriter().oneByte(side).sortableLong(time);
    }

    @Override
    public Handler open(PartitionState state, Watermark watermark, Output out) {
        return new Open(state, out);
    }

    private final class Open implements Handler {
        final PartitionState state;
        final Output out;
        List<Object> previous = List.of();
        long repeat;

        Open(PartitionState state, Output out) {
            this.state = state;
            this.out = out;
        }

        @Override
        public void onRecord(StateKey key, Event event) throws Exception {
            List<Object> current = List.of(event.position(), key);
            repeat = current.equals(previous) ? repeat + 1 : 0;
            previous = current;
            int otherSide = 1 - event.side();
            List<PartitionState.Row> partners = state.range(
                    key,
                    start(otherSide, event.time() - withinMillis).toBytes(),
                    start(otherSide, event.time() + withinMillis + 1).toBytes());
            boolean isLate = false;
            boolean isPaired = false;
            for (PartitionState.Row partner : partners) {
                if (partner.entry().number(0) == REPORTED) {
                    isLate = true;
                } else {
                    pair(event, partner);
                    isPaired = true;
                }
            }
            if (isLate) {
                out.late(
                        key.value(),
                        event.value(),
                        Optional.empty(),
                        "the window of a matching record has closed, and that record was emitted without this one");
            }
            store(state, key, event, repeat, isPaired);
        }

        /** The position of a pair does not depend on which of the two has arrived first. */
        void pair(Event event, PartitionState.Row partner) throws Exception {
            StateEntry stored = partner.entry();
            Position other = new Position(stored.number(1), (int) stored.number(2), stored.number(3), stored.number(4));
            Position own = event.position();
            out.emit(
                    own.compareTo(other) >= 0 ? own.pairedWith(other, stored.number(5)) : other.pairedWith(own, repeat),
                    Math.max(event.time(), new PackedReader(partner.suffix(), 1).sortableLong()),
                    event.key(),
                    result(event.side(), event.value(), Optional.of(stored.value())));
            if (stored.number(0) == UNMATCHED) {
                mark(partner, stored, SETTLED);
            }
        }

        Pair<?, ?> result(int side, Object record, Optional<Object> partner) {
            Optional<Object> left = side == 0 ? Optional.of(record) : partner;
            Optional<Object> right = side == 0 ? partner : Optional.of(record);
            return new Pair<>(
                    outerSides == 2 ? left : left.orElseThrow(), outerSides > 0 ? right : right.orElseThrow());
        }

        void mark(PartitionState.Row place, StateEntry stored, long status) {
            stored.numbers()[0] = status;
            state.put(place.key(), place.suffix(), stored);
        }

        /** The value of a timer says whether its record can be deleted. If not, the record's window closes now. */
        @Override
        public void onTimer(long time, Position position, PartitionState.Row timer) throws Exception {
            if (timer.entry().value().equals(true)) {
                state.delete(timer.key(), timer.suffix());
                return;
            }
            StateEntry stored = Objects.requireNonNull(state.get(timer.key(), timer.suffix()));
            if (stored.number(0) == UNMATCHED) {
                out.emit(position, time, timer.key().value(), result(stored.role(), stored.value(), Optional.empty()));
                mark(timer, stored, REPORTED);
            }
            state.setTimer(time + withinMillis, timer.key(), timer.suffix(), StateEntry.MARKER);
        }
    }
}
