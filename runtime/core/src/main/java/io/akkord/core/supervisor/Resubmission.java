package io.akkord.core.supervisor;

import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.SegmentComparison;
import io.akkord.core.graph.ValueComparison;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes what a client sends although the graph has it: a program that submits its graph again under its name, or opens one
 * again. What has the digest of what is there is the same. Of anything else the parts are collected and compared, so that
 * other content is refused by its first difference, and other versions of the same code are not. Nothing of this is recorded.
 */
final class Resubmission {

    private final GraphView state;
    private final ValueComparison values;
    private final List<byte[]> parts = new ArrayList<>();
    private long sequence;
    private boolean wanted;

    Resubmission(GraphView state, ValueComparison values) {
        this.values = values;
        this.state = state;
    }

    /** Takes a part; returns the index of the part that is wanted next, a very large one for none. */
    int part(long ofSequence, int index, byte[] bytes) {
        if (ofSequence != sequence || index == 0) {
            parts.clear();
            wanted = wanted && ofSequence == sequence;
            sequence = ofSequence;
        }
        if (index == parts.size()) {
            parts.add(bytes);
        }
        return wanted ? parts.size() : Integer.MAX_VALUE;
    }

    /** Closes what was sent again. */
    SubmissionReply close(long ofSequence, int count, long digest) {
        if (ofSequence == 0 && (digest == state.submission().digest() || isOfFirstRun(digest))) {
            parts.clear();
            return SubmissionReply.TAKEN;
        }
        if (ofSequence != sequence
                || parts.size() != count
                || SegmentCodec.digest(SegmentCodec.join(parts)) != digest) {
            sequence = ofSequence;
            wanted = true;
            parts.clear();
            return new SubmissionReply.Wanted(0);
        }
        SubmissionReply reception = compare(SegmentCodec.join(parts));
        wanted = false;
        parts.clear();
        return reception;
    }

    private boolean isOfFirstRun(long digest) {
        return state.inheritance().hasEarlierRuns()
                && digest == state.inheritance().first().digest();
    }

    private SubmissionReply compare(byte[] encoded) {
        GraphSegment given;
        try {
            given = SegmentCodec.decode(encoded);
        } catch (IllegalArgumentException malformed) {
            return new SubmissionReply.Refused("the graph is malformed: " + malformed.getMessage());
        }
        if (state.inheritance().hasEarlierRuns()
                && SubmissionHash.ofFirstRun(state).matches(given)) {
            return SubmissionReply.TAKEN;
        }
        List<GraphSegment> sent = state.submission().segments();
        return SubmissionReply.of(
                SegmentComparison.refusal(state.graphAsSent(), sent.get((int) sequence), given, values));
    }
}
