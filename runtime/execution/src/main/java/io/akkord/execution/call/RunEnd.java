package io.akkord.execution.call;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.name.UserNames;
import io.akkord.core.replay.Markers;
import java.util.List;

/** Leaves a workflow method that has recorded its next run. Whoever runs the method treats this as a return without a value. */
public final class RunEnd extends Error {

    private static final long serialVersionUID = 1L;

    private RunEnd() {
        super("the workflow continues as a new run; do not catch this error", null, false, false);
    }

    /** Records the tasks of the next run as a binding call, which the supervisor may refuse. */
    static RunEnd record(Caller caller, OwnGraph graph, Task<?> next) {
        caller.requireRunning();
        if (!UserNames.is(graph.id(), graph.life())) {
            throw new GraphRejectedException(
                    "only a named graph with a journal can continue as a new run; start the workflow with submit(name, task)");
        }
        Replay replay = caller.naming().replay();
        byte[] run = SegmentCodec.encode(caller.naming().compile("", next));
        CallTasks marker = CallTasks.of(
                Markers.action(caller.naming().compile("", Task.literal(run)), "continue", "as a new run"));
        Growth.excess(marker.encoded()).ifPresent(excess -> {
            throw new GraphRejectedException("the tasks of the next run " + excess + "; pass smaller arguments");
        });
        caller.answer(
                replay.match(marker).orElseGet(() -> caller.addMarker(marker, List.of(), CallHeader.Role.CONTINUE)),
                null);
        return new RunEnd();
    }
}
