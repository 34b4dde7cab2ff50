package io.akkord.core.worker;

import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.dataflow.InputSources;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;

/** What a supervisor defines for the tasks that it dispatches: operations, options, other workers, exchanges, and earlier tries. */
final class GraphTables {

    private final WorkerPort port;
    private final InputSources sources;
    private final ReturnedTasks givingBack;
    private final boolean hasStepThreads;

    GraphTables(WorkerPort port, InputSources sources, ReturnedTasks givingBack, boolean hasStepThreads) {
        this.hasStepThreads = hasStepThreads;
        this.port = port;
        this.sources = sources;
        this.givingBack = givingBack;
    }

    void received(WorkerGraph graph, ToWorker message) {
        switch (message) {
            case ToWorker.DefineOperations define -> defineOperations(graph, define);
            case ToWorker.DefineOptions(var first, var options) -> {
                graph.options
                        .subList(Math.min(first, graph.options.size()), graph.options.size())
                        .clear();
                graph.options.addAll(options);
            }
            case ToWorker.DefineWorkers(var workers) -> {
                port.knowPeers(workers);
                sources.defineWorkers(graph, workers);
            }
            case ToWorker.ReportRetries _ -> graph.reportsRetries = true;
            case ToWorker.EarlierTries earlier -> graph.earlierTries.put(earlier.task(), earlier);
            case ToWorker.DefineExchange define -> graph.exchanges.put(define.exchange(), define);
            case ToWorker.ForgetExchange(var exchange) -> graph.exchanges.remove(exchange);
            case ToWorker.OpenGraph _,
                    ToWorker.Dispatch _,
                    ToWorker.MoveInputs _,
                    ToWorker.SupplyInputs _,
                    ToWorker.Release _,
                    ToWorker.Cancel _,
                    ToWorker.Retract _,
                    ToWorker.HandBack _,
                    ToWorker.KeepResults _,
                    ToWorker.MayLeave _,
                    ToWorker.RemainingWork _,
                    ToWorker.Recorded _,
                    ToWorker.CloseGraph _,
                    ToWorker.Answer _,
                    ToWorker.Recall _,
                    ToWorker.FetchInputs _,
                    ToWorker.Unwanted _,
                    ToWorker.Yield _,
                    ToWorker.OpenBranch _,
                    ToWorker.RecordedDigests _ -> {}
        }
    }

    private void defineOperations(WorkerGraph graph, ToWorker.DefineOperations define) {
        for (int i = 0; i < define.operations().size(); i++) {
            graph.workflowOperations.set(
                    define.first() + i, define.operations().get(i).isWorkflow());
            graph.stepOperations.set(
                    define.first() + i,
                    hasStepThreads && define.operations().get(i).isStep());
        }
        long[] present = port.defineOperations(graph.id, define.first(), define.operations());
        graph.code.compare(define.first(), define.operations(), present).ifPresent(report -> {
            port.toSupervisor(graph.id, report);
            givingBack.giveBackChanged(graph);
        });
        for (int row : graph.code.takeLostLambdas()) {
            port.toSupervisor(graph.id, new ToSupervisor.Candidates(row, port.candidates(graph.id, row)));
        }
    }
}
