package io.akkord.core.worker.dataflow;

import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.ArrayList;
import java.util.List;

/**
 * What bodies tell their supervisor without waiting for an answer. It is said again on each new link, before the completions, until the
 * end of the attempt is recorded. So no task is recorded before its submissions.
 */
public final class BodyMessages {

    private BodyMessages() {}

    public static void send(WorkerPort port, TaskRow row, ToSupervisor message) {
        if (!row.gone) {
            row.hasCalled = true;
            List<ToSupervisor> told = row.graph.told.computeIfAbsent(row, any -> new ArrayList<>());
            if (message instanceof ToSupervisor.Exposed newest) {
                forgetLast(told, newest.name());
            }
            told.add(message);
            port.toSupervisor(row.graph.id, message);
            row.graph.markDirty();
        }
    }

    /** Only the newest value of a name has to be said again. */
    private static void forgetLast(List<ToSupervisor> told, String name) {
        for (int at = told.size() - 1; at >= 0; at--) {
            if (told.get(at) instanceof ToSupervisor.Exposed earlier
                    && earlier.name().equals(name)) {
                told.remove(at);
                return;
            }
        }
    }

    public static void sayAgain(WorkerPort port, WorkerGraph graph) {
        forgetEnded(graph);
        graph.told.values().forEach(messages -> messages.forEach(message -> port.toSupervisor(graph.id, message)));
    }

    public static void forgetEnded(WorkerGraph graph) {
        graph.told.keySet().removeIf(BodyMessages::hasEnded);
    }

    private static boolean hasEnded(TaskRow row) {
        LocalTask local = row.graph.find(row.task);
        return local == null || (local.row != row && local.unrecorded == null);
    }
}
