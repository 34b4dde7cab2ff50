package io.akkord.stream.internal.task;

import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.time.Watermark;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes the sinks of a stream, and the outcome of a batch for them.
 *
 * @param mark identifies the stream since its first start or its last rewind
 * @param targets those of the job's outputs, and last that of the dead letters if there is one
 * @param operators the ids of the sources that feed each operator
 */
public record Outputs(String stream, String mark, List<Target> targets, Map<Integer, List<Integer>> operators) {

    /** @param sources the ids of those that feed the sink */
    public record Target(Job.Output output, List<Integer> sources) {
        public Optional<Receipt.Alarm> alarmOf(Receipt.SinkState kept) {
            return kept.state().awaitedWatermark().map(time -> new Receipt.Alarm(sources, time.toEpochMilli() - 1));
        }

        public Optional<Instant> watermark(Intake intake, Commit commit) {
            return commit.limited(intake.watermark(sources)).instant();
        }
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
