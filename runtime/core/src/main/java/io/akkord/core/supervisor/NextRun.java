package io.akkord.core.supervisor;

import io.akkord.api.GraphOptions;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.await.Inheritance;
import io.akkord.core.await.KeptAnswer;
import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.packed.Sha256;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.SubmissionHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A run that is to replace the present one. It is recorded in one commit, so each signal is in exactly one of the two runs.
 *
 * @param signals the signals that it begins with, and the ids that it remembers
 */
public record NextRun(GraphSegment tasks, WaitTable signals, ExposedValues exposed, Map<Long, KeptAnswer> answers) {

    private static final int PIECE = 128 << 10;

    /** @param firstStored a number that no stored value of the graph has had */
    public List<GraphEvent> events(GraphView present, int firstStored, long wallMillis) {
        List<GraphEvent> events = new ArrayList<>();
        events.add(new GraphEvent.RunBegan(present.eventNumber() + 1, present.epoch(), wallMillis));
        List<byte[]> pieces = SegmentCodec.parts(inherited(present, firstStored), PIECE);
        for (int index = 0; index < pieces.size(); index++) {
            events.add(new GraphEvent.RunInherited(pieces.get(index), index == pieces.size() - 1));
        }
        byte[] encoded = SegmentCodec.encode(tasks);
        List<byte[]> parts = SegmentCodec.parts(encoded, PIECE);
        for (int index = 0; index < parts.size(); index++) {
            events.add(new GraphEvent.GraphPart(0, index, parts.get(index)));
        }
        events.add(new GraphEvent.GraphSubmitted(
                parts.size(), SegmentCodec.digest(encoded), present.options(), false, wallMillis, lifeAfter(present)));
        GraphEvent.SharingSet.after(present.options(), wallMillis).ifPresent(events::add);
        return events;
    }

    private byte[] inherited(GraphView present, int firstStored) {
        PackedWriter out = new PackedWriter();
        long retiredLife = Stragglers.mayExist(present) ? present.life() : 0;
        new Inheritance(present.inheritance().run() + 1, firstSubmission(present), retiredLife, firstStored, answers)
                .writeTo(out);
        signals.writeTo(out);
        exposed.writeTo(out);
        return out.toBytes();
    }

    private static Inheritance.FirstSubmission firstSubmission(GraphView present) {
        if (present.inheritance().hasEarlierRuns()) {
            return present.inheritance().first();
        }
        SubmissionHash hash = SubmissionHash.ofFirstRun(present);
        return new Inheritance.FirstSubmission(present.submission().digest(), hash.byNames(), hash.byInstructions());
    }

    /** A run that begins again, because the journal has lost its beginning, gets the effect tokens that it had. */
    private static long lifeAfter(GraphView present) {
        return Sha256.prefix(new PackedWriter()
                        .fixedLong(present.life())
                        .unsigned(present.inheritance().run())
                        .toBytes())
                | 1;
    }

    /** Returns why a graph cannot begin with these tasks. */
    public static Optional<String> refusal(byte[] encoded) {
        try {
            GraphState trial = new GraphState();
            trial.apply(new GraphEvent.GraphPart(0, 0, encoded));
            trial.apply(new GraphEvent.GraphSubmitted(1, 0, GraphOptions.DEFAULT, false, 0, 0));
            return trial.view().submission().segments().getFirst().outputs().length == 1 && trial.taskCount() > 0
                    ? Optional.empty()
                    : Optional.of("the next run must have exactly one output");
        } catch (IllegalArgumentException malformed) {
            return Optional.of("the next run is malformed: " + malformed.getMessage());
        }
    }

    /** The run that a signal has asked for. It belongs to the owner of this run, and inherits only its answers. */
    public static NextRun requested(GraphView state, GraphSegment tasks, WaitTable signals) {
        return new NextRun(
                tasks.withProgram(tasks.program().ownedAs(state.graph().program())),
                signals,
                state.exposed().onlyAnswers(),
                Map.of());
    }
}
