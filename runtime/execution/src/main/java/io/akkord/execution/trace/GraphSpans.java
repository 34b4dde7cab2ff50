package io.akkord.execution.trace;

import io.akkord.api.GraphId;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The spans of a graph's submission and of its whole run. */
public final class GraphSpans {

    private GraphSpans() {}

    /** Sends the first segment of a graph with the context of this thread's trace. */
    public static <T> CompletionStage<T> submit(
            GraphId id, GraphSegment segment, Function<GraphSegment, CompletionStage<T>> send) {
        if (Tracing.PROVIDER.isEmpty() || isStanding(id.value())) {
            return send.apply(segment);
        }
        Tracing.Submission span = Tracing.PROVIDER.get().submit(subject(id, segment.operationTable().stream()), false);
        try {
            return send.apply(within(span, segment))
                    .whenComplete((accepted, refusal) -> span.end().accept(Optional.ofNullable(refusal)));
        } catch (RuntimeException e) {
            span.end().accept(Optional.of(e));
            throw e;
        }
    }

    /** The traces of streams and entities would never end, and a scattered value does no work. */
    private static boolean isStanding(String graph) {
        return StandingGraphs.streamOf(graph).isPresent()
                || StandingGraphs.isEntity(graph)
                || StandingGraphs.isScattered(graph);
    }

    /** Returns the encoded segment of a schedule's run in a trace of its own. */
    public static byte[] beginRun(GraphId id, byte[] encoded) {
        if (Tracing.PROVIDER.isEmpty()) {
            return encoded;
        }
        GraphSegment segment;
        try {
            segment = SegmentCodec.decode(encoded);
        } catch (IllegalArgumentException malformed) {
            // The supervisor of the run refuses it.
            return encoded;
        }
        Tracing.Submission span = Tracing.PROVIDER.get().submit(subject(id, segment.operationTable().stream()), true);
        span.end().accept(Optional.empty());
        return SegmentCodec.encode(within(span, segment));
    }

    private static GraphSegment within(Tracing.Submission span, GraphSegment segment) {
        return segment.operationTable().isEmpty()
                ? segment
                : segment.withProgram(segment.program().inTrace(span.context()));
    }

    /** Makes the span of a graph whose end was just recorded. */
    public static void ended(GraphId id, CompiledGraph graph, Tracing.End end) {
        if (Tracing.PROVIDER.isPresent() && !graph.program().traceContext().isEmpty()) {
            Tracing.PROVIDER
                    .get()
                    .ended(
                            graph.program().traceContext(),
                            subject(
                                    id,
                                    IntStream.range(0, graph.operationCount()).mapToObj(graph::operationAt)),
                            end);
        }
    }

    /** Backends group spans by their names, so a graph is named after its first operation and not after its id. */
    private static Tracing.Subject subject(GraphId id, Stream<OperationSpec> operations) {
        return new Tracing.Subject(
                id.value(),
                operations
                        .filter(spec -> !spec.className().isEmpty())
                        .map(OperationSpec::displayName)
                        .findFirst()
                        .orElse(""));
    }
}
