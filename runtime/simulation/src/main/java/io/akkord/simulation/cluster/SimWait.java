package io.akkord.simulation.cluster;

import io.akkord.core.graph.CallId;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.engine.SimRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A body that has waited.
 *
 * @param number what it had made of its inputs, and of the answers before
 * @param calls how many it has made
 * @param reads whether it needs the answer
 */
record SimWait(long number, int calls, boolean reads) implements BodyWait.Suspended {

    /** Goes on with a row's body, which has come to this number, up to its next wait; null if there is none. */
    static @Nullable BodyWait next(World world, SimWorker worker, TaskRow row, long number) {
        List<Tasks.Call> calls = world.tasks().calls(row.task());
        for (int made = row.waited == null ? 0 : ((SimWait) row.waited.body).calls(); made < calls.size(); made++) {
            Tasks.Manner manner = calls.get(made).manner();
            ToSupervisor.Called called = new ToSupervisor.Called(
                    new CallId(row.task(), 0, 0, made),
                    row.attempt(),
                    calls.get(made).tasks());
            if (manner.isSubmission()) {
                worker.core().tells(row, new ToSupervisor.Submitted(called));
            } else if (manner == Tasks.Manner.LIMITED) {
                long limit =
                        world.dice().nanos(world.dice().oneOf(SimRandom.MICRO, 20 * SimRandom.MILLI, SimRandom.SECOND));
                worker.hostAfter(limit, () -> worker.core().tells(row, new ToSupervisor.Withdrawn(called)));
            }
            if (manner == Tasks.Manner.ABANDONED ? row.attempt() == 1 : manner != Tasks.Manner.SUBMITTED) {
                return new BodyWait(called.call(), called, new SimWait(number, made + 1, manner.isRead()), 0);
            }
        }
        return null;
    }

    /** It has no thread. */
    @Override
    public void abandon() {}
}
