package io.akkord.persistence.verify;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the sent code that a graph may still run, from its events. */
public final class CodeLedger {

    private final List<byte[]> parts = new ArrayList<>();
    private final RestatedState state = new RestatedState();

    /** A segment is decoded only if the graph turns out to need its code. */
    private Supplier<String> program = () -> "";

    private byte[] scheduled = {};
    private Optional<GraphEvent.GraphCompleted> end = Optional.empty();

    /** Takes the next event. */
    public void apply(GraphEvent event) {
        end = GraphEvent.endAfter(event, end);
        switch (event) {
            case GraphEvent.GraphPart(var sequence, var index, var bytes)
            when sequence == 0 -> {
                if (index == 0) {
                    parts.clear();
                }
                parts.add(bytes);
            }
            case GraphEvent.GraphSubmitted _ -> program = () -> programOf(SegmentCodec.join(parts));
            case GraphEvent.CodeReplaced replaced -> program = replaced::hash;
            case GraphEvent.ScheduleSet(var _, var run, var _) -> scheduled = run;
            case GraphEvent.GraphRestated restated -> state.add(restated).ifPresent(this::restate);
            case GraphEvent.GraphPruned _ -> {
                program = () -> "";
                scheduled = new byte[0];
                end = Optional.empty();
            }
            case GraphEvent.GraphPart _,
                    GraphEvent.GraphExtended _,
                    GraphEvent.GraphSealed _,
                    GraphEvent.CodeAccepted _,
                    GraphEvent.RunDue _,
                    GraphEvent.SchedulePoliciesSet _,
                    GraphEvent.RunsQueued _,
                    GraphEvent.RunsRequested _,
                    GraphEvent.RunStarted _,
                    GraphEvent.RunsDropped _,
                    GraphEvent.ScheduleRewound _,
                    GraphEvent.RunSubmitted _,
                    GraphEvent.ResultsCarried _,
                    GraphEvent.RunBegan _,
                    GraphEvent.RunRequested _,
                    GraphEvent.RunInherited _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _ -> {}
        }
    }

    private void restate(GraphState restated) {
        GraphView view = restated.view();
        program = view.graph().program()::hash;
        scheduled = view.schedule().run();
    }

    private static String programOf(byte[] segment) {
        return segment.length == 0
                ? ""
                : SegmentCodec.decodeToAppend(segment).program().hash();
    }

    /**
     * The hashes of the programs. A graph that has ended needs none, unless it has failed and so can be resumed, or is a round from
     * which a stream can be resumed.
     */
    public List<String> programs(GraphId graph) {
        boolean isOver =
                end.filter(ended -> ended.outcome() != GraphStatus.State.FAILED).isPresent();
        if (isOver && StandingGraphs.streamOf(graph.value()).isEmpty()) {
            return List.of();
        }
        return named();
    }

    /** The hashes of the programs, whether or not the graph has ended. */
    public List<String> named() {
        return Stream.of(program.get(), programOf(scheduled))
                .filter(hash -> !hash.isEmpty())
                .distinct()
                .toList();
    }
}
