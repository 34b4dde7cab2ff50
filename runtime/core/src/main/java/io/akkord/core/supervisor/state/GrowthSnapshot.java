package io.akkord.core.supervisor.state;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.growth.Decided;
import java.util.List;

/** What the snapshot of a graph that grows from inside has behind the segments of its client. */
final class GrowthSnapshot {

    private static final int RETURNED = 0;
    private static final int CALLED = 1;
    private static final int DECIDED = 2;

    private GrowthSnapshot() {}

    static void write(PackedWriter out, GraphTruth truth) {
        out.unsigned(truth.submission.growths.size());
        for (SubmittedParts.Grown grown : truth.submission.growths) {
            CallId call = grown.call();
            out.unsigned(grown.task()).bytes(grown.tasks()).unsigned(grown.after());
            Decided decision = grown.decision();
            if (call != null) {
                out.oneByte(CALLED).fixedLong(call.high()).fixedLong(call.low()).unsigned(call.nth());
            } else if (decision != null) {
                out.oneByte(DECIDED).signed(decision.input());
            } else {
                out.oneByte(RETURNED);
            }
        }
        out.unsigned(truth.failures.ofCalls.size());
        truth.failures.ofCalls.forEach(
                (call, failed) -> SnapshotWriter.write(out.unsigned(call).unsigned(failed.task()), failed.entry()));
    }

    /** Appends what was sent and what has grown, in the order in which it came. */
    static void read(PackedReader in, List<GraphSegment> sent, GraphTruth truth, SegmentApplier segments) {
        int next = 0;
        for (int n = in.unsignedInt(); n > 0; n--) {
            int task = in.unsignedInt();
            byte[] tasks = in.bytes();
            for (int after = in.unsignedInt(); next < after; next++) {
                segments.append(sent.get(next));
            }
            int origin = in.oneByte();
            if (origin == RETURNED) {
                segments.grow(task, tasks);
            } else if (origin == DECIDED) {
                segments.decide(new Decided(~task, (int) in.signed(), tasks));
            } else {
                segments.call(new CallId(task, in.fixedLong(), in.fixedLong(), in.unsignedInt()), tasks);
            }
        }
        sent.subList(next, sent.size()).forEach(segments::append);
        for (int n = in.unsignedInt(); n > 0; n--) {
            truth.failures.ofCalls.put(
                    in.unsignedInt(), new TaskFailures.OfCall(in.unsignedInt(), SnapshotReader.failure(in)));
        }
    }
}
