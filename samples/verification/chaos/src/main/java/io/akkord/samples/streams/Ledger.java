package io.akkord.samples.streams;

import io.akkord.stream.StreamStatus;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.value.StreamException;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** What the windows of a {@link Day} must be, and what its sink has got; of a fixed size, so that the heap shows the stream alone. For one thread. */
final class Ledger implements AutoCloseable {

    private static final Map<String, Ledger> OPEN = new ConcurrentHashMap<>();

    /** More than a stream ever does again. */
    private static final int REMEMBERED_BATCHES = 1_000;

    /** The sink. It fails now and then, before or after it has written, for a while or for good. */
    record Entries(String ledger) implements Sink<Window<String, Long>> {
        @Override
        public void write(BatchId batch, List<? extends Window<String, Long>> windows) throws IOException {
            Ledger own = Objects.requireNonNull(OPEN.get(ledger));
            own.mayFail();
            own.enter(batch.number(), windows);
            own.mayFail();
        }
    }

    private final String name = UUID.randomUUID().toString();
    private final Instant midnight;
    private final SplittableRandom dice;

    /** By window and user, what is still to come. */
    private final long[] counts;

    private final long[] cents;
    private final BitSet written = new BitSet();
    private final TreeMap<Long, Integer> digests = new TreeMap<>();
    private long late;
    private long poison;
    private long wrong;
    private long repeats;
    private boolean isBroken;

    Ledger(Day day) {
        this.midnight = day.midnight();
        this.dice = new SplittableRandom(day.seed());
        this.counts = new long[place(midnight.plus(Day.DAY).plus(Day.WINDOW), Day.USERS)];
        this.cents = new long[counts.length];
        day.forEach(this::expect);
        OPEN.put(name, this);
    }

    private int place(Instant time, int user) {
        return Math.toIntExact(Duration.between(midnight, time).toMillis() / Day.WINDOW.toMillis() * Day.USERS + user);
    }

    private void expect(Day.Drawn drawn) {
        if (drawn.kind() == Day.Kind.ORDINARY) {
            int place = place(drawn.click().time(), drawn.user());
            counts[place]++;
            cents[place] += drawn.click().cents();
        } else if (drawn.kind() == Day.Kind.LATE) {
            late++;
        } else {
            poison++;
        }
    }

    Entries sink() {
        return new Entries(name);
    }

    /** One of the next calls fails the stream. */
    void breakOnce() {
        isBroken = true;
    }

    void mend() {
        isBroken = false;
    }

    private void mayFail() throws IOException {
        if (isBroken && dice.nextBoolean()) {
            isBroken = false;
            throw new StreamException("the sink is broken");
        }
        if (dice.nextInt(50) == 0) {
            throw new IOException("the sink is away");
        }
    }

    /** A batch that comes again has to be the same. */
    private void enter(long batch, List<? extends Window<String, Long>> windows) {
        Integer before = digests.put(batch, windows.hashCode());
        if (before != null) {
            repeats++;
            wrong += before == windows.hashCode() ? 0 : windows.size();
            return;
        }
        digests.headMap(batch - REMEMBERED_BATCHES).clear();
        for (Window<String, Long> window : windows) {
            int place = place(window.start(), Integer.parseInt(window.key()));
            wrong += written.get(place) || window.count() != counts[place] || window.value() != cents[place] ? 1 : 0;
            written.set(place);
        }
    }

    /** Batches that the sink was given once more. */
    long repeats() {
        return repeats;
    }

    /** Windows that are wrong, there twice or missing, and records that are miscounted as late or as poison. */
    long wrong(StreamStatus end) {
        return wrong
                + IntStream.range(0, counts.length)
                        .filter(place -> counts[place] > 0 && !written.get(place))
                        .count()
                + Math.abs(end.late() - late)
                + Math.abs(end.poison() - poison);
    }

    @Override
    public void close() {
        OPEN.remove(name);
    }
}
