package io.akkord.legacy.graph;

import io.akkord.api.TaskOptions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Earlier releases hashed a segment in the oldest format that knew all that it used. Pruned names have such hashes. */
final class HashedSegments {

    private static final int WITH_EFFECTS = 3;
    private static final int WITH_GROWTH = 4;
    private static final int WITH_RETRIED_TYPES = 5;

    private HashedSegments() {}

    /** The segment has no program and no merged tasks. */
    static byte[] encode(GraphSegment segment) {
        int format = IntStream.concat(
                        segment.operationTable().stream().mapToInt(HashedSegments::formatOf),
                        segment.optionsTable().stream().mapToInt(HashedSegments::formatOf))
                .reduce(
                        segment.inputParts().length > 0 ? SegmentReader.WITH_PARTS : SegmentReader.WITH_EXPECTATIONS,
                        Math::max);
        // The present format ends with the columns of parts and of merged tasks. Each takes one byte if it is empty.
        byte[] present = SegmentCodec.encode(segment);
        int columns = format >= SegmentReader.WITH_MERGED ? 0 : format >= SegmentReader.WITH_PARTS ? 1 : 2;
        byte[] hashed = Arrays.copyOf(present, present.length - columns);
        hashed[0] = (byte) format;
        return hashed;
    }

    private static int formatOf(OperationSpec row) {
        return switch (row.kind()) {
            case EXCHANGE, GROW_FROM_PARTS -> SegmentReader.WITH_MERGED;
            case AWAIT -> SegmentReader.WITH_PARTS;
            case GROW -> WITH_GROWTH;
            default -> row.kind().chooses() ? SegmentReader.WITH_MERGED : SegmentReader.WITH_EXPECTATIONS;
        };
    }

    private static int formatOf(TaskOptions row) {
        if (!row.limits().isEmpty()) {
            return SegmentReader.WITH_PARTS;
        }
        if (!row.retry().onlyTypes().isEmpty() || !row.retry().exceptTypes().isEmpty()) {
            return WITH_RETRIED_TYPES;
        }
        return row.effect() ? WITH_EFFECTS : SegmentReader.WITH_EXPECTATIONS;
    }
}
