package io.akkord.stream.internal.task;

import io.akkord.api.Operation5;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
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

/**
 * Hands a batch to the sinks in a round without an outbox, as release 0.3 stored them. It also describes the sinks
 * and the outcome of a batch for rounds with an outbox.
 *
 * @param mark identifies the stream since its first start or its last rewind
 * @param targets those of the job's outputs, and last that of the dead letters if there is one
 * @param operators the ids of the sources that feed each operator
 */
public record WriteTask(String stream, String mark, List<Target> targets, Map<Integer, List<Integer>> operators)
        implements Operation5<BatchPlan, Intake, Commit, Delivery, Receipt, Receipt> {

    /** @param sources the ids of those that feed the sink */
    public record Target(Job.Output output, List<Integer> sources) {
        public Optional<Receipt.Alarm> alarmOf(Receipt.SinkState kept) {
            return kept.state().awaitedWatermark().map(time -> new Receipt.Alarm(sources, time.toEpochMilli() - 1));
        }

        public Optional<Instant> watermark(Intake intake, Commit commit) {
            return commit.limited(intake.watermark(sources)).instant();
        }
    }

    @Override
    public Receipt apply(BatchPlan plan, Intake intake, Commit commit, Delivery delivery, Receipt before)
            throws Exception {
        if (plan.isSkipped()) {
            return before;
        }
        Receipt computed = computed(plan, intake, commit, delivery.dropped());
        Map<String, Receipt.SinkState> sinks = new TreeMap<>();
        List<Receipt.Alarm> alarms = new ArrayList<>(computed.alarms());
        for (int i = 0; i < targets.size(); i++) {
            Target target = targets.get(i);
            String name = target.output().name();
            List<?> records = i < delivery.records().size()
                    ? delivery.records().get(i)
                    : delivery.dropped().kept();
            StatefulSink.Context context = new StatefulSink.Context(
                    new BatchId(series() + name, plan.number()),
                    Instant.ofEpochMilli(plan.millis()),
                    target.watermark(intake, commit),
                    computed.isOver(),
                    "");
            try {
                SinkCall.write(target.output().sink(), context, before.sinks().get(name), records)
                        .ifPresent(kept -> {
                            sinks.put(name, kept);
                            target.alarmOf(kept).ifPresent(alarms::add);
                        });
            } catch (IOException e) {
                throw StreamLog.outage("its sink, with batch " + context.batch().token(), e);
            }
        }
        long written = delivery.records().stream().mapToLong(List::size).sum();
        return new Receipt(
                computed.batches(),
                before.counts().plus(computed.counts()).plus(new Receipt.Counts(written, 0, 0, 0, "")),
                sinks,
                alarms,
                Math.max(before.passed(), computed.passed()),
                computed.phase());
    }

    /** The receipt of this batch alone, before any sink has it. */
    public Receipt computed(BatchPlan plan, Intake intake, Commit commit, Dropped dropped) {
        List<String> losses = Stream.concat(
                        plan.sources().values().stream().flatMap(source -> source.losses().stream()),
                        dropped.losses().stream())
                .toList();
        losses.forEach(loss -> StreamLog.warn("Stream " + stream + " continues after an accepted loss: " + loss));
        return new Receipt(
                plan.number() + 1,
                new Receipt.Counts(0, dropped.late(), dropped.poison(), losses.size(), dropped.example()),
                Map.of(),
                alarmsOf(commit),
                commit.limited(intake.watermark(intake.watermarks().keySet())).time(),
                phaseAfter(plan, commit));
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
        Stream<Receipt.Alarm> byWatermark = operators.entrySet().stream()
                .map(operator -> new Receipt.Alarm(
                        operator.getValue(),
                        commit.partitions(operator.getKey()).stream()
                                .mapToLong(Partition::due)
                                .min()
                                .orElseThrow()))
                .filter(alarm -> alarm.time() != Watermark.END);
        Optional<Receipt.Alarm> byClock = commit.state().values().stream()
                .flatMap(List::stream)
                .flatMap(partition -> partition.firstClockTimer().stream())
                .min(Long::compare)
                .map(time -> new Receipt.Alarm(List.of(), time, true));
        return Stream.concat(byWatermark, byClock.stream()).toList();
    }
}
