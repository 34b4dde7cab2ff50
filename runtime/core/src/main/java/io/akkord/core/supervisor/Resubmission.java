package io.akkord.core.supervisor;

import io.akkord.core.graph.CodeComparison;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.SegmentComparison;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.SubmissionHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes what a client sends although the graph has it: a program that submits its graph again under its name, or opens one
 * again. What has the digest of what is there is the same. Of anything else the parts are collected and compared, so that
 * other content or code is refused by its first difference. Nothing of this is recorded.
 */
final class Resubmission {

    private final GraphView state;
    private final DeployPolicy deploys;
    private final List<byte[]> parts = new ArrayList<>();
    private long sequence;
    private boolean wanted;

    Resubmission(GraphView state, DeployPolicy deploys) {
        this.deploys = deploys;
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
        GraphSegment sent = state.submission().segments().get((int) sequence);
        return SubmissionReply.of(SegmentComparison.refusal(state.graphAsSent(), sent, given, deploys.values())
                .or(() -> otherCode(sent, given)));
    }

    private Optional<String> otherCode(GraphSegment sent, GraphSegment given) {
        if ((deploys.acceptsChangedCode() && !state.isEnded())
                || (state.hasReplacedCode()
                        && state.graph().program().hash().equals(given.program().hash()))) {
            return Optional.empty();
        }
        return CodeComparison.difference(sent, given, state.acceptedCode())
                .map(difference -> "the name is already used by another version of this graph: " + difference
                        + ". Choose another name, or delete the graph to run it anew. "
                        + (state.isEnded()
                                ? "Session.attach gives the earlier result"
                                : "To let it go on, attach to it and accept the change"));
    }
}
