package io.akkord.simulation.cluster;

import io.akkord.core.graph.CallId;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Tasks;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A body that has waited.
 *
 * @param number what it had made of its inputs, and of the answers before
 * @param calls how many it has made
 */
record SimWait(long number, int calls) implements BodyWait.Suspended {

    /** The next wait of a row's body, which has come to this number; null if it calls for nothing more. */
    static @Nullable BodyWait next(Tasks tasks, TaskRow row, long number) {
        int made = row.waited == null ? 0 : ((SimWait) row.waited.body).calls();
        List<Tasks.Call> calls = tasks.calls(row.task());
        if (made == calls.size()) {
            return null;
        }
        CallId id = new CallId(row.task(), 0, 0, made);
        return new BodyWait(
                new ToSupervisor.Called(id, row.attempt(), calls.get(made).tasks()), new SimWait(number, made + 1), 0);
    }

    /** It has no thread. */
    @Override
    public void abandon() {}
}
