package io.akkord.table.internal.query;

import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.plan.Adaptation;
import io.akkord.table.internal.plan.Planner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What stays the same while a query adapts. It is the first part of one result, so it is recorded once. The second part holds the
 * bindings, and the further ones hold the partitions that are literals.
 *
 * @param engine see {@link Plan#engine}
 * @param leaves by the places of their definitions
 */
public record QueryContext(
        Planner.Request request, Optional<Adaptation> adaptation, String engine, Map<Integer, Leaf> leaves) {
    static final int BINDINGS = 1;

    /**
     * Where the partitions of a source are.
     *
     * @param first the part of the context that holds the first partition if they are literals, or else its place among the computed ones
     */
    public record Leaf(boolean isLiteral, int first, long rowsOfPartition) {}

    /** Makes the tasks of the context and of the sources that a plan reads. */
    static MeasuredGraph graph(
            Planner.Request request, Planner.Answer answer, Map<Integer, Relation.Computed> sources) {
        List<Object> parts = new ArrayList<>(List.of(request.bindings()));
        List<Task<Parts<Object>>> results = new ArrayList<>();
        Map<Integer, Leaf> leaves = new TreeMap<>();
        sources.forEach((definition, source) -> {
            List<Task<Partition>> partitions = source.partitions();
            long rows = source.facts().rows() / Math.max(1, partitions.size());
            if (partitions.stream().allMatch(partition -> partition.kind() == Task.Kind.LITERAL)) {
                leaves.put(definition, new Leaf(true, parts.size() + 1, rows));
                partitions.forEach(
                        partition -> parts.add(partition.literalValue().orElseThrow()));
            } else if (!answer.plan().inputsOf(definition).isEmpty()) {
                leaves.put(definition, new Leaf(false, results.size() + 1, rows));
                partitions.forEach(partition -> results.add(partition.map(QueryContext::asSecondPart)));
            }
        });
        QueryContext context =
                new QueryContext(request, answer.adaptation(), answer.plan().engine(), leaves);
        parts.add(0, context);
        results.add(0, Task.call(QueryContext::asParts, List.copyOf(parts)));
        return new MeasuredGraph(context, results, Map.of());
    }

    /** For workers. */
    public static Parts<Object> asParts(List<Object> values) {
        return Parts.of(values);
    }

    /** For workers. The empty first part lets a {@link Parts#flatMap} pass the partition on without reading it. */
    public static Parts<Object> asSecondPart(Partition partition) {
        return Parts.of(List.of("", partition));
    }
}
