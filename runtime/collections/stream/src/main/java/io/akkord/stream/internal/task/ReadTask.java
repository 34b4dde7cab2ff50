package io.akkord.stream.internal.task;

import io.akkord.api.Operation1;
import io.akkord.api.Operation3;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.DataLoss;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Slice;
import io.akkord.stream.internal.source.SourcePlan;
import io.akkord.stream.internal.source.SplitClock;
import io.akkord.stream.internal.source.SplitHistory;
import io.akkord.stream.internal.time.Position;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads one reader's share of a source's slices. The shares are contiguous, so together they keep the order of the source.
 *
 * @param source the id of the source
 */
public record ReadTask(
        int source, Head.Read head, long maxSkewMillis, boolean acceptsLosses, Routing routing, long idleMillis)
        implements Operation3<BatchPlan, Integer, List<Map<?, ?>>, Parts<Object>> {

    private static final long EARLIEST = Instant.parse("0001-01-01T00:00:00Z").toEpochMilli();

    @Override
    public Parts<Object> apply(BatchPlan plan, Integer index, List<Map<?, ?>> tables) throws Exception {
        SourcePlan own = plan.sources().get(source);
        List<Slice> all = own == null
                ? List.of()
                : own.slices().stream().filter(Slice::hasRecords).toList();
        List<Slice> share = all.subList(
                index * all.size() / routing.parallelism(), (index + 1) * all.size() / routing.parallelism());
        if (own == null || share.isEmpty()) {
            return Router.nothing(routing, Intake.NOTHING);
        }
        Reader reader = new Reader(plan, own.floor(), tables);
        Map<Integer, SplitHistory> pasts = new TreeMap<>();
        long records = 0;
        for (Slice slice : share) {
            SplitHistory past = reader.read(slice);
            pasts.put(slice.rank(), past);
            records += past.records() - slice.past().records();
        }
        return reader.router.result(new Intake(records, pasts, Map.of()));
    }

    private final class Reader {
        final BatchPlan plan;
        final long floor;
        final DropCounter drops = new DropCounter(routing);
        final Router router;
        final RecordDecoder decoder = new RecordDecoder(head.decoder());
        final @Nullable Operation1<Object, Instant> eventTime =
                head.time().map(Portable::get).orElse(null);

        Reader(BatchPlan plan, long floor, List<Map<?, ?>> tables) {
            this.plan = plan;
            this.floor = floor;
            this.router = new Router(routing, tables, drops);
        }

        SplitHistory read(Slice slice) throws Exception {
            SplitReader split = new SplitReader(this, slice);
            try {
                ConnectorPoints.read(head.source(), slice.range(), split);
            } catch (IOException e) {
                throw StreamLog.outage(head.source().name(), e);
            }
            return split.clock.history();
        }

        long timeOf(Object record, long latest) throws Exception {
            if (eventTime == null) {
                return Math.max(Math.max(plan.millis(), floor), latest);
            }
            Instant time = Objects.requireNonNull(eventTime.apply(record), "its time is null");
            if (time.toEpochMilli() < EARLIEST || time.toEpochMilli() > plan.millis() + maxSkewMillis) {
                throw new IllegalArgumentException(
                        "its time is " + time + ", and it was read at " + Instant.ofEpochMilli(plan.millis())
                                + "; if times may be so far ahead, use StreamOptions.withMaxClockSkew");
            }
            return time.toEpochMilli();
        }
    }

    private final class SplitReader implements Source.Receiver {
        final Reader reader;
        final Slice slice;
        final String name;
        final SplitClock clock;

        SplitReader(Reader reader, Slice slice) {
            this.reader = reader;
            this.slice = slice;
            this.name = head.source().describe(slice.range());
            boolean believesAll = reader.eventTime == null || routing.time().trustsClocks();
            this.clock = new SplitClock(slice.past(), believesAll ? Long.MAX_VALUE : reader.plan.millis(), idleMillis);
        }

        @Override
        public void accept(long offset, byte @Nullable [] bytes) throws Exception {
            accept(plain(offset, bytes));
        }

        @Override
        public void accept(SourceRecord raw) throws Exception {
            take(raw, UnaryOperator.identity());
        }

        @Override
        public void acceptText(long offset, byte[] bytes, UnaryOperator<byte[]> toUtf8) throws Exception {
            take(plain(offset, bytes), toUtf8);
        }

        @Override
        public void lost(String description) {
            if (!acceptsLosses) {
                throw DataLoss.refused(description);
            }
            reader.drops.lost(description);
        }

        SourceRecord plain(long offset, byte @Nullable [] bytes) {
            return new SourceRecord(name, offset, null, bytes, List.of(), Optional.empty());
        }

        void take(SourceRecord raw, UnaryOperator<byte[]> toUtf8) throws Exception {
            long sequence = clock.count();
            long own = reader.plan.waitsForEnd() ? reader.floor : clock.reached() - reader.plan.outOfOrderMillis();
            Origin origin = new Origin.Read(name, raw, own);
            Object record;
            long time;
            try {
                record = reader.decoder.decode(raw, toUtf8);
                time = reader.timeOf(record, clock.reached());
            } catch (Exception e) {
                reader.drops.poison(origin, e, reader.decoder.isOutage(e) || Outages.isOfNetwork(e));
                return;
            }
            long watermark = Math.max(own, reader.floor);
            clock.note(time);
            if (time < routing.since() && raw.offset() >= slice.firstNew()) {
                reader.drops.late(origin, () -> "it is older than the time to which the stream was rewound");
            } else {
                Position position = new Position(Math.max(time, watermark), slice.rank(), sequence, 0);
                reader.router.pass(position, time, record, () -> reader.decoder.again(record, raw, toUtf8), origin);
            }
        }
    }
}
