package io.akkord.legacy.stream;

import io.akkord.api.Graph;
import io.akkord.api.Operation2;
import io.akkord.api.Task;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Layout;
import io.akkord.stream.internal.job.Stage;
import io.akkord.stream.internal.operator.ExpiringValues;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.StateMapping;
import io.akkord.stream.internal.operator.TimeJoin;
import io.akkord.stream.internal.operator.WindowPart;
import io.akkord.stream.internal.round.Checkpoint;
import io.akkord.stream.internal.round.Retries;
import io.akkord.stream.internal.round.RoundGraph;
import io.akkord.stream.internal.round.RoundStart;
import io.akkord.stream.internal.round.Series;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.Slice;
import io.akkord.stream.internal.source.SourceState;
import io.akkord.stream.internal.source.SplitState;
import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.internal.state.StateSchema;
import io.akkord.stream.internal.store.PartitionId;
import io.akkord.stream.internal.store.Replicas;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.task.Commit;
import io.akkord.stream.internal.task.OperatorTask;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Converts a stream of release 0.2. Its round first repeats the recorded batches under the rules that they were recorded with.
 * The stream keeps its mark and its batch numbers, so sinks see no duplicates.
 *
 * @param sources the new id of each source, in the order of the former numbers
 */
public record Conversion(StateFolder folder, Layout layout, List<Integer> sources) {

    /** @param job must not share stages, so that they have the numbers that they had */
    static Conversion of(String stream, Job job) {
        Map<Integer, Stage.Read> reads = job.stages(Stage.Read.class);
        boolean areDistinct = reads.values().stream()
                        .map(stage -> stage.head().source().name())
                        .distinct()
                        .count()
                == reads.size();
        Layout layout = new Layout(List.of(), 0, areDistinct).matching(job);
        return new Conversion(StateFolder.create(stream), layout, layout.ids(reads.keySet()));
    }

    static Graph graph(Series series, Round round, Unfinished unfinished, Job job) {
        Conversion conversion = of(series.stream(), job);
        LegacyGraph.Outcome former = LegacyGraph.repeat(series.session(), round, unfinished);
        List<Task<OperatorTask.Outcome>> partitions = new ArrayList<>();
        former.states().forEach((stage, states) -> {
            KeyedOperator operator = ((Stage.Keyed) job.stages().get(stage)).operator();
            for (int index = 0; index < states.size(); index++) {
                Import task =
                        new Import(new PartitionId(conversion.folder, conversion.layout.id(stage), index), operator);
                partitions.add(
                        Task.combine(task, states.get(index), former.progress()).withRetry(Retries.OUTSIDE));
            }
        });
        return new RoundGraph(series, round.number(), job)
                .preparing(
                        Task.combine(
                                Conversion::checkpoint,
                                Task.literal(conversion),
                                former.progress(),
                                former.tally(),
                                Task.gather(partitions)),
                        Task.combine(Conversion::offsets, Task.literal(conversion), former.progress()),
                        new RoundStart(0, 0, 0, 0, 0, List.of(), 0));
    }

    public Checkpoint checkpoint(Progress progress, Tally tally, List<OperatorTask.Outcome> partitions) {
        Receipt receipt = new Receipt(
                progress.batches(),
                new Receipt.Counts(tally.written(), tally.late(), tally.poison(), 0, ""),
                Map.of(),
                List.of(),
                progress.closed(),
                progress.hasEnded() ? Receipt.Phase.ENDED : Receipt.Phase.RUNNING);
        Checkpoint.Life life =
                new Checkpoint.Life(progress.life().mark(), progress.life().since(), folder, List.of());
        return Checkpoint.empty(life, layout, receipt)
                .after(Commit.next(Commit.of(Map.of()), Intake.NOTHING, partitions), receipt);
    }

    public Offsets offsets(Progress progress) {
        List<SourceState> converted = sources.stream()
                .map(id -> new SourceState(
                        new LinkedHashMap<>(), Watermark.before(progress.watermark()), progress.forgotten(), "", 0))
                .toList();
        int ranks = 0;
        for (Progress.Split split : progress.splits().values()) {
            Batch.Slice last = split.last();
            Slice slice = new Slice(
                    last.range(),
                    last.past(),
                    ranks++,
                    Slice.Activity.UNKNOWN,
                    progress.life().firstNew(last));
            converted
                    .get(last.source())
                    .splits()
                    .put(
                            last.range().split(),
                            new SplitState(slice, split.marks(), split.activeMillis(), split.missingMillis()));
        }
        Map<Integer, SourceState> byId = new TreeMap<>();
        IntStream.range(0, sources.size()).forEach(number -> byId.put(sources.get(number), converted.get(number)));
        BatchPlan.Ending ending = progress.hasEnded() ? BatchPlan.Ending.DRAIN : BatchPlan.Ending.NONE;
        return new Offsets(byId, ranks, progress.batches(), progress.read(), ending, Offsets.Pace.AT_ONCE)
                .restarted(sources, progress.millis());
    }

    /** Stores the cells of one partition. Keys have the same hash in both formats, so they stay in it. */
    public record Import(PartitionId id, KeyedOperator operator)
            implements Operation2<KeyedState, Progress, OperatorTask.Outcome> {
        private static final int KEYS_AT_ONCE = 20_000;

        @Override
        public OperatorTask.Outcome apply(KeyedState former, Progress progress) throws Exception {
            return Replicas.ofWorker().use(id, StateVersion.EMPTY, replica -> {
                Partition partition = Partition.EMPTY;
                StateSchema schema = StateSchema.EMPTY;
                for (Iterator<Map.Entry<Object, List<Cell>>> keys =
                                former.cells().entrySet().iterator();
                        keys.hasNext(); ) {
                    try (PartitionState state = new PartitionState(replica, partition, progress.batches() - 1)) {
                        for (int count = 0; count < KEYS_AT_ONCE && keys.hasNext(); count++) {
                            Map.Entry<Object, List<Cell>> next = keys.next();
                            next.getValue().forEach(cell -> store(state, state.key(next.getKey()), cell));
                        }
                        schema = schema.plus(state.schema());
                        partition = state.commit();
                    }
                }
                return new OperatorTask.Outcome(id.operator(), partition, Optional.empty(), schema, Optional.empty());
            });
        }

        private void store(PartitionState state, StateKey key, Cell cell) {
            Position position = Position.first(cell.start());
            if (operator instanceof StateMapping mapping) {
                ExpiringValues values = mapping.values(state);
                values.set(key, cell.value(), cell.start(), cell.end());
                values.flush();
            } else if (operator instanceof TimeJoin join) {
                join.store(
                        state,
                        key,
                        new Event(position, cell.start(), (int) cell.count(), key.value(), cell.value()),
                        0,
                        true);
            } else {
                WindowPart part = new WindowPart(cell.end(), cell.count(), cell.value(), Optional.empty());
                state.buffer(key, new Event(position, cell.start(), 0, key.value(), part));
            }
        }
    }
}
