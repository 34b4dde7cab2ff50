package io.akkord.core.supervisor.state;

import io.akkord.api.GraphOptions;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.FormatVersion;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureCodec;
import java.util.Arrays;
import java.util.List;

/** Writes the state of a graph as bytes: every field in a fixed order, columns as differences. */
final class SnapshotWriter {

    static final int FORMAT = 10;

    /** Marks options that a pool and a priority follow. */
    static final int WITH_SHARING = 2;

    private SnapshotWriter() {}

    static byte[] encode(GraphTruth truth) {
        PackedWriter out = new PackedWriter();
        out.oneByte(FORMAT).unsigned(truth.eventNumber).unsigned(truth.epoch).unsigned(truth.endedEpoch);
        out.unsigned(truth.submission.partsSequence).unsigned(truth.submission.parts.size());
        truth.submission.parts.forEach(out::bytes);
        out.fixedLong(truth.submission.digest).unsigned(truth.submission.lastExtension);
        options(out, truth);
        out.oneByte(truth.sealed ? 1 : 0);
        out.oneByte(truth.outcome == null ? -1 : truth.outcome.ordinal()).text(truth.message);
        out.unsigned(truth.submittedMillis).unsigned(truth.endedMillis);
        out.unsigned(truth.submission.segments.size());
        truth.submission.segments.forEach(segment -> out.bytes(SegmentCodec.encode(segment)));
        GrowthSnapshot.write(out, truth);
        truth.workers.writeTo(out);
        tasks(out, truth);
        failure(out, truth);
        codeAndDeaths(out, truth);
        history(out, truth);
        waits(out, truth);
        replay(out, truth);
        operation(out, truth);
        return out.toBytes();
    }

    private static void options(PackedWriter out, GraphTruth truth) {
        GraphOptions options = truth.options;
        boolean hasSharing = truth.pool().isPresent() || truth.priority() != 0;
        out.oneByte(hasSharing ? WITH_SHARING : (options == null ? 0 : 1));
        if (options != null) {
            out.oneByte(options.sharding().ordinal())
                    .oneByte(options.ordering().ordinal())
                    .oneByte(options.durability().ordinal())
                    .oneByte(options.failFast() ? 1 : 0)
                    .oneByte(options.fuse() ? 1 : 0)
                    .signed(options.seed())
                    .unsigned(options.weight())
                    .fixedLong(Double.doubleToLongBits(options.speculation()));
        }
        if (hasSharing) {
            out.text(truth.pool().orElse("")).signed(truth.priority());
        }
    }

    private static void tasks(PackedWriter out, GraphTruth truth) {
        TaskTable tasks = truth.tasks;
        int count = tasks.count;
        out.bytes(Arrays.copyOf(tasks.flags, count)).bytes(Arrays.copyOf(tasks.places, count));
        for (int[] column : columns(tasks)) {
            out.ints(Arrays.copyOf(column, count));
        }
        copies(out, truth.copies);
        out.ints(truth.costs.runMicros).ints(truth.costs.bytes).signed(truth.costs.overallMicros);
        out.unsigned(truth.counts.dispatchedEnd)
                .unsigned(truth.counts.recorded)
                .unsigned(truth.counts.failed)
                .unsigned(truth.counts.queued);
        out.unsigned(truth.counts.reruns).unsigned(truth.counts.recomputed).unsigned(truth.counts.attemptsLost);
    }

    private static void copies(PackedWriter out, SpeculativeCopies copies) {
        int[] tasks = copies.tasks();
        out.ints(tasks);
        for (int task : tasks) {
            SpeculativeCopies.Copy copy = copies.require(task);
            out.signed(copy.firstAttempt()).signed(copy.worker()).signed(copy.attempt());
        }
    }

    private static void failure(PackedWriter out, GraphTruth truth) {
        out.signed(truth.failures.firstTask).signed(truth.failures.firstAttempt).text(truth.failures.firstNode);
        Failure failure = truth.failures.first;
        out.oneByte(failure == null ? 0 : 1);
        if (failure != null) {
            FailureCodec.write(out, failure);
        }
    }

    private static void codeAndDeaths(PackedWriter out, GraphTruth truth) {
        out.unsigned(truth.code.all().size());
        truth.code
                .all()
                .forEach((operation, fingerprint) -> out.unsigned(operation).fixedLong(fingerprint));
        out.ints(truth.deaths.tasks());
        for (int task : truth.deaths.tasks()) {
            List<DeathsByTask.Death> deaths = truth.deaths.require(task);
            out.unsigned(deaths.size());
            deaths.forEach(death -> out.unsigned(death.worker())
                    .unsigned(death.attempt())
                    .text(death.how())
                    .unsigned(death.wallMillis()));
        }
    }

    private static void history(PackedWriter out, GraphTruth truth) {
        failures(out, truth.failures);
        out.unsigned(truth.historyStart.last())
                .unsigned(truth.historyStart.first())
                .fixedLong(truth.life);
        out.unsigned(truth.haltedLate.size());
        truth.haltedLate.forEach((vertex, flags) -> out.signed(vertex).unsigned(flags));
    }

    private static void waits(PackedWriter out, GraphTruth truth) {
        truth.waits.writeTo(out);
        truth.schedule.writeTo(out);
        out.oneByte(truth.passivation.isPresent() ? 1 : 0);
        truth.passivation.ifPresent(event -> out.signed(event.untilMillis()).text(event.waitsFor()));
    }

    private static void replay(PackedWriter out, GraphTruth truth) {
        truth.marks.writeTo(out);
        truth.retries.writeTo(out);
        truth.cleanUps.writeTo(out);
        truth.exposed.writeTo(out);
        out.text(truth.code.replacement()).unsigned(truth.workers.firstKnown());
        out.unsigned(truth.failures.contained.size());
        truth.failures.contained.forEach((task, entry) -> write(out.unsigned(task), entry));
    }

    /** What operators have done to the graph, and what it keeps of its earlier runs. */
    private static void operation(PackedWriter out, GraphTruth truth) {
        truth.retries.writeRestTo(out.text(truth.pause));
        // The time of a pause that is over is no part of the state.
        out.unsigned(FormatVersion.CURRENT).signed(truth.pause.isEmpty() ? 0 : truth.pausedMillis);
        truth.schedule.writeRestTo(out);
        truth.calls().writeResetsTo(out);
        if (truth.inheritance.hasEarlierRuns() || truth.timeline.hasBranched()) {
            truth.inheritance.writeTo(out);
        }
        if (truth.timeline.hasBranched()) {
            truth.timeline.writeTo(out);
        }
    }

    private static void failures(PackedWriter out, TaskFailures failures) {
        int[] tasks = failures.tasks();
        out.ints(tasks);
        for (int task : tasks) {
            write(out, failures.require(task));
        }
    }

    static void write(PackedWriter out, TaskFailures.Entry entry) {
        out.unsigned(entry.attempt()).text(entry.node());
        FailureCodec.write(out, entry.failure());
    }

    static int[][] columns(TaskTable tasks) {
        return new int[][] {
            tasks.attempts,
            tasks.workers,
            tasks.eventNumbers,
            tasks.sizes,
            tasks.digests,
            tasks.openInputs,
            tasks.openDependents
        };
    }
}
