package io.akkord.execution.worker;

import io.akkord.api.GraphId;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.worker.state.TaskRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The results that a worker has put into the database, and whose completions are not recorded yet.
 *
 * <p>A failover of the database may lose such a row, and the completion must then not be recorded. Every supervisor starts anew after a
 * failover and opens new links. So the worker holds back a new link until it has found the rows again, and it repeats a write during
 * which a link arrived. Safe for use by several threads.
 */
final class UnrecordedRows {

    /** A supervisor resends any further frame. */
    private static final int MOST_HELD = 256;

    private static final class OfGraph {
        final Map<Integer, Integer> digests = new HashMap<>();

        @Nullable
        Held held;

        long links;
    }

    private record Held(Links receiver, List<LocalSupervisorFrame> frames) {}

    private final Worker worker;
    private final Map<String, OfGraph> graphs = new HashMap<>();

    UnrecordedRows(Worker worker) {
        this.worker = worker;
    }

    /** Runs the write of a task's result, which must be repeatable. */
    ResultEncoder.Encoded write(TaskRow task, Supplier<ResultEncoder.Encoded> write) {
        OfGraph graph = graphOf(task);
        while (true) {
            long links = linksOf(graph);
            ResultEncoder.Encoded stored = write.get();
            synchronized (this) {
                if (graph.links == links) {
                    graph.digests.put(task.task(), stored.digest());
                    return stored;
                }
            }
        }
    }

    private synchronized OfGraph graphOf(TaskRow task) {
        return task.isGone() ? new OfGraph() : graphs.computeIfAbsent(task.graphId(), first -> new OfGraph());
    }

    private synchronized long linksOf(OfGraph graph) {
        return graph.links;
    }

    /** Forgets the results that a supervisor has recorded or refused. */
    void heard(String graph, ToWorker message) {
        switch (message) {
            case ToWorker.Recorded(var tasks) -> forget(graph, tasks);
            case ToWorker.Cancel(var tasks) -> forget(graph, tasks);
            case ToWorker.OpenGraph _,
                    ToWorker.DefineOperations _,
                    ToWorker.DefineOptions _,
                    ToWorker.DefineWorkers _,
                    ToWorker.Dispatch _,
                    ToWorker.MoveInputs _,
                    ToWorker.SupplyInputs _,
                    ToWorker.Release _,
                    ToWorker.Retract _,
                    ToWorker.HandBack _,
                    ToWorker.KeepResults _,
                    ToWorker.MayLeave _,
                    ToWorker.RemainingWork _,
                    ToWorker.CloseGraph _,
                    ToWorker.Answer _,
                    ToWorker.EarlierTries _,
                    ToWorker.Recall _,
                    ToWorker.DefineExchange _,
                    ToWorker.ForgetExchange _,
                    ToWorker.FetchInputs _,
                    ToWorker.Unwanted _,
                    ToWorker.Yield _,
                    ToWorker.ReportRetries _,
                    ToWorker.OpenBranch _,
                    ToWorker.RecordedDigests _ -> {}
        }
    }

    private synchronized void forget(String id, int[] tasks) {
        OfGraph graph = graphs.get(id);
        if (graph != null) {
            Arrays.stream(tasks).forEach(graph.digests::remove);
        }
    }

    synchronized void forget(String graph) {
        graphs.remove(graph);
    }

    /** Returns whether the frame is held back. The receiver then gets it later. */
    synchronized boolean holds(LocalSupervisorFrame frame, boolean opensLink, Links receiver) {
        OfGraph graph = graphs.get(frame.graph());
        if (graph == null) {
            return false;
        }
        Held held = graph.held;
        if (held == null || held.receiver() != receiver) {
            graph.links += opensLink ? 1 : 0;
            if (!opensLink || graph.digests.isEmpty()) {
                return false;
            }
            Map<Integer, Integer> digests = Map.copyOf(graph.digests);
            Held first = new Held(receiver, new ArrayList<>(List.of(frame)));
            graph.held = first;
            worker.reader().execute(() -> check(frame.graph(), graph, digests, first));
        } else if (held.frames().size() < MOST_HELD) {
            held.frames().add(frame);
        }
        return true;
    }

    private void check(String id, OfGraph graph, Map<Integer, Integer> digests, Held held) {
        try {
            boolean areLost = worker.storeWaits().repeat(id, () -> !areStored(new GraphId(id), digests));
            worker.locked(() -> held.receiver().receiveHeld(release(graph, held), areLost));
            worker.sendNews();
        } catch (CancellationException closed) {
            // The worker has closed.
        }
    }

    private boolean areStored(GraphId graph, Map<Integer, Integer> digests) {
        return digests.entrySet().stream()
                .allMatch(result -> worker.checkpoints().hasRow(graph, result.getKey(), result.getValue()));
    }

    private synchronized List<LocalSupervisorFrame> release(OfGraph graph, Held held) {
        if (held.equals(graph.held)) {
            graph.held = null;
        }
        return held.frames();
    }
}
