package io.akkord.simulation.cluster;

import io.akkord.core.message.Deviation;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.workflow.SimReplay;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A body that has waited.
 *
 * @param number what it had made of its inputs, and of the answers before
 * @param calls how many it has made
 * @param manner of the call that it waits for; null if it waits for the permission to diverge
 */
record SimWait(long number, int calls, Tasks.@Nullable Manner manner, SimReplay replay) implements BodyWait.Suspended {

    /** Goes on with a row's body, which has come to this number, up to its next wait; null if there is none. */
    static @Nullable BodyWait next(World world, SimWorker worker, TaskRow row, long number) {
        List<Tasks.Call> calls = world.tasks().calls(row.task());
        if (calls.isEmpty()) {
            return null;
        }
        SimWait before = row.waited == null ? null : (SimWait) row.waited.body;
        SimReplay replay = before == null ? new SimReplay(world.tasks(), row) : before.replay();
        for (int made = before == null ? 0 : before.calls(); made < calls.size(); made++) {
            Tasks.Manner manner = calls.get(made).manner();
            if (manner == Tasks.Manner.ABANDONED && row.attempt() > 1) {
                continue;
            }
            ToSupervisor message = replay.call(calls.get(made).tasks());
            if (message instanceof ToSupervisor.Diverged report) {
                return new BodyWait(report.question(), report, new SimWait(number, made, null, replay), 0);
            }
            ToSupervisor.Called called = (ToSupervisor.Called) message;
            if (manner.isSubmission()) {
                worker.core().tells(row, new ToSupervisor.Submitted(called));
            } else if (manner == Tasks.Manner.LIMITED) {
                limit(world, worker, row, called);
            }
            if (manner != Tasks.Manner.SUBMITTED) {
                return new BodyWait(called.call(), called, new SimWait(number, made + 1, manner, replay), 0);
            }
        }
        return replay.end(Deviation.RETURNS)
                .map(report ->
                        new BodyWait(report.question(), report, new SimWait(number, calls.size(), null, replay), 0))
                .orElse(null);
    }

    private static void limit(World world, SimWorker worker, TaskRow row, ToSupervisor.Called called) {
        long limit = world.dice().nanos(world.dice().oneOf(SimRandom.MICRO, 20 * SimRandom.MILLI, SimRandom.SECOND));
        if (limit < SimRandom.MILLI) {
            worker.core().tells(row, new ToSupervisor.Withdrawn(called));
        } else {
            worker.core().tells(row, new ToSupervisor.Limited(called, limit / SimRandom.MILLI));
        }
    }

    /** Whether it fails without an answer. */
    boolean needsAnswer() {
        return manner != null && manner.isRead();
    }

    /** It has no thread. */
    @Override
    public void abandon() {}
}
