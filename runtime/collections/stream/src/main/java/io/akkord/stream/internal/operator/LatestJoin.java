package io.akkord.stream.internal.operator;

import io.akkord.bag.value.Pair;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Pairs each record of the left side with the latest value that the right side has for its key. */
public record LatestJoin(long expiryMillis) implements KeyedOperator {

    @Override
    public String shape() {
        return "a join with the latest value";
    }

    @Override
    public boolean repeatsResults(boolean hasRepeatingInput) {
        return hasRepeatingInput;
    }

    @Override
    public Release release() {
        return Release.AT_WATERMARK_OR_IDLE;
    }

    @Override
    public boolean emitsOnTimers() {
        return false;
    }

    /** A left record is deferred until all values of its own millisecond are there. */
    @Override
    public Sender sender(int stage, Consumer<Event> out) {
        return (event, origin) -> {
            Position at = event.position();
            Position deferred =
                    new Position(at.time(), Position.timerRank(stage) - 1, at.sequence(), at.tie() + at.rank());
            out.accept(event.side() == 1 ? event : new Event(deferred, event.time(), 0, event.key(), event.value()));
        };
    }

    @Override
    public Handler open(PartitionState state, Watermark watermark, Output out) {
        ExpiringValues values = new ExpiringValues(state, 1, expiryMillis);
        return new Handler() {
            @Override
            public void onRecord(StateKey key, Event event) throws Exception {
                ExpiringValues.Slot latest = values.get(key, event.position().time());
                if (event.side() == 0 && latest.value != null && latest.time > event.time()) {
                    out.late(
                            key.value(),
                            event.value(),
                            Optional.empty(),
                            "its time is " + Instant.ofEpochMilli(event.time())
                                    + ", and the join already has the value from " + Instant.ofEpochMilli(latest.time));
                    return;
                }
                out.outOfOrder(event.position().time() - event.time());
                if (event.side() == 0) {
                    out.emit(
                            event.position(),
                            event.time(),
                            key.value(),
                            new Pair<>(event.value(), Optional.ofNullable(latest.value)));
                } else if (latest.value == null || event.time() >= latest.time) {
                    values.set(
                            key, event.value(), event.time(), event.position().time() + expiryMillis);
                }
            }

            @Override
            public void onTimer(long time, Position position, PartitionState.Row timer) {
                values.onTimer(timer.key(), time);
            }

            @Override
            public void flush() {
                values.flush();
            }
        };
    }
}
