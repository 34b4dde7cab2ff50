package io.akkord.simulation.sharing;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.engine.ClusterObserver;
import io.akkord.simulation.engine.VirtualTime;
import io.akkord.simulation.scenario.WorkerSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The ground truth of a run. It follows the simulated slots and journals, and never asks a scheduler. */
final class Ledger implements ClusterObserver {

    private final VirtualTime time;
    private final List<WorkerLedger> workers = new ArrayList<>();
    private final Map<String, GraphLedger> graphs = new LinkedHashMap<>();
    private final Set<GraphLedger> open = new LinkedHashSet<>();
    private final Set<Need> needs = new LinkedHashSet<>();
    private long events;
    private long retractions;
    private long passivations;
    private long lastProgress;

    Ledger(VirtualTime time) {
        this.time = time;
    }

    void submitted(String name, Job job) {
        GraphLedger graph = new GraphLedger(name, job, time.now());
        graphs.put(name, graph);
        open.add(graph);
        lastProgress = time.now();
        for (Job.Step step : job.steps()) {
            Need need = Need.of(step.options());
            if (needs.add(need)) {
                workers.forEach(worker -> worker.watch(need, time.now()));
            }
        }
    }

    void joined(WorkerSpec spec) {
        WorkerLedger worker = new WorkerLedger(workers.size(), spec, time.now());
        needs.forEach(need -> worker.watch(need, time.now()));
        workers.add(worker);
    }

    void died(int worker) {
        workers.get(worker).retire();
        List.copyOf(workers.get(worker).running).forEach(row -> ended(worker, row, true));
        open.forEach(graph -> graph.workerDied(worker));
    }

    @Override
    public void began(int worker, TaskRow row) {
        GraphLedger graph = graph(row.graphId());
        graph.began(row.task(), worker, time.now());
        workers.get(worker).began(row, graph.submitted, time.now());
    }

    @Override
    public void ended(int worker, TaskRow row, boolean hasFailed) {
        graph(row.graphId()).stopped(row.task(), hasFailed, time.now());
        workers.get(worker).ended(row, time.now());
        lastProgress = hasFailed ? lastProgress : time.now();
    }

    @Override
    public void committed(String name, GraphEvent event) {
        events++;
        switch (event) {
            case GraphEvent.TasksCompleted(var _, var completions) -> {
                for (int row = 0; row < completions.count(); row++) {
                    graph(name).recorded(completions.tasks()[row], time.now());
                }
            }
            case GraphEvent.TasksRetracted(var _, var tasks) -> retractions += tasks.length;
            case GraphEvent.GraphPassivated _ -> passivations++;
            case GraphEvent.GraphCompleted(var outcome, var _, var _) -> {
                graph(name).ended(outcome, time.now());
                open.remove(graph(name));
            }
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.CancelRequested _,
                    GraphEvent.GraphPaused _,
                    GraphEvent.GraphUnpaused _,
                    GraphEvent.SharingSet _,
                    GraphEvent.GraphResumed _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private GraphLedger graph(String name) {
        return Objects.requireNonNull(graphs.get(name));
    }

    String ownerOf(TaskRow row) {
        return graph(row.graphId()).job.owner();
    }

    List<WorkerLedger> workers() {
        return workers;
    }

    /** Returns the graphs that have not ended. */
    Set<GraphLedger> open() {
        return open;
    }

    /** Returns when a graph was last submitted or a body last returned. */
    long lastProgress() {
        return lastProgress;
    }

    SharingReport report(long messages) {
        return new SharingReport(
                graphs.values().stream().map(GraphLedger::report).toList(),
                workers.stream()
                        .flatMap(worker ->
                                Collections.nCopies(worker.spec.slots(), SharingReport.timeOf(worker.joined)).stream())
                        .toList(),
                retractions,
                passivations,
                events,
                messages);
    }
}
