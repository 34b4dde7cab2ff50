package io.akkord.legacy;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Function;

/** Shows the graphs that a job computes. */
final class Calls {

    private Calls() {}

    /** Returns a session that can only compute, and that asks a function for each result. */
    static Session answeredBy(Function<Task<?>, Object> results) {
        return (Session) Proxy.newProxyInstance(
                Calls.class.getClassLoader(), new Class<?>[] {Session.class}, (_, method, arguments) -> {
                    if (!method.getName().equals("compute")) {
                        throw new UnsupportedOperationException(method.toString());
                    }
                    return arguments[0] instanceof List<?> tasks
                            ? tasks.stream()
                                    .map(task -> results.apply((Task<?>) task))
                                    .toList()
                            : results.apply((Task<?>) arguments[0]);
                });
    }

    static GraphSegment compiled(Task<?> task, ValueCodec codec) {
        return GraphCompiler.compile(Graph.of(task), GraphOptions.DEFAULT, new OperationEncoder(codec))
                .segment();
    }
}
