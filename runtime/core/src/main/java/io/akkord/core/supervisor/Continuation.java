package io.akkord.core.supervisor;

import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.supervisor.state.GraphView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides on a workflow that continues as a new run. The workflow records the tasks of that run in a call and then returns. When
 * all its tasks have ended, the next run begins instead of the graph's end, unless the graph has failed or was cancelled. The same
 * happens when a run leaves a signal unread that asks for a run.
 */
public final class Continuation {

    private Continuation() {}

    /** Returns why a task may not make this encoded call. */
    public static Optional<String> refusal(GraphView state, int task, byte[] call) {
        if (!CallHeader.of(call).is(CallHeader.Role.CONTINUE)) {
            return Optional.empty();
        }
        if (!isWholeGraph(state, task)) {
            return Optional.of(
                    "only the workflow method whose result is the only output of its graph can continue as a new run, and "
                            + state.graph().key(task)
                            + " is a step, is nested in other tasks or has others beside it; submit it under a name of its own");
        }
        return NextRun.refusal(tasksIn(call));
    }

    public static boolean hasOneOutput(GraphView state) {
        List<GraphSegment> sent = state.submission().segments();
        return state.isSealed()
                && sent.size() == 1
                && sent.getFirst().outputNames().size() == 1;
    }

    private static boolean isWholeGraph(GraphView state, int task) {
        return hasOneOutput(state)
                && state.find(state.submission()
                                .segments()
                                .getFirst()
                                .outputNames()
                                .getFirst())
                        .equals(new NamedTask.Known(task))
                && state.calls().of(task) == CallTable.NONE
                && state.graph().operation(task).kind() == OperationSpec.Kind.CALL
                && !state.graph().options(task).effect();
    }

    private static byte[] tasksIn(byte[] call) {
        return Growth.fromValue(LiteralBlock.decode(Growth.ofCall(call).literalsOf(0))
                .getFirst()
                .value());
    }

    /** Whether nothing is left to do but to begin the next run. */
    public static boolean isDue(GraphView state) {
        return state.unfinished() == 0
                && !state.isEnded()
                && (state.continuation().isPresent()
                        || state.waits().requestedRun().isPresent())
                && state.counts().reruns() == 0
                && state.failures().first() == null
                && state.cleanUps().cancellation().isEmpty();
    }

    public static NextRun next(GraphView state) {
        WaitTable signals = state.waits().successor();
        state.waits().passOn(new int[0], signals);
        if (state.continuation().isPresent()) {
            GraphSegment tasks = SegmentCodec.decode(
                    tasksIn(state.calls().segment(state.continuation().getAsInt())));
            return new NextRun(
                    inPlaceOf(state, tasks).withProgram(state.graph().program()), signals, state.exposed(), Map.of());
        }
        GraphSegment tasks = SegmentCodec.decode(signals.requestedRun().orElseThrow());
        signals.grantRun();
        return NextRun.requested(state, inPlaceOf(state, tasks), signals);
    }

    /** The handles of the present run ask for its output by name. */
    private static GraphSegment inPlaceOf(GraphView state, GraphSegment tasks) {
        return tasks.withOutputNames(state.submission().segments().getFirst().outputNames());
    }
}
