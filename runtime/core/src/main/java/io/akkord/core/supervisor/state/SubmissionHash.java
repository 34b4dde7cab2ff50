package io.akkord.core.supervisor.state;

import io.akkord.api.internal.OldData;
import io.akkord.core.await.Inheritance;
import io.akkord.core.graph.CapturedValues;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OldGraphs;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.packed.LayoutHeader;
import io.akkord.core.packed.Sha256;
import java.io.ByteArrayOutputStream;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Recognises a submission whose tasks are no longer stored. As in {@link io.akkord.core.graph.SegmentComparison}, the
 * version of an operation's code is not part of the content, and a lambda is known by its name or by its instructions.
 * Journals hold these hashes, so the hash of a segment must never change.
 *
 * @param byNames the hash with lambdas known by their generated names
 * @param byInstructions the hash with lambdas known by their instructions
 */
public record SubmissionHash(long byNames, long byInstructions) {

    public static SubmissionHash of(GraphSegment segment) {
        return of(segment, SegmentCodec::encode);
    }

    private static SubmissionHash of(GraphSegment segment, Function<GraphSegment, byte[]> format) {
        long byNames = Sha256.prefix(format.apply(bare(segment, row -> false)));
        return new SubmissionHash(
                byNames,
                segment.operationTable().stream().anyMatch(SubmissionHash::hasKnownInstructions)
                        ? Sha256.prefix(format.apply(bare(segment, SubmissionHash::hasKnownInstructions)))
                        : byNames);
    }

    /** Returns the hash of the submission that the name of a graph belongs to. */
    public static SubmissionHash ofFirstRun(GraphView state) {
        Inheritance earlier = state.inheritance();
        return earlier.hasEarlierRuns()
                ? new SubmissionHash(earlier.first().byNames(), earlier.first().byInstructions())
                : of(state.submission().segments().getFirst());
    }

    /** Whether a segment asks for the work of this hash, whichever release has computed it. */
    public boolean matches(GraphSegment segment) {
        return matches(of(segment))
                || OldData.find(OldGraphs.class)
                        .filter(old -> matches(of(segment, old::asHashed)))
                        .isPresent();
    }

    private boolean matches(SubmissionHash other) {
        return byNames == other.byNames || byInstructions == other.byInstructions;
    }

    private static boolean hasKnownInstructions(OperationSpec row) {
        return row.lambda() && CodeFingerprint.is(row.fingerprint());
    }

    private static GraphSegment bare(GraphSegment segment, Predicate<OperationSpec> byInstructions) {
        int[] offsets = new int[segment.taskCount() + 1];
        ByteArrayOutputStream literals = new ByteArrayOutputStream();
        for (int task = 0; task < segment.taskCount(); task++) {
            literals.writeBytes(withoutLayouts(segment.literalsOf(task)));
            offsets[task + 1] = literals.size();
        }
        return new GraphSegment(
                segment.firstTask(),
                segment.inputOffsets(),
                segment.inputs(),
                segment.operations(),
                segment.firstOperation(),
                segment.operationTable().stream()
                        .map(row -> withoutVersion(row, byInstructions.test(row)))
                        .toList(),
                segment.options(),
                segment.firstOptions(),
                segment.optionsTable(),
                offsets,
                literals.toByteArray(),
                segment.keyedTasks(),
                segment.keys(),
                segment.outputs(),
                segment.outputNames(),
                segment.inputParts(),
                new int[0]);
    }

    /** The names of members are no part of the content. */
    private static byte[] withoutLayouts(byte[] literals) {
        return LiteralBlock.encode(LiteralBlock.decode(literals).stream()
                .map(entry -> new LiteralBlock.Entry(entry.step(), entry.position(), LayoutHeader.strip(entry.value())))
                .toList());
    }

    private static OperationSpec withoutVersion(OperationSpec row, boolean byInstructions) {
        return new OperationSpec(
                row.kind(),
                row.identifyingClass(),
                byInstructions ? "" : row.methodName(),
                row.signature(),
                0,
                captured(row),
                byInstructions ? CodeFingerprint.identity(row.fingerprint()) : 0,
                false,
                row.steps());
    }

    /** Malformed bytes count as they are, so that their graph can be pruned like any other. */
    private static byte[] captured(OperationSpec row) {
        try {
            return CapturedValues.withoutLayouts(row).captured();
        } catch (IllegalArgumentException malformed) {
            return row.captured();
        }
    }
}
