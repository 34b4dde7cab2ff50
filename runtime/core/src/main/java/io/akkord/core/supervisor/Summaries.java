package io.akkord.core.supervisor;

import io.akkord.api.GraphStatus;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.graph.Provenance;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import io.akkord.core.supervisor.state.WorkerTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Describes a graph to an operator. Takes time in proportion to its tasks while it runs. */
public final class Summaries {

    private static final int LISTED_QUERY_LENGTH = 500;

    private Summaries() {}

    /** Without the time of its submission, which only the journal has. */
    public static GraphSummary of(GraphView state, GraphStatus status, Condition condition, String node) {
        return new GraphSummary(
                status,
                condition,
                provenance(state),
                0,
                state.endedMillis(),
                node,
                state.isEnded() ? List.of() : shares(state));
    }

    /** What the journal alone says of a graph. It knows that a graph waits only once the graph is passivated. */
    public static GraphSummary recorded(GraphView state, GraphStatus status) {
        Condition told = GraphSummary.of(status).condition();
        boolean waits = told == Condition.NONE
                && status.state() == GraphStatus.State.RUNNING
                && state.passivation().isPresent();
        return new GraphSummary(
                status, waits ? Condition.WAITING : told, provenance(state), 0, state.endedMillis(), "", List.of());
    }

    public static ListedGraph.Details details(GraphView state) {
        long failed = state.counts().failed() == 0
                ? 0
                : IntStream.range(0, state.tasks().count())
                        .filter(task -> state.halt(task) == TaskTable.FAILED)
                        .count();
        return new ListedGraph.Details(
                state.isSubmitted() ? state.submittedMillis() : 0,
                (int) failed,
                state.graph().program().query().map(label -> label.abbreviated(LISTED_QUERY_LENGTH)));
    }

    /** Empty while the graph has no task, or if its client has not said. */
    public static Optional<Provenance> provenance(GraphView state) {
        return state.graph().operationCount() == 0
                ? Optional.empty()
                : state.graph().operationAt(0).program().provenance();
    }

    /** Of its results in the journal and the checkpoint store. */
    public static long storedBytes(GraphView state) {
        return IntStream.range(0, state.tasks().count())
                .filter(state.tasks()::isDurable)
                .mapToLong(state.tasks()::size)
                .sum();
    }

    private static List<GraphSummary.Share> shares(GraphView state) {
        WorkerTable workers = state.workers();
        int[] results = new int[workers.count()];
        long[] bytes = new long[workers.count()];
        for (int task = 0; task < state.counts().dispatchedEnd(); task++) {
            int holder = state.tasks().worker(task);
            if (holder >= 0 && state.isHeldAlone(task, holder)) {
                results[holder]++;
                bytes[holder] += state.tasks().size(task);
            }
        }
        return IntStream.range(0, workers.count())
                .filter(worker -> workers.inFlight(worker) > 0 || results[worker] > 0)
                .mapToObj(worker -> new GraphSummary.Share(
                        workers.id(worker), workers.inFlight(worker), results[worker], bytes[worker]))
                .toList();
    }
}
