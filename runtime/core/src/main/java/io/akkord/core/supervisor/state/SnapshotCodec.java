package io.akkord.core.supervisor.state;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Ordering;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureCodec;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The state of a graph as bytes: every field in a fixed order, columns as differences. */
final class SnapshotCodec {

    /** As version 8, with the types of signals, the marks of calls, and retries. */
    static final int WITH_REPLAY = 9;

    /** As version 9, with the version of its writer and the time of its pause. */
    static final int WITH_ATTRIBUTES = 10;

    private static final int VERSION = WITH_ATTRIBUTES;

    /** As version 7, which has what tasks returned and called for, with waits, a schedule and passivation in its {@link SnapshotTail}. */
    static final int WITH_WAITS = 8;

    /** Knows no graphs that grow. */
    private static final int WITHOUT_GROWTH = 6;

    /** Knows no accepted code and no deaths. */
    private static final int OLDEST = 3;

    /** Marks options that a pool and a priority follow. */
    private static final int WITH_SHARING = 2;

    private SnapshotCodec() {}

    static byte[] encode(GraphTruth truth) {
        PackedWriter out = new PackedWriter();
        out.oneByte(VERSION).unsigned(truth.eventNumber).unsigned(truth.epoch).unsigned(truth.endedEpoch);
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
        SnapshotTail.write(out, truth);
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

    private static void copies(PackedReader in, SpeculativeCopies copies) {
        for (int task : in.ints()) {
            copies.put(task, new SpeculativeCopies.Copy((int) in.signed(), (int) in.signed(), (int) in.signed()));
        }
    }

    private static int[][] columns(TaskTable tasks) {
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

    private static void failure(PackedWriter out, GraphTruth truth) {
        out.signed(truth.failures.firstTask).signed(truth.failures.firstAttempt).text(truth.failures.firstNode);
        Failure failure = truth.failures.first;
        out.oneByte(failure == null ? 0 : 1);
        if (failure != null) {
            FailureCodec.write(out, failure);
        }
    }

    /**
     * Makes a state that knows nothing yet the one in the bytes.
     *
     * @throws IllegalArgumentException saying what is wrong, whatever the bytes are
     */
    static void decode(byte[] bytes, GraphTruth truth, SegmentApplier segments) {
        PackedReader in = new PackedReader(bytes);
        try {
            read(in, truth, segments);
        } catch (IllegalArgumentException explained) {
            throw explained;
        } catch (RuntimeException e) {
            // The tables are filled by the code that applies events, which trusts the numbers of tasks and calls.
            throw new IllegalArgumentException(
                    "the snapshot refers to a task, call or setting that does not exist, before byte " + in.position(),
                    e);
        }
    }

    private static void read(PackedReader in, GraphTruth truth, SegmentApplier segments) {
        int version = in.oneByte();
        if (version < OLDEST || version > VERSION) {
            throw new IllegalArgumentException(
                    "the snapshot has version " + version + ", this program reads " + OLDEST + " to " + VERSION
                            + "; use the program that wrote it, or delete the snapshot to replay all events");
        }
        long eventNumber = in.unsigned();
        truth.epoch = in.unsigned();
        truth.endedEpoch = in.unsigned();
        truth.submission.partsSequence = in.unsigned();
        for (int n = in.unsignedInt(); n > 0; n--) {
            truth.submission.parts.add(in.bytes());
        }
        truth.submission.digest = in.fixedLong();
        truth.submission.lastExtension = in.unsigned();
        options(in, truth);
        truth.sealed = in.oneByte() == 1;
        int outcome = in.oneByte();
        truth.outcome = outcome < 0 ? null : constant(GraphStatus.State.values(), outcome, "outcome");
        truth.message = in.text();
        truth.submittedMillis = in.unsigned();
        truth.endedMillis = in.unsigned();
        segments(in, version, truth, segments);
        truth.workers.readFrom(in);
        tasks(in, truth);
        failure(in, truth);
        SnapshotTail.read(in, truth, version);
        truth.eventNumber = eventNumber;
        truth.pending.clear();
    }

    private static void segments(PackedReader in, int version, GraphTruth truth, SegmentApplier segments) {
        List<GraphSegment> sent = new ArrayList<>();
        for (int n = in.unsignedInt(); n > 0; n--) {
            sent.add(SegmentCodec.decodeToAppend(in.bytes()));
        }
        if (version > WITHOUT_GROWTH) {
            GrowthSnapshot.read(in, sent, truth, segments);
        } else {
            sent.forEach(segments::append);
        }
    }

    private static void options(PackedReader in, GraphTruth truth) {
        int form = in.oneByte();
        if (form != 0) {
            truth.options = new GraphOptions(
                    Optional.empty(),
                    constant(ShardingStrategy.values(), in.oneByte(), "sharding strategy"),
                    constant(Ordering.values(), in.oneByte(), "ordering"),
                    constant(Durability.values(), in.oneByte(), "durability"),
                    in.oneByte() == 1,
                    in.oneByte() == 1,
                    in.signed(),
                    in.unsignedInt(),
                    Double.longBitsToDouble(in.fixedLong()));
        }
        if (form == WITH_SHARING) {
            truth.options = new GraphEvent.SharingSet(in.text(), (int) in.signed(), truth.weight(), "", 0)
                    .applyTo(truth.options());
        }
    }

    private static <T> T constant(T[] all, int number, String what) {
        if (number < 0 || number >= all.length) {
            throw new IllegalArgumentException("the snapshot has the unknown " + what + " " + number);
        }
        return all[number];
    }

    private static void tasks(PackedReader in, GraphTruth truth) {
        TaskTable tasks = truth.tasks;
        tasks.flags = in.bytes();
        tasks.places = in.bytes();
        tasks.attempts = in.ints();
        tasks.workers = in.ints();
        tasks.eventNumbers = in.ints();
        tasks.sizes = in.ints();
        tasks.digests = in.ints();
        tasks.openInputs = in.ints();
        tasks.openDependents = in.ints();
        requireWholeColumns(tasks);
        copies(in, truth.copies);
        truth.costs.runMicros = in.ints();
        truth.costs.bytes = in.ints();
        truth.costs.overallMicros = (int) in.signed();
        truth.counts.dispatchedEnd = in.unsignedInt();
        truth.counts.recorded = in.unsignedInt();
        truth.counts.failed = in.unsignedInt();
        truth.counts.queued = in.unsignedInt();
        truth.counts.reruns = in.unsignedInt();
        truth.counts.recomputed = in.unsignedInt();
        truth.counts.attemptsLost = in.unsignedInt();
        countHeld(truth);
    }

    private static void requireWholeColumns(TaskTable tasks) {
        if (tasks.flags.length != tasks.count
                || tasks.places.length != tasks.count
                || Arrays.stream(columns(tasks)).anyMatch(column -> column.length != tasks.count)) {
            throw new IllegalArgumentException(
                    "the snapshot has a column whose length is not that of its " + tasks.count + " tasks");
        }
    }

    private static void countHeld(GraphTruth truth) {
        for (int task = 0; task < truth.tasks.count; task++) {
            int worker = truth.tasks.workers[task];
            if (worker != TaskTable.NO_WORKER && !truth.tasks.has(task, TaskTable.DISPATCHED)) {
                truth.workers.changeHeld(worker, 1);
            }
        }
    }

    private static void failure(PackedReader in, GraphTruth truth) {
        truth.failures.firstTask = (int) in.signed();
        truth.failures.firstAttempt = (int) in.signed();
        truth.failures.firstNode = in.text();
        if (in.oneByte() == 1) {
            truth.failures.first = FailureCodec.read(in);
            if (truth.failures.firstAttempt < 0) {
                throw new IllegalArgumentException(
                        "the snapshot has a failure of the attempt " + truth.failures.firstAttempt);
            }
        }
    }
}
