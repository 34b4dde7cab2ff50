package io.akkord.persistence.verify;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.StandingGraphs;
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
        if (event instanceof GraphEvent.GraphPart part && part.sequence() == 0) {
            if (part.index() == 0) {
                parts.clear();
            }
            parts.add(part.bytes());
        } else if (event instanceof GraphEvent.GraphSubmitted) {
            program = () -> programOf(SegmentCodec.join(parts));
        } else if (event instanceof GraphEvent.CodeReplaced replaced) {
            program = replaced::hash;
        } else if (event instanceof GraphEvent.ScheduleSet set) {
            scheduled = set.run();
        } else if (event instanceof GraphEvent.GraphRestated restated) {
            state.add(restated).ifPresent(this::restate);
        } else if (event instanceof GraphEvent.GraphPruned) {
            program = () -> "";
            scheduled = new byte[0];
            end = Optional.empty();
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
