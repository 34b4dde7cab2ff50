package io.akkord.stream.internal.round;

import io.akkord.stream.internal.IncarnationIds;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Layout;
import io.akkord.stream.internal.job.Stage;
import io.akkord.stream.internal.outbox.Outbox;
import io.akkord.stream.internal.outbox.Receipts;
import io.akkord.stream.internal.outbox.SinkProgress;
import io.akkord.stream.internal.outbox.StoredBatch;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.state.StateSchema;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.task.Commit;
import io.akkord.stream.internal.task.Receipt;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All that a stream needs to continue after a stored batch, apart from its {@link Offsets}, which may be large.
 *
 * @param parallelism the number of partitions that each operator's state has
 * @param state by the id of the operator, as are the schemas
 */
public record Checkpoint(
        Life life,
        Layout layout,
        int parallelism,
        Map<Integer, List<Partition>> state,
        Map<Integer, StateSchema> schemas,
        Receipt receipt,
        Outbox outbox) {

    /**
     * A stream from its first start or a rewind until the next rewind.
     *
     * @param mark tells its batches from those of other lives, in sinks
     * @param since no result before this time is given
     * @param retired the folders of earlier lives, which may still have to be deleted
     */
    public record Life(String mark, long since, StateFolder folder, List<StateFolder> retired) {

        static Life begin(String stream, long since, List<StateFolder> retired) {
            return new Life(IncarnationIds.next(), since, StateFolder.create(stream), retired);
        }

        List<StateFolder> folders() {
            return Stream.concat(retired.stream(), Stream.of(folder)).toList();
        }
    }

    public static Checkpoint empty(Life life, Layout layout, Receipt receipt) {
        return new Checkpoint(life, layout, 0, Map.of(), Map.of(), receipt, new Outbox(Map.of(), receipt.phase()));
    }

    /** The checkpoint with another state and receipt, and the same waiting output. */
    public Checkpoint after(Commit commit, Receipt reached) {
        Map<Integer, StateSchema> all = new TreeMap<>(schemas);
        commit.schemas().forEach((id, discovered) -> all.merge(id, discovered, StateSchema::plus));
        int partitions =
                commit.state().values().stream().findAny().map(List::size).orElse(0);
        return new Checkpoint(
                life,
                layout,
                partitions,
                commit.state(),
                all,
                reached,
                reached.phase() == Receipt.Phase.UNDELIVERED ? outbox : outbox.withPhase(reached.phase()));
    }

    /** The checkpoint after the stored batches of a round, and after the recorded deliveries. */
    Checkpoint after(List<StoredBatch> batches, Commit commit, List<SinkProgress> sinks) {
        Receipt reached = Receipts.last(receipt, batches, sinks);
        return after(commit, reached).with(outbox.after(batches, sinks, reached.batches()));
    }

    Checkpoint with(Outbox next) {
        return new Checkpoint(life, layout, parallelism, state, schemas, receipt.withPhase(next.visiblePhase()), next);
    }

    Checkpoint with(List<Layout.Node> nodes) {
        Layout next = new Layout(List.copyOf(nodes), layout.nextId(), layout.shares());
        return new Checkpoint(life, next, parallelism, state, schemas, receipt, outbox);
    }

    /** The earliest batch whose output files are needed. */
    long firstOutput() {
        return outbox.firstBatch(receipt.batches());
    }

    /** Keeps the state of the operators that the job continues, and gives the others an empty one. */
    Checkpoint adaptedTo(Job job, Layout next, Map<Integer, StateSchema> checked) {
        int partitions = state.isEmpty() ? job.settings().parallelism() : parallelism;
        Map<Integer, List<Partition>> kept = new TreeMap<>();
        for (int id : next.ids(job.stages(Stage.Keyed.class).keySet())) {
            kept.put(id, state.getOrDefault(id, List.copyOf(Collections.nCopies(partitions, Partition.EMPTY))));
        }
        return new Checkpoint(life, next, partitions, kept, checked, receipt.restarted(job), outbox)
                .with(outbox.restarted(job));
    }

    public Checkpoint restarted() {
        return new Checkpoint(
                life,
                layout,
                parallelism,
                state,
                schemas,
                receipt.restarted(),
                outbox.withPhase(outbox.phase().restarted()));
    }

    StateSchema schema(int operator) {
        return schemas.getOrDefault(operator, StateSchema.EMPTY);
    }

    List<StateVersion> versions() {
        return state.values().stream()
                .flatMap(List::stream)
                .map(Partition::version)
                .toList();
    }
}
