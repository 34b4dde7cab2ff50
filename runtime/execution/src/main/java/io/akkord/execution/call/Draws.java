package io.akkord.execution.call;

import io.akkord.core.graph.growth.CallHeader.Position;
import io.akkord.execution.value.ValueCodec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Counts the values that one run of a body has drawn and the timers that it has set, and gives a replay the recorded values in their order. */
final class Draws {

    static final String CLOCK = "now";
    static final String RANDOM = "random";

    private final RecordedValues values;
    private final ValueCodec codec;
    private final Map<String, Integer> drawn = new HashMap<>();
    private int timers;

    Draws(RecordedValues values, ValueCodec codec) {
        this.values = values;
        this.codec = codec;
    }

    /** The next value of a kind: the recorded one if there is one. */
    <T> T draw(String kind, Supplier<T> fresh) {
        int place = count(kind);
        T value = this.<T>recorded(kind, place).orElseGet(() -> remember(kind, fresh.get()));
        drawn.put(kind, place + 1);
        return value;
    }

    @SuppressWarnings("unchecked") // a kind has one type
    <T> Optional<T> recorded(String kind, long place) {
        return values.find(kind, place).map(encoded -> (T) codec.decodeOwn(encoded));
    }

    <T> T remember(String kind, T value) {
        values.add(kind, () -> codec.encode(value));
        return value;
    }

    private int count(String kind) {
        return drawn.getOrDefault(kind, 0);
    }

    void setsTimer() {
        timers++;
    }

    Position position() {
        return values.hasOverflowed() ? Position.UNKNOWN : new Position(count(CLOCK), count(RANDOM), timers);
    }

    /** Says how this run differs from one that was at a recorded position; empty if it does not, or if that is unknown. */
    Optional<String> shiftFrom(Position recorded) {
        Position own = position();
        if (own.equals(Position.UNKNOWN) || recorded.equals(Position.UNKNOWN)) {
            return Optional.empty();
        }
        return shift("clock readings", own.clockReadings(), recorded.clockReadings())
                .or(() -> shift("random values", own.randomValues(), recorded.randomValues()))
                .or(() -> shift("timers", own.timers(), recorded.timers()));
    }

    private static Optional<String> shift(String what, int own, int recorded) {
        return own == recorded
                ? Optional.empty()
                : Optional.of((own < recorded ? "fewer " : "more ") + what + " than an earlier attempt (" + own
                        + " instead of " + recorded + ")");
    }

    /** Goes on from a recorded position. */
    void moveTo(Position recorded) {
        drawn.put(CLOCK, recorded.clockReadings());
        drawn.put(RANDOM, recorded.randomValues());
        timers = recorded.timers();
        values.forgetUnrecorded(CLOCK);
        values.forgetUnrecorded(RANDOM);
    }
}
