package io.akkord.stream.internal.operator;

import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.SetAside;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tumbling and sliding windows without options. Records are reduced into whole windows where they are made. */
public record FixedWindows(long sizeMillis, long slideMillis, Portable<Operation2<Object, Object, Object>> reduce)
        implements KeyedOperator {

    @Override
    public String shape() {
        return "windows of " + sizeMillis + " ms every " + slideMillis + " ms";
    }

    @Override
    public long reachMillis() {
        return sizeMillis;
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
    public long firstWindowEnd(long time) {
        return (Math.floorDiv(time - sizeMillis, slideMillis) + 1) * slideMillis + sizeMillis;
    }

    @Override
    public KeyedOperator withPanes() {
        return slideMillis == sizeMillis ? this : PanedWindows.of(this);
    }

    @Override
    public Sender sender(int stage, Consumer<Event> out) {
        return new Combiner(out);
    }

    /** Reduces the records of one task. Consecutive records mostly share their window, so its keys are kept at hand. */
    private final class Combiner implements Sender {
        final Operation2<Object, Object, Object> function = reduce.get();
        final Map<Long, Map<Object, Aggregate>> windows = new LinkedHashMap<>();
        final Consumer<Event> out;
        long lastStart = Watermark.END;
        Map<Object, Aggregate> last = Map.of();

        Combiner(Consumer<Event> out) {
            this.out = out;
        }

        @Override
        public void add(Event event, Supplier<Optional<SetAside>> origin) throws Exception {
            long firstOpen = firstWindowEnd(event.position().time()) - sizeMillis;
            for (long start = firstOpen; start <= event.time(); start += slideMillis) {
                if (start != lastStart) {
                    last = windows.computeIfAbsent(start, first -> new LinkedHashMap<>());
                    lastStart = start;
                }
                Object value = Values.copy(event.value());
                Aggregate known = last.get(event.key());
                if (known == null) {
                    last.put(event.key(), new Aggregate(start, start + sizeMillis, 1, value));
                } else {
                    known.count++;
                    known.value = Values.reduce(function, known.value, value);
                }
            }
        }

        @Override
        public void flush() {
            windows.forEach((start, keys) -> keys.forEach((key, window) -> out.accept(new Event(
                    Position.first(start),
                    start,
                    0,
                    key,
                    new WindowPart(window.end, window.count, window.value, Optional.empty())))));
        }
    }

    @Override
    public Handler open(PartitionState state, Watermark watermark, Output out) {
        return PanedWindows.of(this).open(state, watermark, out);
    }
}
