package io.akkord.core.supervisor.state;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.await.Inheritance;
import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.FormatVersion;
import io.akkord.core.graph.FormerFormats;
import io.akkord.core.message.FailureCodec;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.Timeline;
import java.util.List;
import java.util.Optional;

/** What snapshots of versions from 4 on have behind what those of version 3 have. */
final class SnapshotTail {

    private SnapshotTail() {}

    static void write(PackedWriter out, GraphTruth truth) {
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
        failures(out, truth.failures);
        out.unsigned(truth.historyStart.last())
                .unsigned(truth.historyStart.first())
                .fixedLong(truth.life);
        out.unsigned(truth.haltedLate.size());
        truth.haltedLate.forEach((vertex, flags) -> out.signed(vertex).unsigned(flags));
        truth.waits.writeTo(out);
        truth.schedule.writeTo(out);
        out.oneByte(truth.passivation.isPresent() ? 1 : 0);
        truth.passivation.ifPresent(event -> out.signed(event.untilMillis()).text(event.waitsFor()));
        truth.marks.writeTo(out);
        truth.retries.writeTo(out);
        truth.cleanUps.writeTo(out);
        truth.exposed.writeTo(out);
        out.text(truth.code.replacement()).unsigned(truth.workers.firstKnown());
        out.unsigned(truth.failures.contained.size());
        truth.failures.contained.forEach((task, entry) -> write(out.unsigned(task), entry));
        truth.retries.writeRestTo(out.text(truth.pause));
        // Older formats do not keep the time of a pause that is over, so equal states would differ in it.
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

    private static WaitTable.Format formatOfWaits(int version) {
        if (version >= SnapshotCodec.WITH_ATTRIBUTES) {
            return WaitTable.Format.WITH_RUNS;
        }
        return version >= SnapshotCodec.WITH_REPLAY ? WaitTable.Format.WITH_TYPES : WaitTable.Format.PLAIN;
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

    static TaskFailures.Entry failure(PackedReader in) {
        return new TaskFailures.Entry(in.unsignedInt(), in.text(), FailureCodec.read(in));
    }

    static void read(PackedReader in, GraphTruth truth, int version) {
        if (version >= 4) {
            codeAndDeaths(in, truth);
        }
        if (version >= 5) {
            for (int task : in.ints()) {
                truth.failures.add(task, failure(in));
            }
            truth.historyStart.set(in.unsigned(), in.unsigned());
        } else if (truth.failures.first != null) {
            truth.failures.add(
                    truth.failures.firstTask,
                    new TaskFailures.Entry(
                            truth.failures.firstAttempt, truth.failures.firstNode, truth.failures.first));
        }
        if (version >= 6) {
            truth.life = in.fixedLong();
        }
        for (int n = version >= 6 && !in.atEnd() ? in.unsignedInt() : 0; n > 0; n--) {
            truth.haltedLate.put((int) in.signed(), in.unsignedInt());
        }
        if (version >= SnapshotCodec.WITH_WAITS) {
            truth.waits.readFrom(in, formatOfWaits(version));
            truth.schedule.readFrom(in);
            if (in.oneByte() == 1) {
                truth.passivation = Optional.of(new GraphEvent.GraphPassivated(in.signed(), in.text()));
            }
        }
        if (version >= SnapshotCodec.WITH_REPLAY) {

            truth.marks.readFrom(in);
            truth.retries.readFrom(in);
            truth.cleanUps.readFrom(in);
            truth.exposed.readFrom(in);
            Optional.of(in.text())
                    .filter(hash -> !hash.isEmpty())
                    .ifPresent(hash -> truth.code.replace(truth.graph, hash));
            truth.workers.forgetBefore(in.unsignedInt());
            for (int n = in.unsignedInt(); n > 0; n--) {
                truth.failures.contained.put(in.unsignedInt(), failure(in));
            }
            if (!in.atEnd()) {
                truth.pause = in.text();
                truth.retries.readRestFrom(in);
            }
        }
        if (version >= SnapshotCodec.WITH_ATTRIBUTES) {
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
        } else {
            truth.pausedMillis = FormerFormats.pausedMillis(truth.pause);
        }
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
}
