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
        if (message instanceof ToWorker.DefineOperations define) {
            defineOperations(graph, define);
        } else if (message instanceof ToWorker.DefineOptions define) {
            graph.options
                    .subList(Math.min(define.first(), graph.options.size()), graph.options.size())
                    .clear();
            graph.options.addAll(define.options());
        } else if (message instanceof ToWorker.DefineWorkers define) {
            port.knowPeers(define.workers());
            sources.defineWorkers(graph, define.workers());

        } else if (message instanceof ToWorker.ReportRetries) {
            graph.reportsRetries = true;
        } else if (message instanceof ToWorker.EarlierTries earlier) {
            graph.earlierTries.put(earlier.task(), earlier);
        } else if (message instanceof ToWorker.DefineExchange define) {
            graph.exchanges.put(define.exchange(), define);
        } else if (message instanceof ToWorker.ForgetExchange forget) {
            graph.exchanges.remove(forget.exchange());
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
