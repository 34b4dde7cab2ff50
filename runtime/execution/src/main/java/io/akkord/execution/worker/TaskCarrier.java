package io.akkord.execution.worker;

import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.Suspension;
import io.akkord.execution.call.ThreadSuspension;
import io.akkord.execution.task.TaskBody;
import org.jspecify.annotations.Nullable;

/** What executes tasks: a slot's thread on a node, or a fiber in an inline cluster. */
public interface TaskCarrier {
    /** Returns the present task, or the last one. */
    TaskRow row();

    TaskExecution execution();

    /** Returns how much of its deadline the present try has used. Waits for calls do not count. */
    long usedNanos();

    Suspension newSuspension();

    /** Called when the body has returned, before its result is encoded. */
    void returned(@Nullable Object value);

    default TaskBody wrap(TaskBody body) {
        return body;
    }

    default @Nullable Object bundledInput(int task) {
        return Bundle.ABSENT;
    }

    default @Nullable Object resume(ThreadSuspension body) throws Throwable {
        return body.resume();
    }
}
