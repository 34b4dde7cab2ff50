package io.akkord.execution.inline.worker;

import io.akkord.api.internal.RescheduleException;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.task.TaskBody;
import org.jspecify.annotations.Nullable;

/** Tells the host when an operation begins and ends. */
record ObservedBody(TaskBody body, InlineWorker worker, TaskFiber fiber, OperationSpec operation) implements TaskBody {
    @Override
    public @Nullable Object run(byte[] literals, @Nullable Object[] inputs) throws Throwable {
        Object value;
        try {
            worker.host.begins(fiber.row(), operation);
            worker.process.requireAlive();
            value = body.run(literals, inputs);
        } catch (Throwable thrown) {
            end(thrown);
            throw thrown;
        }
        end(null);
        return value;
    }

    private void end(@Nullable Throwable failure) throws RescheduleException {
        worker.process.requireAlive();
        if (!fiber.isUnwound()) {
            worker.host.ends(fiber.row(), operation, failure);
            worker.process.requireAlive();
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
