package io.akkord.stream.internal.outbox;

import io.akkord.api.internal.RescheduleException;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.task.Receipt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes the receipts from which the planner learns what earlier batches have left to do. */
public final class Receipts {
    private Receipts() {}

    /** @param recorded only makes the round's first deliveries wait until its start is recorded */
    public static Receipt first(Receipt receipt, Offsets recorded) {
        return receipt;
    }

    /** Waits by being rescheduled, because the status would show a timer instead of the sink's outage. */
    public static Receipt at(Receipt receipt, long millis) throws RescheduleException {
        long left = millis - DeliveryTask.now();
        if (left > 0) {
            throw new RescheduleException(left);
        }
        return receipt;
    }

    /** @param sinks those that the batches wait for */
    public static Receipt next(Receipt before, Optional<StoredBatch> stored, List<SinkProgress> sinks) {
        if (stored.isEmpty()) {
            return before;
        }
        Receipt batch = stored.get().receipt();
        long written = stored.get().entries().entrySet().stream()
                .filter(entry -> !entry.getKey().equals(Job.Output.DEAD_LETTERS))
                .mapToLong(entry -> entry.getValue().records())
                .sum();
        Map<String, Receipt.SinkState> states = new TreeMap<>();
        sinks.forEach(sink -> sink.state().ifPresent(state -> states.put(sink.output(), state)));
        return new Receipt(
                batch.batches(),
                before.counts().plus(batch.counts()).plus(new Receipt.Counts(written, 0, 0, 0, "")),
                states,
                Stream.concat(batch.alarms().stream(), sinks.stream().flatMap(sink -> sink.alarm().stream()))
                        .toList(),
                Math.max(before.passed(), batch.passed()),
                phaseAfter(batch.phase(), sinks));
    }

    private static Receipt.Phase phaseAfter(Receipt.Phase ofBatch, List<SinkProgress> sinks) {
        boolean hasLetters = sinks.stream().anyMatch(sink -> !sink.letters().isEmpty());
        if (sinks.stream().anyMatch(SinkProgress::isBehind) || (hasLetters && ofBatch != Receipt.Phase.RUNNING)) {
            return Receipt.Phase.UNDELIVERED;
        }
        return hasLetters ? Receipt.Phase.REJECTED : ofBatch;
    }

    /** The receipt after a round, or after as much of it as is recorded. */
    public static Receipt last(Receipt start, List<StoredBatch> batches, List<SinkProgress> sinks) {
        Receipt.Counts counts = Stream.concat(
                        batches.stream().map(batch -> batch.receipt().counts()),
                        sinks.stream().map(SinkProgress::counts))
                .reduce(start.counts(), Receipt.Counts::plus);
        Receipt last = batches.isEmpty() ? start : batches.getLast().receipt();
        Map<String, Receipt.SinkState> states = new TreeMap<>(start.sinks());
        sinks.forEach(sink ->
                states.compute(sink.output(), (output, former) -> sink.state().orElse(null)));
        Stream<Receipt.Alarm> ofSinks =
                sinks.stream().filter(sink -> !sink.isBehind()).flatMap(sink -> sink.alarm().stream());
        return new Receipt(
                last.batches(),
                counts,
                states,
                Stream.concat(last.alarms().stream(), ofSinks).distinct().toList(),
                batches.stream().mapToLong(batch -> batch.receipt().passed()).reduce(start.passed(), Math::max),
                last.phase());
    }
}
