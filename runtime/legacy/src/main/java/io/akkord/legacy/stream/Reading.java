package io.akkord.legacy.stream;

import io.akkord.api.Operation1;
import io.akkord.api.Operation3;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.bag.internal.flow.RecordFunction;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.plan.Decoders;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.plan.Rules;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.source.SplitHistory;
import io.akkord.stream.value.SetAside;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads one lane's share of a batch. A record is late if its split had one before it whose time is more than the lateness ahead of its own: so
 * that does not depend on how batches are cut. Only a split that is new, or was idle, can also be behind the watermark; and what is before the
 * time of a rewind is late unless it was read before that.
 *
 * @param number of the source
 */
public record Reading(Head.Read head, int number, Rules rules, Incarnation life, boolean refusesLate, Outlet outlet)
        implements Operation3<Batch, Integer, List<Map<?, ?>>, Parts<Object>> {

    private static final long EARLIEST = Instant.parse("0001-01-01T00:00:00Z").toEpochMilli();

    @Override
    public Parts<Object> apply(Batch batch, Integer lane, List<Map<?, ?>> tables) throws Exception {
        List<Batch.Slice> slices = batch.slices().stream()
                .filter(slice -> slice.source() == number
                        && slice.range().to() > slice.range().from())
                .toList();
        Reader reader = new Reader(batch, new RecordPipeline(outlet, tables));
        Map<String, SplitHistory> splits = new TreeMap<>();
        for (int at = lane; at < slices.size(); at += rules.lanes()) {
            try {
                splits.put(slices.get(at).key(), reader.read(slices.get(at)));
            } catch (IOException e) {
                throw StreamLog.outage(head.source().name(), e);
            }
        }
        return reader.passage.result(new Progress.Seen(reader.records, splits));
    }

    private final class Reader {
        final Batch batch;
        final RecordPipeline passage;
        final RecordFunction<byte[], Object> decoder = head.decoder().open();
        final Optional<Operation1<Object, Instant>> clock = head.time().map(Portable::get);
        long records;
        long latest;

        Reader(Batch batch, RecordPipeline passage) {
            this.batch = batch;
            this.passage = passage;
        }

        SplitHistory read(Batch.Slice slice) throws Exception {
            long before = records;
            latest = slice.latest();
            long firstNew = life.firstNew(slice);
            String split = head.source().describe(slice.range());
            ConnectorPoints.read(head.source(), slice.range(), new Source.Receiver() {
                @Override
                public void accept(long offset, byte @Nullable [] bytes) throws Exception {
                    take(bytes, UnaryOperator.identity(), offset >= firstNew, origin(split, offset, bytes));
                }

                @Override
                public void acceptText(long offset, byte[] bytes, UnaryOperator<byte[]> toUtf8) throws Exception {
                    if (head.decoder() instanceof Decoders.Own) {
                        accept(offset, bytes);
                    } else {
                        take(bytes, toUtf8, offset >= firstNew, origin(split, offset, bytes));
                    }
                }
            });
            return new SplitHistory(slice.past().records() + records - before, latest);
        }

        RecordPipeline.Origin origin(String split, long offset, byte @Nullable [] bytes) {
            return (kind, reason) -> new SetAside(
                    kind,
                    split,
                    offset,
                    bytes == null ? "" : RecordPipeline.text(new String(bytes, StandardCharsets.UTF_8)),
                    reason);
        }

        void take(
                byte @Nullable [] bytes, UnaryOperator<byte[]> transcoder, boolean isNew, RecordPipeline.Origin origin)
                throws Exception {
            records++;
            Object record;
            long time;
            try {
                record = Objects.requireNonNull(
                        decoder.apply(transcoder.apply(Objects.requireNonNull(bytes, "it has no value"))),
                        "it is null");
                time = timeOf(record);
            } catch (Exception e) {
                passage.poison(origin, e);
                return;
            }
            long earliest = Math.max(
                    refusesLate ? Math.max(latest - rules.latenessMillis(), batch.watermark()) : Progress.NO_TIME,
                    isNew ? life.since() : Progress.NO_TIME);
            latest = Math.max(latest, time);
            if (time < earliest) {
                passage.late(origin, earliest - time);
            } else {
                passage.pass(time, record, origin);
            }
        }

        /** One record of a clock that has jumped would make all that follow late. */
        long timeOf(Object record) throws Exception {
            if (clock.isEmpty()) {
                return Math.max(batch.millis(), latest);
            }
            Instant time = Objects.requireNonNull(clock.get().apply(record), "its time is null");
            if (time.toEpochMilli() < EARLIEST || time.toEpochMilli() > batch.millis() + rules.aheadMillis()) {
                throw new IllegalArgumentException(
                        "its time is " + time + ", and it was read at " + Instant.ofEpochMilli(batch.millis())
                                + "; if times may be so far ahead, use StreamOptions.withMaxClockSkew");
            }
            return time.toEpochMilli();
        }
    }
}
