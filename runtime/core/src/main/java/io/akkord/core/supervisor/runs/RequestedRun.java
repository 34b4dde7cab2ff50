package io.akkord.core.supervisor.runs;

import io.akkord.api.GraphStatus;
import io.akkord.core.await.Given;
import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Map;
import java.util.Optional;

/** Decides on the run that a signal starts under a name whose graph has ended. */
public final class RequestedRun {

    private RequestedRun() {}

    public static Optional<String> refusal(GraphView state, GraphCommand.SignalWithStart request) {
        if (state.outcome() == GraphStatus.State.FAILED) {
            return Optional.of(
                    "the graph has failed, and a new run would discard the steps and undos that it has left; retry the graph or delete it");
        }
        if (!state.isSubmitted() || state.schedule().isSet()) {
            return Optional.of("the name does not belong to a workflow; delete its graph, or choose another name");
        }
        return NextRun.refusal(request.tasks());
    }

    public static NextRun next(GraphView state, GraphCommand.SignalWithStart request) {
        GraphSegment tasks = SegmentCodec.decode(request.tasks());
        WaitTable signals = NextRun.remembering(state.waits());
        if (state.outcome() == GraphStatus.State.COMPLETED) {
            // Such a signal has come just after the run's last wait, and its sender relies on some run to get it.
            state.waits().passOnUnread(request.name(), signals);
        }
        signals.receive(request.id(), request.name(), Given.of(request.value()), request.types());
        return new NextRun(
                tasks.withProgram(tasks.program().ownedAs(state.graph().program())),
                signals,
                state.exposed().onlyAnswers(),
                Map.of());
    }
}
