package io.akkord.execution.worker;

import io.akkord.api.internal.RescheduleException;
import io.akkord.core.explain.OperationNames;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.RunEnd;
import io.akkord.execution.call.Unwinding;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.TaskBody;
import io.akkord.execution.trace.Tracing;
import org.jspecify.annotations.Nullable;

/** The body of one try, in a span. */
public record TracedBody(TaskBody body, TaskRow task, String context, String operation) implements TaskBody {

    /** Returns the body itself unless its graph is traced. Tasks that only gather, choose or wait have no span. */
    public static TaskBody of(TaskBodies bodies, TaskRow task) {
        TaskBody body = bodies.body(task.operation());
        if (Tracing.PROVIDER.isEmpty()) {
            return body;
        }
        String context = bodies.spec(0).program().traceContext();
        OperationSpec spec = bodies.spec(task.operation());
        return context.isEmpty() || (spec.className().isEmpty() && !spec.isDeclared() && spec.steps().length == 0)
                ? body
                : new TracedBody(body, task, context, OperationNames.of(bodies::spec, task.operation()));
    }

    @Override
    public @Nullable Object run(byte[] literals, @Nullable Object[] inputs) throws Throwable {
        Tracing.Subject subject = new Tracing.Subject(task.graphId(), operation);
        try (Tracing.Try span =
                Tracing.PROVIDER.orElseThrow().run(context, subject, task.task(), task.attempt() + task.tries)) {
            try {
                return body.run(literals, inputs);
            } catch (Throwable thrown) {
                if (thrown instanceof Unwinding || thrown instanceof RescheduleException || task.isGone()) {
                    span.interrupted();
                } else if (!(thrown instanceof RunEnd)) {
                    span.failed(thrown);
                }
                throw thrown;
            }
        }
    }

    @Override
    public boolean sharesInputs() {
        return body.sharesInputs();
    }

    @Override
    public boolean sharesResult() {
        return body.sharesResult();
    }

    @Override
    public boolean grows() {
        return body.grows();
    }
}
