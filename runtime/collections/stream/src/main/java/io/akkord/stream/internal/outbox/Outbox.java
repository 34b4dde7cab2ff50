package io.akkord.stream.internal.outbox;

import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.value.StreamException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The output that is stored and not delivered yet, between two rounds.
 *
 * @param queues by the name of their output
 * @param phase that of the last stored batch
 */
public record Outbox(Map<String, SinkQueue> queues, Receipt.Phase phase) {

    public Outbox withPhase(Receipt.Phase other) {
        return new Outbox(queues, other);
    }

    public SinkQueue queue(String output) {
        return queues.getOrDefault(output, SinkQueue.EMPTY);
    }

    private Stream<Entry> entries() {
        return queues.values().stream().flatMap(queue -> queue.entries().stream());
    }

    public boolean isEmpty() {
        return entries().findAny().isEmpty();
    }

    public boolean isFull(Settings settings) {
        return queues.values().stream().anyMatch(queue -> queue.exceeds(limitOf(settings)));
    }

    private static Settings.OutboxLimit limitOf(Settings settings) {
        return settings.outboxLimit().orElse(Settings.OutboxLimit.DEFAULT);
    }

    public boolean isAnyBehind() {
        return queues.values().stream().anyMatch(SinkQueue::isBehind);
    }

    /** The phase that a receipt shows, so that a stream is not over while output waits. */
    public Receipt.Phase visiblePhase() {
        return isEmpty() ? phase : Receipt.Phase.UNDELIVERED;
    }

    /** The batch interval, which is longer while a sink catches up. */
    public long intervalMillis(long usual) {
        return queues.values().stream()
                .mapToLong(SinkQueue::catchUpIntervalMillis)
                .reduce(usual, Math::max);
    }

    /** The input whose results wait for the sink that is furthest behind. */
    public long lag() {
        return queues.values().stream()
                .filter(SinkQueue::isBehind)
                .mapToLong(queue -> queue.entries().stream()
                        .mapToLong(entry -> entry.isEmpty() ? 0 : Math.max(1, entry.input()))
                        .sum())
                .max()
                .orElse(0);
    }

    /** The number of source records whose results wait for the sink that is furthest behind. */
    public long undelivered() {
        return queues.values().stream()
                .mapToLong(queue -> queue.entries().stream()
                        .filter(entry -> !entry.isEmpty())
                        .mapToLong(Entry::read)
                        .sum())
                .max()
                .orElse(0);
    }

    /** Describes each sink whose last call has failed. */
    public List<String> outages() {
        return queues.entrySet().stream()
                .filter(own -> !own.getValue().position().outage().isEmpty())
                .map(own -> Job.Output.describe(own.getKey()) + ", which has not accepted "
                        + own.getValue().records() + " records: "
                        + own.getValue().position().outage())
                .toList();
    }

    /** The shortest pause of a sink whose last call has failed. */
    public OptionalLong pauseMillis() {
        return queues.values().stream()
                .mapToLong(queue -> queue.position().pauseMillis())
                .filter(millis -> millis > 0)
                .min();
    }

    /** When the last call to a sink has ended. */
    public long millis() {
        return queues.values().stream()
                .mapToLong(queue -> queue.position().millis())
                .max()
                .orElse(0);
    }

    /** The earliest batch whose files are needed. */
    public long firstBatch(long nextBatch) {
        return entries().mapToLong(Entry::firstBatch).reduce(nextBatch, Math::min);
    }

    /** The lowest event time of an undelivered record. */
    public OptionalLong earliest() {
        return entries()
                .flatMap(entry -> entry.segments().stream())
                .mapToLong(Segment::earliest)
                .min();
    }

    /** @param progress lacks the sinks for which the round has recorded nothing */
    public Outbox after(List<StoredBatch> batches, List<SinkProgress> progress, long nextBatch) {
        Map<String, SinkProgress> reached = new TreeMap<>();
        progress.forEach(own -> reached.put(own.output(), own));
        Set<String> outputs = new TreeSet<>(queues.keySet());
        batches.forEach(batch -> outputs.addAll(batch.entries().keySet()));
        Map<String, SinkQueue> next = new TreeMap<>();
        for (String output : outputs) {
            SinkProgress own = reached.get(output);
            List<Entry> stored = batches.stream()
                    .flatMap(batch -> batch.entry(output).stream())
                    .toList();
            next.put(
                    output,
                    queue(output)
                            .after(
                                    stored,
                                    own == null ? queue(output).position() : own.position(),
                                    own == null ? 0 : own.entries()));
        }
        Receipt.Phase last =
                batches.isEmpty() ? phase : batches.getLast().receipt().phase();
        for (SinkProgress own : reached.values()) {
            if (!own.letters().isEmpty()) {
                next.put(
                        Job.Output.DEAD_LETTERS,
                        next.getOrDefault(Job.Output.DEAD_LETTERS, SinkQueue.EMPTY)
                                .plusLetters(
                                        own.letters(),
                                        nextBatch - 1,
                                        own.position().millis(),
                                        last.isOver()));
            }
        }
        return new Outbox(next, last);
    }

    public Outbox closingDue(Map<String, Batching> sinks, Settings settings, long now) {
        Map<String, SinkQueue> next = new TreeMap<>(queues);
        sinks.forEach((output, batching) ->
                next.computeIfPresent(output, (same, queue) -> queue.closingDue(batching, limitOf(settings), now)));
        return new Outbox(next, phase);
    }

    /** Moves all inline segments into one file, so that the journal does not repeat them in every round. */
    public Outbox spilled(StateFolder folder) throws IOException {
        IdentityHashMap<Segment, Integer> offsets = new IdentityHashMap<>();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        entries()
                .flatMap(entry -> entry.segments().stream())
                .filter(Segment::isInline)
                .forEach(segment -> {
                    offsets.put(segment, bytes.size());
                    bytes.writeBytes(segment.inline());
                });
        if (offsets.isEmpty()) {
            return this;
        }
        String file =
                Segment.write(folder, entries().mapToLong(Entry::batch).max().orElseThrow(), bytes.toByteArray());
        UnaryOperator<Segment> move = segment ->
                segment.isInline() ? segment.movedTo(file, Objects.requireNonNull(offsets.get(segment))) : segment;
        Map<String, SinkQueue> next = new TreeMap<>(queues);
        next.replaceAll((output, queue) -> queue.withEntries(queue.entries().stream()
                .map(entry ->
                        entry.withSegments(entry.segments().stream().map(move).toList()))
                .toList()));
        return new Outbox(next, phase);
    }

    /**
     * Returns the outbox with which a job starts.
     *
     * @throws StreamException if the job lacks a sink for which records wait
     */
    public Outbox restarted(Job job) {
        Map<String, Batching> sinks = Batching.of(job);
        Map<String, SinkQueue> next = new TreeMap<>(queues);
        next.replaceAll((output, queue) -> {
            Batching batching = sinks.get(output);
            if (batching != null) {
                return queue.restarted(batching);
            }
            if (queue.records() > 0 && !job.settings().dropsUnusedState()) {
                throw new StreamException(Job.Output.describe(output) + " has not accepted " + queue.records()
                        + " records yet, and this program does not have that sink; first run the stream with it and with"
                        + " StreamOptions.availableNow(), or discard them with StreamOptions.droppingUnusedState()");
            }
            return queue.abandoned();
        });
        return new Outbox(next, phase.restarted());
    }
}
