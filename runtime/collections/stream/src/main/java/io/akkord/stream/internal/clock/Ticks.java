package io.akkord.stream.internal.clock;

import io.akkord.api.Session;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The multiples of a length of time, from the stream's start on. Those that pass while it does not run are made up for. */
public record Ticks(long everyMillis) implements Source {

    private static final String SPLIT = "clock";
    private static final int BATCH = 100_000;

    @Override
    public String name() {
        return "a tick every " + everyMillis + " ms";
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) {
        long next = Math.floorDiv(Session.current().now().toEpochMilli(), everyMillis) + 1;
        long from = last.containsKey(SPLIT) ? last.get(SPLIT).to() : next;
        long end = Math.max(from, next);
        return List.of(new Range(SPLIT, from, Math.min(end, from + BATCH), end, ""));
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        for (long tick = range.from(); tick < range.to(); tick++) {
            each.accept(
                    tick, Instant.ofEpochMilli(tick * everyMillis).toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    public static Instant decode(byte[] record) {
        return Instant.parse(new String(record, StandardCharsets.UTF_8));
    }
}
