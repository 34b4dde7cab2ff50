package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Task;
import io.akkord.api.TaskFuture;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.compiler.ValueEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A growing graph: what is submitted has run when submit returns. */
final class InlineOpenGraph implements OpenGraph {

    private final InlineGraph graph;
    private final GraphOptions options;
    private final GraphCompiler compiler;
    private int submitted;
    private boolean sealed;

    InlineOpenGraph(InlineGraph graph, GraphOptions options, ValueEncoder encoder) {
        this.graph = graph;
        this.options = options;
        this.compiler = new GraphCompiler(encoder, options);
    }

    @Override
    public GraphId id() {
        return graph.id();
    }

    @Override
    public synchronized <T> TaskFuture<T> submit(Task<T> task) {
        if (sealed) {
            throw new GraphRejectedException("graph " + id() + " is sealed; open another one for more tasks");
        }
        String name = task.key().orElse(TaskNames.ofExtension(submitted));
        GraphSegment segment = compiler.extend(Map.of(name, task));
        String number = TaskNames.ofNumber(segment.outputs()[0]);
        return new InlineFuture<>(
                graph,
                name,
                task,
                add(submitted++, segment)
                        .<CompletionStage<String>>map(
                                refusal -> CompletableFuture.failedStage(new GraphRejectedException(refusal)))
                        .orElse(CompletableFuture.completedStage(number)));
    }

    /** The refusal, if there is one. */
    private Optional<String> add(int place, GraphSegment segment) {
        synchronized (graph) {
            if (place < graph.segmentCount()) {
                return graph.refusal(place, segment);
            }
            if (graph.isStopped()) {
                return Optional.of("the graph has ended and takes no further tasks; open another one");
            }
            graph.run(segment, options.failFast());
            return Optional.empty();
        }
    }

    @Override
    public synchronized CompletionStage<GraphStatus> seal() {
        sealed = true;
        graph.seal();
        return CompletableFuture.completedStage(graph.status());
    }

    @Override
    public synchronized void close() {
        sealed = true;
        graph.seal();
    }
}
