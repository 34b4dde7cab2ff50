package io.akkord.stream.internal.outbox;

import io.akkord.api.Operation5;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Slice;
import io.akkord.stream.internal.source.SourcePlan;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.task.Commit;
import io.akkord.stream.internal.task.Dropped;
import io.akkord.stream.internal.task.Feeds;
import io.akkord.stream.internal.task.OutputRecords;
import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.Receipt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Encodes the output of a batch for each sink. It returns nothing for a step without a batch.
 *
 * @param sources by their ids
 * @param isRepeated whether the sinks may have the batch already, which must then stay whole
 */
public record StoreTask(
        StateFolder folder, Feeds feeds, Outputs sinks, Map<Integer, Source> sources, boolean isRepeated)
        implements Operation5<BatchPlan, Intake, Commit, List<List<Object>>, List<Dropped>, Optional<StoredBatch>> {

    @Override
    public Optional<StoredBatch> apply(
            BatchPlan plan, Intake intake, Commit commit, List<List<Object>> pieces, List<Dropped> drops)
            throws IOException {
        if (plan.isSkipped()) {
            return Optional.empty();
        }
        Dropped dropped = Dropped.sum(drops);
        Receipt receipt = sinks.computed(plan, intake, commit, dropped);
        List<OutputRecords> outputs = new ArrayList<>(feeds.collect(pieces));

        // A rewind to the watermark before this batch, or to an earlier time, reads these records again.
        long floor = plan.sources().values().stream()
                .mapToLong(SourcePlan::floor)
                .min()
                .orElse(receipt.passed());
        outputs.add(OutputRecords.of(dropped.kept(), floor));
        Map<String, Entry> entries = new TreeMap<>();
        for (int i = 0; i < sinks.targets().size(); i++) {
            Outputs.Target target = sinks.targets().get(i);
            Batching batching =
                    isRepeated ? Batching.WHOLE : Batching.of(target.output().sink());
            entries.put(
                    target.output().name(),
                    new Entry(
                            plan.firstUnwritten().orElse(plan.number()),
                            plan.number(),
                            plan.millis(),
                            target.watermark(intake, commit),
                            receipt.isOver(),
                            plan.firstUnwritten().isPresent() && !isRepeated,
                            plan.input(),
                            intake.records(),
                            store(plan, outputs.get(i)),
                            batching.maxRecords(),
                            batching.combines() ? Entry.Status.OPEN : Entry.Status.CLOSED));
        }
        return Optional.of(new StoredBatch(receipt, entries));
    }

    private List<Segment> store(BatchPlan plan, OutputRecords records) throws IOException {
        if (records.values().isEmpty()) {
            return List.of();
        }
        List<Segment.ReadSlice> slices = new ArrayList<>();
        if (records.keys().size() < records.values().size()) {
            plan.sources()
                    .forEach((id, own) -> own.slices().stream()
                            .filter(Slice::hasRecords)
                            .forEach(slice -> slices.add(new Segment.ReadSlice(
                                    id,
                                    slice.rank(),
                                    Objects.requireNonNull(sources.get(id)).describe(slice.range()),
                                    slice.range()))));
        }
        return List.of(Segment.store(folder, plan.number(), new Segment.Content(records, slices)));
    }
}
