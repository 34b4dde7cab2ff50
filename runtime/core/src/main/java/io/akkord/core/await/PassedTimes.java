package io.akkord.core.await;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Remembers the spans of time in which every run of a schedule has become due. After a clock was set back, the schedule serves the
 * times between these spans, and does not repeat those inside. Only the latest spans are kept, since an outage begins a new one.
 */
final class PassedTimes {
    private static final int MOST_SPANS = 64;

    /** The last time of each span by its first. */
    private final TreeMap<Long, Long> spans = new TreeMap<>();

    boolean isEmpty() {
        return spans.isEmpty();
    }

    void add(long firstMillis, long lastMillis, ScheduleTimes times) {
        Map.Entry<Long, Long> earlier = spans.floorEntry(firstMillis);
        boolean continues = earlier != null && times.after(earlier.getValue()) == firstMillis;
        spans.put(continues ? Objects.requireNonNull(earlier).getKey() : firstMillis, lastMillis);
        if (spans.size() > MOST_SPANS) {
            spans.pollFirstEntry();
        }
    }

    void forgetFrom(long millis) {
        spans.tailMap(millis).clear();
        spans.replaceAll((first, last) -> Math.min(last, millis - 1));
    }

    /** Returns the first scheduled time after the given one that is in no span. */
    long firstOpenAfter(long millis, ScheduleTimes times) {
        long time = times.after(millis);
        for (Map.Entry<Long, Long> span = spans.floorEntry(time);
                span != null && time <= span.getValue();
                span = spans.floorEntry(time)) {
            time = times.after(span.getValue());
        }
        return time;
    }

    /** Returns the last millisecond before the next span begins. */
    long openUntil(long fromMillis) {
        Long next = spans.higherKey(fromMillis);
        return next == null ? Long.MAX_VALUE : next - 1;
    }

    void writeTo(PackedWriter out) {
        out.unsigned(spans.size());
        spans.forEach((first, last) -> out.signed(first).signed(last));
    }

    void readFrom(PackedReader in) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            spans.put(in.signed(), in.signed());
        }
    }
}
