package io.akkord.stream.internal.outbox;

import io.akkord.stream.internal.job.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The entries that one sink has not accepted yet. It may have seen the first one, which therefore never changes. It has seen
 * no other, because each delivery is recorded before the next begins.
 *
 * @param isBehind whether the last round has left entries that it could have delivered
 */
public record SinkQueue(SinkPosition position, List<Entry> entries, boolean isBehind) {
    static final SinkQueue EMPTY = new SinkQueue(SinkPosition.START, List.of(), false);

    /** A combined entry has to fit into the memory of the task that delivers it. */
    private static final long MAX_COMBINED_BYTES = 32 << 20;

    private static final int FAR_BEHIND = 100;
    private static final long LONGEST_INTERVAL_MILLIS = 60_000;

    /** The entries that can be delivered. All open ones follow them. */
    public List<Entry> closed() {
        return entries.stream().takeWhile(entry -> !entry.isOpen()).toList();
    }

    public long records() {
        return entries.stream().mapToLong(Entry::records).sum();
    }

    /** Whether no piece of the entries so far has a number of a later batch. */
    public boolean followsBatches(long nextBatch) {
        long next = position.next();
        for (Entry entry : closed()) {
            next = Math.max(next, entry.batch()) + entry.pieces();
        }
        return next <= nextBatch;
    }

    /**
     * The batch interval at which a sink that is behind catches up. Each batch costs it a call however small it is, so it
     * would otherwise fall further behind. A slow sink gets this help only when it is far behind, because it delays the others.
     */
    long catchUpIntervalMillis() {
        boolean needsHelp =
                isBehind && position.failures() == 0 && (!position.isSlow() || entries.size() >= FAR_BEHIND);
        return needsHelp ? Math.min(2 * position.callMillis(), LONGEST_INTERVAL_MILLIS) : 0;
    }

    boolean exceeds(Settings.OutboxLimit limit) {
        return entries.stream().filter(entry -> !entry.isEmpty()).count() >= limit.batches()
                || entries.stream().mapToLong(Entry::bytes).sum() >= limit.bytes();
    }

    /** Adds a round's entries, and removes those that were delivered and the empty ones that a later one supersedes. */
    SinkQueue after(List<Entry> stored, SinkPosition reached, int delivered) {
        List<Entry> left =
                Stream.concat(entries.stream(), stored.stream()).skip(delivered).toList();
        List<Entry> kept = IntStream.range(0, left.size())
                .filter(i -> i == 0
                        || i == left.size() - 1
                        || !left.get(i).isEmpty()
                        || left.get(i).followsRestart())
                .mapToObj(left::get)
                .toList();
        return new SinkQueue(reached, kept, !kept.isEmpty() && !kept.getFirst().isOpen());
    }

    /** An entry of dead letters stays open behind open entries, so that the order holds. */
    SinkQueue plusLetters(List<Segment> letters, long batch, long millis, boolean isLast) {
        Entry added = new Entry(
                batch,
                batch,
                millis,
                Optional.empty(),
                isLast,
                false,
                0,
                0,
                letters,
                Integer.MAX_VALUE,
                Entry.Status.OPEN);
        return withEntries(Stream.concat(entries.stream(), Stream.of(added)).toList());
    }

    /** Closes the open entries if they are due, or if the stream would otherwise stop reading. */
    SinkQueue closingDue(Batching batching, Settings.OutboxLimit limit, long now) {
        List<Entry> open = entries.stream().filter(Entry::isOpen).toList();
        boolean isDue = !batching.combines()
                || exceeds(limit)
                || open.stream().mapToLong(Entry::bytes).sum() >= MAX_COMBINED_BYTES
                || open.stream().allMatch(Entry::isEmpty)
                || open.stream()
                        .anyMatch(entry -> entry.isLast()
                                || (!entry.isEmpty() && entry.millis() + batching.intervalMillis() <= now));
        return isDue ? closingAll(batching) : this;
    }

    private SinkQueue closingAll(Batching batching) {
        List<Entry> all = new ArrayList<>(closed());
        List<Entry> group = new ArrayList<>();
        long bytes = 0;
        for (Entry entry : entries.subList(all.size(), entries.size())) {
            if (!group.isEmpty() && (!batching.combines() || bytes + entry.bytes() > MAX_COMBINED_BYTES)) {
                all.add(Entry.closing(group, batching.maxRecords()));
                group.clear();
                bytes = 0;
            }
            group.add(entry);
            bytes += entry.bytes();
        }
        if (!group.isEmpty()) {
            all.add(Entry.closing(group, batching.maxRecords()));
        }
        return withEntries(all);
    }

    /** The queue with which a program starts. What the former program has computed is not combined with its own output. */
    SinkQueue restarted(Batching batching) {
        List<Entry> all = closingAll(batching).entries;
        return new SinkQueue(
                position.restarted(),
                IntStream.range(0, all.size())
                        .mapToObj(i -> all.get(i).inherited(i == 0 ? all.get(i).maxRecords() : batching.maxRecords()))
                        .toList(),
                isBehind);
    }

    /** The position of a sink that is removed is kept, because its numbers must not repeat if it is added again. */
    SinkQueue abandoned() {
        long next = entries.stream()
                .limit(1)
                .mapToLong(first -> Math.max(position.next(), first.batch()) + first.pieces())
                .reduce(position.next(), Math::max);
        return new SinkQueue(new SinkPosition(next, 0, -1, 0, "", 0, 0, false, 0), List.of(), false);
    }

    SinkQueue withEntries(List<Entry> others) {
        return new SinkQueue(position, others, isBehind);
    }
}
