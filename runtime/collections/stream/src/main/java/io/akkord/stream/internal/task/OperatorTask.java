package io.akkord.stream.internal.task;

import io.akkord.api.Operation7;
import io.akkord.api.Parts;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.operator.Budget;
import io.akkord.stream.internal.operator.EventLoop;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.Values;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.state.KeyTypes;
import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateSchema;
import io.akkord.stream.internal.store.PartitionId;
import io.akkord.stream.internal.store.Replicas;
import io.akkord.stream.internal.store.StateAccessException;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs a keyed operator on one partition for one batch.
 *
 * @param id the id of the operator's state
 * @param known the schema at the start of the round
 * @param recordedCuts is present in a batch that is repeated
 */
public record OperatorTask(
        KeyedOperator operator,
        StateFolder folder,
        int id,
        int stage,
        List<Integer> sources,
        StateSchema known,
        Routing routing,
        Optional<List<Commit.Cut>> recordedCuts)
        implements Operation7<
                Integer,
                Commit,
                BatchPlan,
                Intake,
                List<OperatorTask.Outcome>,
                List<List<Event>>,
                List<Map<?, ?>>,
                Parts<Object>> {

    /**
     * @param limit is present if the partition, or one that feeds it, has left work for the next batch. Its results are complete only
     *     up to this watermark
     * @param discovered what the batch adds to the schema
     * @param cut where the partition itself has left work
     */
    public record Outcome(
            int id, Partition partition, Optional<Watermark> limit, StateSchema discovered, Optional<Position> cut) {
        public static Outcome of(int id, Partition partition) {
            return new Outcome(id, partition, Optional.empty(), StateSchema.EMPTY, Optional.empty());
        }
    }

    public OperatorTask repeating(List<Commit.Cut> cuts) {
        return new OperatorTask(operator, folder, id, stage, sources, known, routing, Optional.of(cuts));
    }

    private boolean isOnArrival() {
        return operator.release() == KeyedOperator.Release.ON_ARRIVAL;
    }

    private Budget budget(int index) {
        return recordedCuts
                .map(cuts -> Budget.repeating(cuts.stream()
                        .filter(cut -> cut.operator() == id && cut.partition() == index)
                        .map(Commit.Cut::position)
                        .findFirst()))
                .orElse(Budget.DEFAULT);
    }

    @Override
    public Parts<Object> apply(
            Integer index,
            Commit before,
            BatchPlan plan,
            Intake intake,
            List<Outcome> feeders,
            List<List<Event>> sent,
            List<Map<?, ?>> tables)
            throws Exception {
        PartitionId place = new PartitionId(folder, id, index);
        Partition partition = before.partitions(id).get(index);
        Optional<Watermark> limit =
                feeders.stream().flatMap(feeder -> feeder.limit().stream()).reduce(Watermark::min);
        Watermark watermark = limit.stream().reduce(intake.watermark(sources), Watermark::min);
        List<Event> events = sent.stream().flatMap(List::stream).collect(Collectors.toCollection(ArrayList::new));
        if (feeders.isEmpty() && isOnArrival()) {
            // The records of one split may have come along several edges.
            events.sort(
                    Comparator.comparingInt((Event event) -> event.position().rank())
                            .thenComparingLong(event -> event.position().sequence()));
        }
        Budget budget = budget(index);
        if (plan.isSkipped()
                || (events.isEmpty()
                        && budget.cut().isEmpty()
                        && !EventLoop.isDue(operator, partition, watermark, plan.millis()))) {
            Replicas.ofWorker().touch(place);
            return Router.nothing(
                    routing,
                    new Outcome(
                            id,
                            watermark.isEnd() ? Partition.EMPTY : partition,
                            limit,
                            StateSchema.EMPTY,
                            Optional.empty()));
        }
        StateSchema schema = known.plus(before.discovered(id));
        schema.requireSameKeys();
        // A changed type shows in every key, so one is enough.
        Set<String> keyTypes =
                events.isEmpty() ? Set.of() : KeyTypes.of(events.getFirst().key());
        KeyTypes.warnOfChange(
                "The operator \"" + operator.shape() + "\" of stream " + folder.stream(), schema.keyTypes(), keyTypes);
        Results out = new Results(tables, plan.millis());
        try {
            return out.router.result(Replicas.ofWorker().use(place, partition.version(), replica -> {
                try (PartitionState state = new PartitionState(replica, partition, plan.number())) {
                    KeyedOperator.Handler handler = operator.open(state, intake.watermark(sources), out);
                    Optional<Position> cut = new EventLoop(operator, handler, state, watermark, budget)
                            .run(events, Position.timerRank(stage), plan.millis());
                    Optional<Watermark> own = cut.map(next ->
                            new Watermark(next.time(), next.rank() - 1, false, watermark.latest()).min(watermark));
                    if (watermark.isEnd() && own.isEmpty()) {
                        return Outcome.of(id, Partition.EMPTY);
                    }
                    handler.flush();
                    StateSchema discovered = state.schema()
                            .withKeyTypes(keyTypes)
                            .minus(schema)
                            .withSample(schema.sample().isEmpty() ? handler.sample() : List.of());
                    return new Outcome(id, state.commit(), own.or(() -> limit), discovered, cut);
                }
            }));
        } catch (StateAccessException e) {
            throw StreamLog.outage("its state", Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw StreamLog.outage(operator.shape(), e);
        }
    }

    private final class Results implements KeyedOperator.Output {
        final DropCounter drops = new DropCounter(routing);
        final Router router;
        final long clockMillis;

        Results(List<Map<?, ?>> tables, long clockMillis) {
            this.router = new Router(routing, tables, drops);
            this.clockMillis = clockMillis;
        }

        @Override
        public void emit(Position position, long time, Object key, Object record) throws Exception {
            router.pass(position, time, Values.copy(record), () -> Values.copy(record), new Origin.Keyed(key, record));
        }

        @Override
        public void failed(Object key, Object record, Exception failure) throws IOException {
            drops.poison(new Origin.Keyed(key, record), failure);
        }

        @Override
        public void late(Object key, Object record, Optional<SetAside> source, String reason) {
            drops.late(
                    source.<Origin>map(Origin.Described::new).orElseGet(() -> new Origin.Keyed(key, record)),
                    () -> reason);
        }

        @Override
        public void outOfOrder(long millis) {
            if (millis > 0 && !isOnArrival() && !routing.time().acceptsDisorder()) {
                throw new StreamException(
                        "the operator \"" + operator.shape() + "\" would get a record that is " + millis
                                + " ms out of order; start the stream again with StreamOptions.acceptingDisorder(), or rewind it with a larger"
                                + " withMaxOutOfOrderness");
            }
        }

        @Override
        public boolean skipsPoison() {
            return routing.skipsPoison() || !routing.skipIds().isEmpty();
        }

        @Override
        public long clockMillis() {
            return clockMillis;
        }
    }
}
