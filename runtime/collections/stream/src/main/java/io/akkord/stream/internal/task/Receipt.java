package io.akkord.stream.internal.task;

import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.time.Watermark;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What is known once a batch is written.
 *
 * @param batches the number of batches that are written
 * @param sinks what stateful sinks have returned, by the name of their output
 * @param alarms when operators or sinks have work without a new record
 * @param passed all results before this time are written
 */
public record Receipt(
        long batches, Counts counts, Map<String, SinkState> sinks, List<Alarm> alarms, long passed, Phase phase) {

    public static final Receipt NONE =
            new Receipt(0, Counts.NONE, Map.of(), List.of(), Watermark.NO_TIME, Phase.RUNNING);

    public enum Phase {
        RUNNING,
        /** Operators have left work for the next batch, so nothing more is read for now. */
        BEHIND,
        STOPPED,
        ENDED,

        /** A sink is behind, and the outbox knows the phase of the batches. */
        UNDELIVERED,

        /** The stream runs, and the dead letters of rejected records wait for the end of the round. */
        REJECTED;

        public boolean isOver() {
            return this == STOPPED || this == ENDED;
        }

        public Phase restarted() {
            return this == STOPPED ? RUNNING : this;
        }
    }

    /** @param example describes a record that was dropped recently */
    public record Counts(long written, long late, long poison, long losses, String example) {
        public static final Counts NONE = new Counts(0, 0, 0, 0, "");

        public Counts plus(Counts later) {
            return new Counts(
                    written + later.written,
                    late + later.late,
                    poison + later.poison,
                    losses + later.losses,
                    later.example.isEmpty() ? example : later.example);
        }
    }

    /** @param next the batch that follows the one for which the sink has returned this */
    public record SinkState(String name, BatchId next, StatefulSink.State state) {}

    /** There is work when the watermarks of all these sources have passed the time, or when the clock has reached it. */
    public record Alarm(List<Integer> sources, long time, boolean isByClock) {

        public Alarm(List<Integer> sources, long time) {
            this(sources, time, false);
        }

        boolean isDue(Intake expected, long nowMillis) {
            return isByClock
                    ? time <= nowMillis
                    : sources.stream()
                            .allMatch(source -> expected.watermark(source).time() > time);
        }
    }

    public boolean isOver() {
        return phase.isOver();
    }

    public Receipt withPhase(Phase other) {
        return new Receipt(batches, counts, sinks, alarms, passed, other);
    }

    boolean isDue(Intake expected, long nowMillis) {
        return alarms.stream().anyMatch(alarm -> alarm.isDue(expected, nowMillis))
                || sinks.values().stream()
                        .flatMap(sink -> sink.state().flushAt().stream())
                        .anyMatch(time -> time.toEpochMilli() <= nowMillis);
    }

    /** As {@link #restarted()}, without the states of the outputs that the job no longer has. */
    public Receipt restarted(Job job) {
        Map<String, SinkState> kept = new TreeMap<>(sinks);
        kept.keySet().retainAll(job.allOutputs().stream().map(Job.Output::name).toList());
        return new Receipt(batches, counts, kept, alarms, passed, phase).restarted();
    }

    /** The receipt with which a stream is started again. Its alarms may not fit the new program, so a batch is due at once. */
    public Receipt restarted() {
        return new Receipt(batches, counts, sinks, List.of(new Alarm(List.of(), 0)), passed, phase.restarted());
    }
}
