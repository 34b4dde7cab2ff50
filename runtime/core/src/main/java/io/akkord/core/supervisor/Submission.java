package io.akkord.core.supervisor;

import io.akkord.api.Attributes;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;
import java.util.Optional;

/**
 * Decides on what clients send: parts of a graph, its submission, extensions, seal and cancel. Everything is idempotent:
 * a client that got no answer sends again.
 */
final class Submission {

    private final GraphView state;
    private final Recorder recorder;
    private final Resubmission again;
    private boolean refused;

    Submission(GraphView state, Recorder recorder, DeployPolicy deploys) {
        this.state = state;
        this.recorder = recorder;
        this.again = new Resubmission(state, deploys);
    }

    /** Takes a part; returns the index of the part that is wanted next. */
    int part(long sequence, int index, byte[] bytes) {
        if (isKnown(sequence)) {
            return again.part(sequence, index, bytes);
        }
        if (state.isEnded()) {
            return Integer.MAX_VALUE;
        }
        if (isEarly(sequence)) {
            return 0;
        }
        int have = sequence == state.submission().partsSequence()
                ? state.submission().parts().size()
                : 0;
        if (index != have && !isRestart(index, bytes)) {
            return have;
        }
        refused = false;
        recorder.record(new GraphEvent.GraphPart(sequence, index, bytes));
        return index + 1;
    }

    /** The first part again, because what had arrived was refused, or with another content: the parts begin anew. */
    private boolean isRestart(int index, byte[] bytes) {
        return index == 0
                && (refused || !Arrays.equals(bytes, state.submission().parts().getFirst()));
    }

    private boolean isKnown(long sequence) {
        return sequence == 0
                ? state.isSubmitted()
                : sequence <= state.submission().lastExtension();
    }

    /** What it follows has not arrived. */
    private boolean isEarly(long sequence) {
        return sequence > (state.isSubmitted() ? state.submission().lastExtension() + 1 : 0);
    }

    /** Closes the submission. */
    SubmissionReply submit(int parts, long digest, GraphOptions options, boolean open, long wallMillis, long life) {
        if (state.isSubmitted()) {
            return again.close(0, parts, digest);
        }
        if (state.isEnded()) {
            return refusal("the graph was cancelled before it was complete; submit under another name");
        }

        SubmissionReply reply =
                close(0, parts, digest, new GraphEvent.GraphSubmitted(parts, digest, options, open, wallMillis, life));
        if (state.isSubmitted()) {
            GraphEvent.SharingSet.after(options, wallMillis).ifPresent(recorder::record);
        }

        return reply;
    }

    /** Closes an extension. */
    SubmissionReply extend(long sequence, int parts, long digest) {
        if (isKnown(sequence)) {
            return again.close(sequence, parts, digest);
        }
        if (!state.isSubmitted() || state.isSealed() || state.isEnded()) {
            return refusal("the graph is " + (state.isSubmitted() ? "sealed" : "unknown")
                    + " and accepts no further tasks; open a new graph");
        }

        if (isEarly(sequence)) {
            return new SubmissionReply.Refused(
                    "extension " + sequence + " came before extension "
                            + (state.submission().lastExtension() + 1)
                            + (state.timeline().isFirst()
                                    ? "; send it again"
                                    : ", which the journal may have lost in a database failover; open the graph again, and repeat its submissions"));
        }
        return close(sequence, parts, digest, new GraphEvent.GraphExtended(sequence, parts, digest));
    }

    /** A graph that failed although none of its tasks did gives the cause of its failure instead of the usual reason. */
    private SubmissionReply refusal(String usual) {
        boolean failedItself =
                state.outcome() == GraphStatus.State.FAILED && state.failures().first() == null;
        return new SubmissionReply.Refused(failedItself ? "the graph has failed: " + state.message() : usual);
    }

    private SubmissionReply close(long sequence, int parts, long digest, GraphEvent event) {
        SubmissionReply reply = check(sequence, parts, digest).orElseGet(() -> SubmissionReply.of(tryRecord(event)));
        refused = reply instanceof SubmissionReply.Refused;
        return reply;
    }

    private Optional<SubmissionReply> check(long sequence, int parts, long digest) {
        int arrived = state.submission().partsSequence() == sequence
                ? state.submission().parts().size()
                : 0;
        if (parts != arrived) {
            return Optional.of(new SubmissionReply.Refused(
                    "of " + parts + " parts " + arrived + " have arrived; send the graph again"));
        }
        return SegmentCodec.digest(SegmentCodec.join(state.submission().parts())) == digest
                ? Optional.empty()
                : Optional.of(new SubmissionReply.Refused(
                        "the parts do not have the digest that was announced; send the graph again",
                        Attributes.NONE.with(AttributeKeys.MIXED_PARTS, true)));
    }

    /** Facts are applied as they are decided; a segment that does not fit the graph changes nothing and is refused. */
    private Optional<String> tryRecord(GraphEvent event) {
        try {
            recorder.record(event);
            return Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.of("the graph is malformed: " + malformed.getMessage());
        }
    }

    void seal(long sequence) {
        if (state.isSubmitted() && !state.isSealed() && !state.isEnded()) {
            recorder.record(new GraphEvent.GraphSealed(sequence));
        }
    }

    void cancel(String reason, long wallMillis) {
        if (!state.isEnded() && state.isBegun()) {
            recorder.record(new GraphEvent.GraphCancelled(reason, wallMillis));
            recorder.record(new GraphEvent.GraphCompleted(GraphStatus.State.CANCELLED, reason, wallMillis));
        }
    }
}
