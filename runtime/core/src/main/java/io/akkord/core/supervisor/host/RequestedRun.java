package io.akkord.core.supervisor.host;

import io.akkord.api.GraphStatus;
import io.akkord.core.await.Given;
import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.Continuation;
import io.akkord.core.supervisor.NextRun;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Optional;
import java.util.stream.IntStream;

/** Decides on the run that a signal starts under a name whose graph has ended, or whose run will leave it unread. */
final class RequestedRun {

    private RequestedRun() {}

    static Optional<String> refusal(GraphView state, GraphCommand.SignalWithStart request) {
        if (state.isEnded() && state.outcome() == GraphStatus.State.FAILED) {
            return Optional.of(
                    "the graph has failed, and a new run would discard the steps and undos that it has left; retry the graph or delete it");
        }
        if (!state.isSubmitted()
                || state.schedule().isSet()
                || !(state.isEnded() || Continuation.hasOneOutput(state))) {
            return Optional.of("the name does not belong to a workflow; delete its graph, or choose another name");
        }
        return NextRun.refusal(request.tasks());
    }

    /** Returns the run that a signal to a running graph asks for. The signal for which that graph was started gets no second run. */
    static Optional<byte[]> ifUnread(GraphView state, GraphCommand.SignalWithStart request) {
        return request.hasStarted() && isInTimeForFirstWait(state, request.name())
                ? Optional.empty()
                : Optional.of(request.tasks());
    }

    private static boolean isInTimeForFirstWait(GraphView state, String name) {
        WaitTable waits = state.waits();
        return !state.inheritance().hasEarlierRuns()
                && !waits.hasSignal(name)
                && IntStream.range(0, state.tasks().count())
                        .filter(task -> waits.awaitsSignal(task, name))
                        .noneMatch(task -> waits.hasTaken(task) || state.tasks().isFinal(task));
    }

    static NextRun next(GraphView state, GraphCommand.SignalWithStart request, long wallMillis) {
        GraphSegment tasks = SegmentCodec.decode(request.tasks());
        WaitTable signals = state.waits().successor();

        if (state.outcome() == GraphStatus.State.COMPLETED) {

            state.waits().passOnUnread(request.name(), signals);
        }
        signals.receive(request.id(), request.name(), Given.of(request.value()), request.types());
        signals.mayForget(request.id(), request.types(), wallMillis);
        return NextRun.requested(state, tasks, signals);
    }
}
