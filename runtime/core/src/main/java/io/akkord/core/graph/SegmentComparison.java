package io.akkord.core.graph;

import io.akkord.core.packed.LayoutHeader;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Whether a segment asks for the same work as one that a graph has already: the same operations on the same inputs under
 * the same names. The versions of the operations are left to {@link CodeComparison}. Both must continue graphs that were the same
 * before them, so that rows and task numbers mean the same.
 */
public final class SegmentComparison {

    private final CompiledGraph graph;
    private final GraphSegment known;
    private final GraphSegment given;
    private final ValueComparison values;

    private SegmentComparison(CompiledGraph graph, GraphSegment known, GraphSegment given, ValueComparison values) {
        this.values = values;
        this.graph = graph;
        this.known = known;
        this.given = given;
    }

    /**
     * What the second is told that comes under the name of the first: the first difference; empty if there is none.
     *
     * @param graph that has {@code known}
     * @param values compares values whose classes may have changed in between
     */
    public static Optional<String> refusal(
            CompiledGraph graph, GraphSegment known, GraphSegment given, ValueComparison values) {
        return new SegmentComparison(graph, known, given, values)
                .firstDifference()
                .map(difference -> "the name is already used by a different graph: "
                        + values.causeOfDifference(known, given).orElse(difference)
                        + ". A name identifies the first graph that was submitted under it; choose another name");
    }

    private Optional<String> firstDifference() {
        if (known.firstTask() != given.firstTask()
                || known.firstOperation() != given.firstOperation()
                || known.firstOptions() != given.firstOptions()) {
            return Optional.of("what was submitted before it differs");
        }
        int both = Math.min(known.taskCount(), given.taskCount());
        for (int i = 0; i < both; i++) {
            String difference = differenceOf(i);
            if (!difference.isEmpty()) {
                return Optional.of("task " + name(given, i) + " " + difference);
            }
        }
        if (known.taskCount() != given.taskCount()) {
            boolean isGone = known.taskCount() > both;
            return Optional.of("task " + name(isGone ? known : given, both) + " is only in the "
                    + (isGone ? "existing graph" : "new graph"));
        }
        return known.outputNames().equals(given.outputNames()) && Arrays.equals(known.outputs(), given.outputs())
                ? Optional.empty()
                : Optional.of("its outputs are " + some(given.outputNames()) + ", not " + some(known.outputNames()));
    }

    private String differenceOf(int i) {
        String ofFunction = differenceOf(known.operations()[i], given.operations()[i]);
        if (!ofFunction.isEmpty()) {
            return ofFunction;
        }
        if (!name(known, i).equals(name(given, i))) {
            return "had the key " + name(known, i);
        }
        if (!isSameLiterals(i)) {
            return "has " + otherArgument(i);
        }
        if (!Arrays.equals(inputs(known, i), inputs(given, i))) {
            return "reads the results of other tasks";
        }
        if (!Arrays.equals(known.partsOf(i), given.partsOf(i))) {
            return "reads other parts of its inputs";
        }
        return isSameOptions(i) ? "" : "has different options";
    }

    private String differenceOf(int knownRow, int givenRow) {
        OperationSpec before = operationAt(known, knownRow);
        OperationSpec now = operationAt(given, givenRow);
        for (int step = 0; step < Math.min(before.steps().length, now.steps().length); step++) {
            String difference = differenceOf(before.steps()[step], now.steps()[step]);
            if (!difference.isEmpty()) {
                return difference;
            }
        }
        if (knownRow != givenRow || !isSameFunction(before, now)) {
            return now.displayName().equals(before.displayName())
                    ? "calls another function, or the same function with other values"
                    : "calls " + now.displayName() + ", not " + before.displayName();
        }
        return isSameCaptured(before, now) ? "" : "has captured different values";
    }

    private OperationSpec operation(GraphSegment segment, int i) {
        return operationAt(segment, segment.operations()[i]);
    }

    /** The rows of earlier segments are the graph's. */
    private OperationSpec operationAt(GraphSegment segment, int row) {
        return row < segment.firstOperation()
                ? graph.operationAt(row)
                : segment.operationTable().get(row - segment.firstOperation());
    }

    private static boolean isSameFunction(OperationSpec a, OperationSpec b) {
        return a.kind() == b.kind()
                && a.identifyingClass().equals(b.identifyingClass())
                && (a.methodName().equals(b.methodName())
                        || (a.lambda()
                                && b.lambda()
                                && CodeFingerprint.haveSameInstructions(a.fingerprint(), b.fingerprint())))
                && a.signature().equals(b.signature())
                && Arrays.equals(a.steps(), b.steps());
    }

    private boolean isSameCaptured(OperationSpec before, OperationSpec now) {
        try {
            return Arrays.equals(before.captured(), now.captured())
                    || areSame(CapturedValues.of(before), CapturedValues.of(now), this::isSameValue);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private boolean isSameLiterals(int i) {
        return Arrays.equals(known.literalsOf(i), given.literalsOf(i))
                || areSame(
                        LiteralBlock.decode(known.literalsOf(i)),
                        LiteralBlock.decode(given.literalsOf(i)),
                        (before, now) -> before.step() == now.step()
                                && before.position() == now.position()
                                && isSameValue(before.value(), now.value()));
    }

    private static <T> boolean areSame(List<T> before, List<T> now, BiPredicate<T, T> isSame) {
        return before.size() == now.size()
                && IntStream.range(0, now.size()).allMatch(i -> isSame.test(before.get(i), now.get(i)));
    }

    private boolean isSameValue(byte[] before, byte[] now) {
        return Arrays.equals(LayoutHeader.strip(before), LayoutHeader.strip(now))
                || values.haveSameContent(before, now)
                || (known.program().conventions().storedBy().isPresent() && values.isAsStored(before, now));
    }

    private boolean isSameOptions(int i) {
        int row = known.options()[i];
        return row == given.options()[i]
                && (row < known.firstOptions()
                        || known.optionsTable()
                                .get(row - known.firstOptions())
                                .equals(given.optionsTable().get(row - given.firstOptions())));
    }

    private String otherArgument(int i) {
        List<LiteralBlock.Entry> before = LiteralBlock.decode(known.literalsOf(i));
        List<LiteralBlock.Entry> now = LiteralBlock.decode(given.literalsOf(i));
        for (int place = 0; place < Math.min(before.size(), now.size()); place++) {
            LiteralBlock.Entry entry = now.get(place);
            if (entry.step() == 0 && !isSameValue(before.get(place).value(), entry.value())) {
                return "another value as argument " + (entry.position() + 1);
            }
        }
        return "other arguments";
    }

    private static int[] inputs(GraphSegment segment, int i) {
        return Arrays.copyOfRange(segment.inputs(), segment.inputOffsets()[i], segment.inputOffsets()[i + 1]);
    }

    private String name(GraphSegment segment, int i) {
        int task = segment.firstTask() + i;
        int row = Arrays.binarySearch(segment.keyedTasks(), task);
        return row >= 0
                ? "\"" + segment.keys().get(row) + "\""
                : operation(segment, i).displayName() + "#" + task;
    }

    private static List<String> some(List<String> names) {
        return names.stream().limit(10).toList();
    }
}
