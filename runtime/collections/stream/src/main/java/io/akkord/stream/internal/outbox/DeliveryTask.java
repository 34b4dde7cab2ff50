package io.akkord.stream.internal.outbox;

import io.akkord.api.Operation3;
import io.akkord.api.Session;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.Receipt;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Delivers one entry to one sink. An outage does not fail this task. It leaves the entry and all later ones to the next round,
 * so that the other sinks continue and the status can show the cause.
 *
 * @param series the start of the sink's series
 * @param sources by their ids. It is empty unless the stream keeps dead letters
 */
public record DeliveryTask(
        StateFolder folder,
        String series,
        Outputs.Target target,
        Map<Integer, Source> sources,
        Policy policy,
        Pace pace)
        implements Operation3<Optional<Entry>, SinkProgress, Receipt, SinkProgress> {

    /** What becomes of rejected records and of a sink that differs from the journal. See {@link Settings}. */
    public record Policy(
            boolean skipsPoison,
            boolean keepsLetters,
            List<String> skipped,
            boolean acceptsLosses,
            boolean acceptsDuplicates) {

        public static Policy of(Settings settings) {
            return new Policy(
                    settings.rules().skipsPoison(),
                    settings.rules().aside().isPresent(),
                    settings.skipIds(),
                    settings.acceptsLosses(),
                    settings.acceptsDuplicates());
        }
    }

    /**
     * @param hasNeighbours whether the stream has other sinks, apart from that of the dead letters
     * @param deadline is present if the batches do not wait for this sink. After this time, the round should end
     */
    public record Pace(boolean hasNeighbours, Optional<Long> deadline) {}

    /** Selects the entry of one output. */
    public record OfBatch(DeliveryTask task)
            implements Operation3<Optional<StoredBatch>, SinkProgress, Receipt, SinkProgress> {
        @Override
        public SinkProgress apply(Optional<StoredBatch> batch, SinkProgress before, Receipt earlier) throws Exception {
            return task.apply(batch.flatMap(stored -> stored.entry(before.output())), before, earlier);
        }
    }

    /** @param earlier only makes the delivery wait until that receipt is recorded */
    @Override
    public SinkProgress apply(Optional<Entry> entry, SinkProgress before, Receipt earlier) throws Exception {
        if (entry.isEmpty() || before.isBehind()) {
            return before;
        }
        return before.entries() > 0 && isOverdue(entry.get())
                ? before.behind(before.position())
                : new EntryDelivery(this, entry.get(), before).run();
    }

    /** The last batch of a round is planned just before the deadline, and a sink that keeps up must still get it. */
    boolean isOverdue(Entry entry) {
        return pace.deadline()
                .filter(millis -> now() > Math.max(millis, entry.millis() + EntryDelivery.SLOW_MILLIS))
                .isPresent();
    }

    static long now() {
        return Session.current().now().toEpochMilli();
    }
}
