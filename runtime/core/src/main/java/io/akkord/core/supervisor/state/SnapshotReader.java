package io.akkord.core.supervisor.state;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Ordering;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.internal.OldData;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.core.await.Inheritance;
import io.akkord.core.graph.FormatVersion;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OldGraphs;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.FailureCodec;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.Timeline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads the state of a graph that {@link SnapshotWriter} has written. */
final class SnapshotReader {

    private SnapshotReader() {}

    private static void copies(PackedReader in, SpeculativeCopies copies) {
        for (int task : in.ints()) {
            copies.put(task, new SpeculativeCopies.Copy((int) in.signed(), (int) in.signed(), (int) in.signed()));
        }
    }

    /**
     * Makes a state that knows nothing yet the one in the bytes.
     *
     * @throws IllegalArgumentException saying what is wrong, whatever the bytes are
     */
    static void decode(byte[] bytes, GraphTruth truth, SegmentApplier segments) {
        PackedReader in = new PackedReader(inPresentFormat(bytes));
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

    private static byte[] inPresentFormat(byte[] snapshot) {
        int format = new PackedReader(snapshot).oneByte();
        if (format < 1 || format > SnapshotWriter.FORMAT) {
            throw new IllegalArgumentException(
                    "the snapshot has format " + format + ", and this program has " + SnapshotWriter.FORMAT
                            + "; use the program that wrote it, or delete the snapshot to replay all events");
        }
        return format == SnapshotWriter.FORMAT
                ? snapshot
                : OldData.require(OldGraphs.class, "the snapshot").convertSnapshot(snapshot);
    }

    private static void read(PackedReader in, GraphTruth truth, SegmentApplier segments) {
        in.oneByte();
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
        segments(in, truth, segments);
        truth.workers.readFrom(in);
        tasks(in, truth);
        failure(in, truth);
        codeAndDeaths(in, truth);
        history(in, truth);
        waits(in, truth);
        replay(in, truth);
        operation(in, truth);
        truth.eventNumber = eventNumber;
        truth.pending.clear();
    }

    private static void segments(PackedReader in, GraphTruth truth, SegmentApplier segments) {
        List<GraphSegment> sent = new ArrayList<>();
        for (int n = in.unsignedInt(); n > 0; n--) {
            sent.add(SegmentCodec.decodeToAppend(in.bytes()));
        }
        GrowthSnapshot.read(in, sent, truth, segments);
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
        if (form == SnapshotWriter.WITH_SHARING) {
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
                || Arrays.stream(SnapshotWriter.columns(tasks)).anyMatch(column -> column.length != tasks.count)) {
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

    static TaskFailures.Entry failure(PackedReader in) {
        return new TaskFailures.Entry(in.unsignedInt(), in.text(), FailureCodec.read(in));
    }

    private static void codeAndDeaths(PackedReader in, GraphTruth truth) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            truth.code.accept(truth.graph, in.unsignedInt(), in.fixedLong());
        }
        for (int task : in.ints()) {
            for (int n = in.unsignedInt(); n > 0; n--) {
                truth.deaths.add(
                        task, new DeathsByTask.Death(in.unsignedInt(), in.unsignedInt(), in.text(), in.unsigned()));
            }
        }
    }

    private static void history(PackedReader in, GraphTruth truth) {
        for (int task : in.ints()) {
            truth.failures.add(task, failure(in));
        }
        truth.historyStart.set(in.unsigned(), in.unsigned());
        truth.life = in.fixedLong();
        for (int n = in.unsignedInt(); n > 0; n--) {
            truth.haltedLate.put((int) in.signed(), in.unsignedInt());
        }
    }

    private static void waits(PackedReader in, GraphTruth truth) {
        truth.waits.readFrom(in);
        truth.schedule.readFrom(in);
        if (in.oneByte() == 1) {
            truth.passivation = Optional.of(new GraphEvent.GraphPassivated(in.signed(), in.text()));
        }
    }

    private static void replay(PackedReader in, GraphTruth truth) {
        truth.marks.readFrom(in);
        truth.retries.readFrom(in);
        truth.cleanUps.readFrom(in);
        truth.exposed.readFrom(in);
        Optional.of(in.text()).filter(hash -> !hash.isEmpty()).ifPresent(hash -> truth.code.replace(truth.graph, hash));
        truth.workers.forgetBefore(in.unsignedInt());
        for (int n = in.unsignedInt(); n > 0; n--) {
            truth.failures.contained.put(in.unsignedInt(), failure(in));
        }
    }

    private static void operation(PackedReader in, GraphTruth truth) {
        truth.pause = in.text();
        truth.retries.readRestFrom(in);
        int writer = in.unsignedInt();
        if (writer > FormatVersion.CURRENT) {
            throw new IllegalArgumentException(
                    "the snapshot was written in version " + writer + "; use the program that wrote it");
        }
        truth.pausedMillis = in.signed();
        truth.schedule.readRestFrom(in);
        truth.calls().readResetsFrom(in);
        if (!in.atEnd()) {
            truth.inherit(Inheritance.readFrom(in));
        }
        if (!in.atEnd()) {
            truth.timeline = Timeline.readFrom(in);
        }
    }
}
