package io.akkord.core.graph;

import static io.akkord.core.graph.Sums.LOAD;
import static io.akkord.core.graph.Sums.MINUS;
import static io.akkord.core.graph.Sums.NEXT;
import static io.akkord.core.graph.Sums.TWICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.core.graph.compiler.GraphCompiler;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SegmentComparisonTest {

    private static final Task<Long> KNOWN = plan(LOAD, 1, "a", NEXT, 0);

    private static Task<Long> plan(
            io.akkord.api.Operation1<Long, Long> first,
            long value,
            String key,
            io.akkord.api.Operation1<Long, Long> second,
            int priority) {
        Task<Long> a = Task.call(first, value).withKey(key);
        return Task.combine(MINUS, a.map(second).withPriority(priority), a);
    }

    private static GraphSegment segment(Task<?> task) {
        return new GraphCompiler(Sums.encoder(), GraphOptions.DEFAULT.withoutFusion()).extend(Map.of("result", task));
    }

    private static Optional<String> refusal(GraphSegment given) {
        GraphSegment known = segment(KNOWN);
        return SegmentComparison.refusal(CompiledGraph.of(known), known, given, ValueComparison.BY_BYTES);
    }

    @Test
    void theSameWorkIsTheSameWhateverTheVersionOfItsCode() {
        assertThat(refusal(segment(plan(LOAD, 1, "a", NEXT, 0)))).isEmpty();
        GraphSegment plain = segment(KNOWN);
        GraphSegment edited = new GraphSegment(
                plain.firstTask(),
                plain.inputOffsets(),
                plain.inputs(),
                plain.operations(),
                plain.firstOperation(),
                plain.operationTable().stream()
                        .map(operation -> operation.withFingerprint(7))
                        .toList(),
                plain.options(),
                plain.firstOptions(),
                plain.optionsTable(),
                plain.literalOffsets(),
                plain.literals(),
                plain.keyedTasks(),
                plain.keys(),
                plain.outputs(),
                plain.outputNames());
        assertThat(refusal(edited)).isEmpty();
    }

    @Test
    void otherWorkIsRefusedWithItsFirstDifference() {
        assertThat(refusal(segment(plan(LOAD, 2, "a", NEXT, 0))).orElseThrow())
                .contains("task \"a\" has another value as argument 1");
        assertThat(refusal(segment(plan(LOAD, 1, "b", NEXT, 0))).orElseThrow())
                .contains("task \"b\" had the key \"a\"");
        assertThat(refusal(segment(plan(LOAD, 1, "a", TWICE, 0))).orElseThrow())
                .contains("task Sums.twice#1 calls Sums.twice, not Sums.next");
        assertThat(refusal(segment(plan(LOAD, 1, "a", NEXT, 3))).orElseThrow())
                .contains("task Sums.next#1 has different options");
        assertThat(refusal(segment(KNOWN.map(NEXT))).orElseThrow())
                .contains("task Sums.next#3 is only in the new graph");
        assertThat(refusal(segment(Task.call(LOAD, 1L).withKey("a"))).orElseThrow())
                .contains("task Sums.next#1 is only in the existing graph");
    }
}
