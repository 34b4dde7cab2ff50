package io.akkord.execution.call;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Awaited;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.replay.Markers;
import java.util.List;
import java.util.stream.IntStream;

/** The tasks of a call, both compiled and encoded, and what kind of work they are. */
record CallTasks(GraphSegment segment, byte[] encoded) {

    static CallTasks of(GraphSegment segment) {
        return new CallTasks(segment, SegmentCodec.encode(segment));
    }

    static CallTasks of(EarlierCall call) {
        return new CallTasks(Growth.ofCall(call.tasks()), CallHeader.tasksOf(call.tasks()));
    }

    boolean hasEffects() {
        return segment.optionsTable().stream().anyMatch(TaskOptions::effect);
    }

    /** What a replay does that makes this call anew. An impure task may be a workflow method, and so counts as acting. */
    Deviation deviation() {
        boolean mayAct = IntStream.range(0, segment.taskCount())
                .anyMatch(task -> operation(task).kind().grows()
                        || Markers.isAction(operation(task))
                        || (!isWait(task)
                                && segment.optionsTable()
                                        .get(segment.options()[task])
                                        .impure()));
        if (mayAct) {
            return Deviation.ACTS;
        }
        return IntStream.range(0, segment.taskCount())
                        .anyMatch(task -> isWait(task) || Markers.isAwait(operation(task)))
                ? Deviation.WAITS
                : Deviation.COMPUTES;
    }

    /** The timers of a call that has no effect by which a replay could recognize it. Other calls have none. */
    List<Awaited> timers() {
        return hasEffects()
                ? List.of()
                : IntStream.range(0, segment.taskCount())
                        .filter(this::isWait)
                        .mapToObj(task -> AwaitedCodec.decode(segment.literalsOf(task)))
                        .filter(awaited -> awaited instanceof Awaited.Delay || awaited instanceof Awaited.Time)
                        .toList();
    }

    private boolean isWait(int task) {
        return operation(task).kind() == OperationSpec.Kind.AWAIT;
    }

    private OperationSpec operation(int task) {
        return segment.operationTable().get(segment.operations()[task]);
    }
}
