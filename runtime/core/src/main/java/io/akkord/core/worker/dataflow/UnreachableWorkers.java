package io.akkord.core.worker.dataflow;

import io.akkord.core.collection.IntList;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells supervisors which workers do not answer, and what is waited for there. When one is reached again it is asked again: of a
 * fetch that failed nothing would come otherwise.
 */
public final class UnreachableWorkers {

    private final WorkerPort port;
    private final InputSources sources;

    public UnreachableWorkers(WorkerPort port, InputSources sources) {
        this.port = port;
        this.sources = sources;
    }

    /** To be called about once a second. */
    public void tell(Collection<WorkerGraph> graphs) {
        Set<String> unreachable = port.unreachable();
        for (WorkerGraph graph : graphs) {
            tell(graph, unreachable);
            if (!unreachable.isEmpty()) {
                tellWaiting(graph);
            }
        }
    }

    /** Tells one supervisor if it does not know; before it is told what could not be fetched. */
    public void tell(WorkerGraph graph) {
        tell(graph, port.unreachable());
    }

    private void tell(WorkerGraph graph, Set<String> now) {
        Set<String> before = graph.toldUnreachable;
        if (!now.equals(before)) {
            graph.toldUnreachable = Set.copyOf(now);
            graph.markDirty();
            port.toSupervisor(
                    graph.id, new ToSupervisor.Unreachable(now.stream().sorted().toList()));
            awaited(graph, worker -> before.contains(worker) && !now.contains(worker))
                    .forEach(input -> sources.ask(graph, input));
        }
    }

    private static List<LocalTask> awaited(WorkerGraph graph, Predicate<String> from) {
        return graph.all(local -> {
            WorkerAddress source = local.awaited ? graph.workers.get(local.source) : null;
            return source != null && from.test(source.workerId());
        });
    }

    private void tellWaiting(WorkerGraph graph) {
        IntList inputs = new IntList();
        IntList from = new IntList();
        for (LocalTask input : awaited(graph, graph.toldUnreachable::contains)) {
            inputs.add(input.task);
            from.add(input.source);
        }
        if (!inputs.isEmpty()) {
            graph.markDirty();
            port.toSupervisor(graph.id, new ToSupervisor.InputsUnavailable(inputs.toArray(), from.toArray()));
        }
    }
}
