package io.akkord.legacy.stream;

import io.akkord.api.Operation1;
import io.akkord.api.Parts;
import io.akkord.api.StableHash;
import io.akkord.api.internal.UnicodeText;
import io.akkord.bag.internal.exchange.Keys;
import io.akkord.stream.internal.plan.Step;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.StreamException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the records of one task through its steps to its {@link Outlet}. A record counts with all that is made of it,
 * or not at all.
 */
final class RecordPipeline {

    private static final int LONGEST_TEXT = 10_000;
    private static final int LONGEST_QUOTE = 100;

    /** Where a record is from; asked only if it does not count. */
    interface Origin {
        SetAside aside(SetAside.Kind kind, String reason);
    }

    private record Made(Object key, Object value) {}

    private final Outlet outlet;
    private final Step.Next first;
    private final Optional<Operator.Open> operator;
    private final int side;
    private final List<Made> made = new ArrayList<>();
    private final Map<Object, List<Cell>> byKey = new LinkedHashMap<>();
    private final List<Object> forSink = new ArrayList<>();
    private final List<SetAside> aside = new ArrayList<>();
    private long late;
    private long poison;

    RecordPipeline(Outlet outlet, List<Map<?, ?>> tables) {
        this.outlet = outlet;
        this.operator = outlet.byKey().map(next -> next.operator().open());
        this.side = outlet.byKey().map(Outlet.ByKey::side).orElse(0);
        Map<String, Map<?, ?>> named = new HashMap<>();
        IntStream.range(0, tables.size()).forEach(i -> named.put(outlet.tables().get(i), tables.get(i)));
        Step.Next next = last();
        for (int step = outlet.steps().size() - 1; step >= 0; step--) {
            next = outlet.steps().get(step).open(next, named);
        }
        this.first = next;
    }

    private Step.Next last() {
        if (outlet.byKey().isEmpty()) {
            return record -> made.add(new Made("", own(record, "record")));
        }
        Operation1<Object, Object> key = outlet.byKey().get().key().get();
        Operation1<Object, Object> value = outlet.byKey().get().value().get();
        return record -> made.add(new Made(own(key.apply(record), "key"), own(value.apply(record), "value")));
    }

    private static Object own(@Nullable Object value, String what) {
        if (value == null) {
            throw new IllegalArgumentException("a " + what + " is null; filter such records out, or use an Optional");
        }
        return Cell.own(value);
    }

    /** @param record may be changed */
    void pass(long time, Object record, Origin origin) throws Exception {
        made.clear();
        try {
            first.accept(record);
        } catch (Exception e) {
            poison(origin, e);
            return;
        }
        for (Made each : made) {
            if (operator.isPresent()) {
                operator.get()
                        .collect(byKey.computeIfAbsent(each.key(), key -> new ArrayList<>()), side, time, each.value());
            } else if (time >= outlet.since()) {
                forSink.add(each.value());
            }
        }
    }

    void late(Origin origin, long millis) {
        late++;
        if (outlet.keepsAside()) {
            aside.add(origin.aside(SetAside.Kind.LATE, "it is " + millis + " ms later than is allowed"));
        }
    }

    /** A task that is told to end blames no record, nor does a step that knows better. */
    void poison(Origin origin, Exception failure) {
        if (failure instanceof StreamException own) {
            throw own;
        }
        if (failure instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
            throw new StreamException("the task was interrupted", failure);
        }
        SetAside record = origin.aside(SetAside.Kind.POISON, failure.toString());
        if (!outlet.skipsPoison()) {
            throw new StreamException(
                    record.split() + (record.offset() < 0 ? "" : ", offset " + record.offset()) + ", \""
                            + UnicodeText.truncate(record.text(), LONGEST_QUOTE) + "\": " + record.reason()
                            + "; start the stream again with corrected code, or with StreamOptions.skippingPoison()",
                    failure);
        }
        poison++;
        if (outlet.keepsAside()) {
            aside.add(record);
        }
    }

    static String text(Object record) {
        return UnicodeText.truncate(String.valueOf(record), LONGEST_TEXT);
    }

    /** As {@link StageResult} says. */
    Parts<Object> result(Object own) {
        List<Object> parts = new ArrayList<>(List.of(new Writing.Aside(late, poison, aside), own));
        parts.addAll(outlet.byKey().<List<?>>map(next -> divide(next.lanes())).orElse(List.of(forSink)));
        return Parts.of(parts);
    }

    private List<KeyedState> divide(int count) {
        List<KeyedState> lanes = Stream.generate(() -> new KeyedState(new LinkedHashMap<>()))
                .limit(count)
                .toList();
        byKey.forEach((key, cells) ->
                lanes.get(StableHash.spread(Keys.hash(key), count)).cells().put(key, cells));
        return lanes;
    }
}
