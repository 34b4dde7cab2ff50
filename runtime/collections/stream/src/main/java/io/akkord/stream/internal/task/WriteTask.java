package io.akkord.stream.internal.task;

import io.akkord.api.Operation5;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.FileSink;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.files.OutputFiles;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.time.Watermark;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hands a batch to the sinks, after the one before it.
 *
 * @param mark identifies the stream since its first start or its last rewind
 * @param targets those of the job's outputs, and last that of the dead letters if there is one
 * @param operators the ids of the sources that feed each operator
 */
public record WriteTask(String stream, String mark, List<Target> targets, Map<Integer, List<Integer>> operators)
        implements Operation5<BatchPlan, Intake, Commit, Delivery, Receipt, Receipt> {

    /** @param sources the ids of those that feed the sink */
    public record Target(Job.Output output, List<Integer> sources) {}

    @Override
    public Receipt apply(BatchPlan plan, Intake intake, Commit commit, Delivery delivery, Receipt before)
            throws Exception {
        if (plan.isSkipped()) {
            return before;
        }
        Receipt.Phase phase = phaseAfter(plan, commit);
        boolean isLast = phase == Receipt.Phase.STOPPED || phase == Receipt.Phase.ENDED;
        Map<String, Receipt.SinkState> sinks = new TreeMap<>();
        List<Receipt.Alarm> alarms = new ArrayList<>(alarmsOf(commit));
        for (int i = 0; i < targets.size(); i++) {
            Target target = targets.get(i);
            String name = target.output().name();
            List<?> records = i < delivery.records().size()
                    ? delivery.records().get(i)
                    : delivery.dropped().kept();
            Watermark watermark = commit.limited(intake.watermark(target.sources()));
            StatefulSink.Context context = new StatefulSink.Context(
                    new BatchId(series() + name, plan.number()),
                    Instant.ofEpochMilli(plan.millis()),
                    watermark.instant(),
                    isLast,
                    "");
            write(target.output().sink(), context, before.sinks().get(name), records)
                    .ifPresent(kept -> {
                        sinks.put(name, kept);
                        kept.state()
                                .awaitedWatermark()
                                .ifPresent(time ->
                                        alarms.add(new Receipt.Alarm(target.sources(), time.toEpochMilli() - 1)));
                    });
        }
        long passed = Math.max(
                before.passed(),
                commit.limited(intake.watermark(intake.watermarks().keySet())).time());
        return new Receipt(plan.number() + 1, count(plan, delivery, before.counts()), sinks, alarms, passed, phase);
    }

    /** The start of each sink's series. */
    public String series() {
        return stream + "-" + mark;
    }

    private static Receipt.Phase phaseAfter(BatchPlan plan, Commit commit) {
        if (commit.limit().isPresent()) {
            return Receipt.Phase.BEHIND;
        }
        return switch (plan.ending()) {
            case NONE -> Receipt.Phase.RUNNING;
            case STOP -> Receipt.Phase.STOPPED;
            case DRAIN -> Receipt.Phase.ENDED;
        };
    }

    private List<Receipt.Alarm> alarmsOf(Commit commit) {
        return operators.entrySet().stream()
                .map(operator -> new Receipt.Alarm(
                        operator.getValue(),
                        commit.partitions(operator.getKey()).stream()
                                .mapToLong(Partition::due)
                                .min()
                                .orElseThrow()))
                .filter(alarm -> alarm.time() != Watermark.END)
                .toList();
    }

    private static Optional<Receipt.SinkState> write(
            Sink<Object> sink, StatefulSink.Context context, Receipt.@Nullable SinkState last, List<?> records)
            throws Exception {
        BatchId batch = context.batch();
        try {
            if (sink instanceof StatefulSink<Object> stateful) {
                String memo =
                        last != null && last.name().equals(stateful.name()) ? memoFor(stateful, context, last) : "";
                StatefulSink.State state = ConnectorPoints.write(
                        stateful,
                        new StatefulSink.Context(batch, context.time(), context.watermark(), context.isLast(), memo),
                        records);
                return Optional.of(
                        new Receipt.SinkState(stateful.name(), new BatchId(batch.series(), batch.number() + 1), state));
            }
            if (!records.isEmpty()) {
                if (sink instanceof FileSink files && (last != null || batch.number() == 0)) {
                    OutputFiles.requireNotRolled(files.folder(), batch);
                }
                ConnectorPoints.write(sink, batch, records);
            }
            return Optional.empty();
        } catch (IOException e) {
            throw StreamLog.outage("its sink, with batch " + batch.token(), e);
        }
    }

    /** After a rewind, the sink first publishes what it holds of the former series, and then starts without a memo. */
    private static String memoFor(StatefulSink<Object> sink, StatefulSink.Context context, Receipt.SinkState last)
            throws Exception {
        if (last.next().series().equals(context.batch().series())) {
            return last.state().memo();
        }
        SinkFlush.flush(sink, last, context.time());
        return "";
    }

    private Receipt.Counts count(BatchPlan plan, Delivery delivery, Receipt.Counts before) {
        Dropped dropped = delivery.dropped();
        List<String> losses = Stream.concat(
                        plan.sources().values().stream().flatMap(source -> source.losses().stream()),
                        dropped.losses().stream())
                .toList();
        losses.forEach(loss -> StreamLog.warn("Stream " + stream + " continues after an accepted loss: " + loss));
        return new Receipt.Counts(
                before.written()
                        + delivery.records().stream().mapToLong(List::size).sum(),
                before.late() + dropped.late(),
                before.poison() + dropped.poison(),
                before.losses() + losses.size(),
                dropped.example().isEmpty() ? before.example() : dropped.example());
    }
}
