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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A growing graph: what is submitted has run when submit returns, unless it waits. */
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
                graph.submit(submitted++, segment, options.failFast())
                        .<CompletionStage<String>>map(
                                refusal -> CompletableFuture.failedStage(new GraphRejectedException(refusal)))
                        .orElse(CompletableFuture.completedStage(number)));
    }

    @Override
    public synchronized CompletionStage<GraphStatus> seal() {
        sealed = true;
        return graph.seal();
    }

    @Override
    public synchronized void close() {
        seal();
    }
}
