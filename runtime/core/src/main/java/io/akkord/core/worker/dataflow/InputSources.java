package io.akkord.core.worker.dataflow;

import io.akkord.core.collection.IntList;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where inputs are asked for. Routing is consumer-driven: this worker subscribes where the supervisor said that an input is
 * or will be; subscriptions are idempotent and repeated when the source moves or starts anew. Of fetches, only one an input
 * is under way at a time.
 * A result that only readers of exchanges wait for is fetched without a subscription, once the supervisor says that it exists.
 */
public final class InputSources {

    /** Source of a fetch whose failure proves no loss: the worker is not the present source of the input, or is no longer known to hold it. */
    private static final int ELSEWHERE = Integer.MIN_VALUE;

    private final WorkerPort port;

    public InputSources(WorkerPort port) {
        this.port = port;
    }

    /** Asks for an awaited input where it is said to be. */
    void ask(WorkerGraph graph, LocalTask input) {
        int source = input.source;
        if (source == ToWorker.FROM_JOURNAL) {
            graph.fromJournal.add(input.task);
        } else if (source == ToWorker.FROM_CHECKPOINT) {
            if (!input.fetching) {
                input.fetching = true;
                input.asked = source;
                port.readCheckpoint(graph.id, input.task, input.partsToFetch());
            }
        } else if (source == graph.number) {
            if (input.row == null && !input.held) {
                reportUnavailable(graph, input, source);
            }
        } else if (!input.isExchanged || input.isAtSource) {
            WorkerAddress peer = graph.workers.get(source);
            if (input.isExchanged && isReachable(graph, source)) {
                graph.toFetch.add(input.task);
            } else if (peer != null) {
                graph.peer(peer.workerId()).subscribe(input.task, source);
            }
        }
    }

    private static boolean isReachable(WorkerGraph graph, int source) {
        WorkerAddress peer = graph.workers.get(source);
        return peer != null && !graph.toldUnreachable.contains(peer.workerId());
    }

    /** The input is to come from there now. */
    void moveTo(WorkerGraph graph, LocalTask input, int source) {
        moveTo(graph, input, source, false);
    }

    /** @param exists whether the source is known to hold the result already */
    void moveTo(WorkerGraph graph, LocalTask input, int source, boolean exists) {
        if (input.isAtSource && !exists) {
            input.asked = ELSEWHERE;
        }
        input.isAtSource = exists;
        input.source = source;
        ask(graph, input);
    }

    /** Inputs have new sources; asking the same source again does no harm. */
    public void move(WorkerGraph graph, int[] inputs, int[] sources, boolean exist) {
        for (int i = 0; i < inputs.length; i++) {
            LocalTask input = graph.find(inputs[i]);
            if (input != null && input.awaited) {
                moveTo(graph, input, sources[i], exist);
            }
        }
    }

    /** Addresses are new: what could not be asked for, or was asked of an earlier incarnation, is asked for now. */
    public void defineWorkers(WorkerGraph graph, List<WorkerAddress> addresses) {
        int[] changed = addresses.stream()
                .filter(address -> {
                    WorkerAddress before = graph.workers.get(address.worker());
                    return before == null || before.incarnation() != address.incarnation();
                })
                .mapToInt(WorkerAddress::worker)
                .sorted()
                .toArray();
        addresses.forEach(address -> graph.workers.put(address.worker(), address));
        if (changed.length > 0) {
            graph.all(local -> local.awaited && Arrays.binarySearch(changed, local.source) >= 0)
                    .forEach(input -> ask(graph, input));
        }
    }

    /** Another worker has results that are wanted here. The missing parts of all of them are asked for in one request. */
    public void noticed(WorkerGraph graph, int[] tasks, String from) {
        IntList inParts = new IntList();
        List<int[]> parts = new ArrayList<>();
        for (int task : tasks) {
            LocalTask input = graph.find(task);
            if (input != null && input.awaited && !input.fetching && !input.mayBeMadeHere()) {
                input.fetching = true;
                input.asked = isFrom(graph, input, from) ? input.source : ELSEWHERE;
                int[] missing = input.partsToFetch();
                if (missing.length == 0) {
                    port.fetch(graph.id, task, missing, from);
                } else {
                    inParts.add(task);
                    parts.add(missing);
                }
            }
        }
        if (!parts.isEmpty()) {
            port.fetchParts(graph.id, inParts.toArray(), parts.toArray(int[][]::new), from);
        }
    }

    private static boolean isFrom(WorkerGraph graph, LocalTask input, String workerId) {
        WorkerAddress source = graph.workers.get(input.source);
        return source != null && source.workerId().equals(workerId);
    }

    /** A fetch found nothing. The supervisor decides, unless the input has moved since: then it is asked for there. */
    public void unavailable(WorkerGraph graph, LocalTask input) {
        boolean asked = input.fetching && input.asked == input.source;
        input.fetching = false;
        if (!input.awaited) {
            graph.tidy(input);
        } else if (asked && input.isExchanged && isReachable(graph, input.source)) {
            // The holder may not serve the result yet. It counts as lost only once the holder has announced it.
            input.isExchanged = false;
            ask(graph, input);
        } else if (asked) {
            reportUnavailable(graph, input, input.source);
        } else {
            ask(graph, input);
        }
    }

    void reportUnavailable(WorkerGraph graph, LocalTask input, int source) {
        port.toSupervisor(graph.id, new ToSupervisor.InputsUnavailable(new int[] {input.task}, new int[] {source}));
    }

    /** Answers to fetches will not come: they are asked for again when the supervisor says where the inputs are. */
    public static void forgetFetches(WorkerGraph graph) {
        for (LocalTask input : graph.all(local -> local.fetching)) {
            input.fetching = false;
            graph.tidy(input);
        }
    }

    /** Begins the fetches that have gathered, and says what was asked of the supervisor. */
    public void flush(WorkerGraph graph) {
        if (!graph.toFetch.isEmpty()) {
            fetchGathered(graph);
        }
        if (!graph.fromJournal.isEmpty()) {
            port.toSupervisor(graph.id, new ToSupervisor.WantFromJournal(graph.fromJournal.drain()));
        }
    }

    private void fetchGathered(WorkerGraph graph) {
        Map<String, IntList> byHolder = new LinkedHashMap<>();
        for (int task : graph.toFetch.drain()) {
            LocalTask input = graph.find(task);
            WorkerAddress holder =
                    input != null && input.isExchanged && input.isAtSource ? graph.workers.get(input.source) : null;
            if (holder != null) {
                byHolder.computeIfAbsent(holder.workerId(), any -> new IntList())
                        .add(task);
            }
        }
        byHolder.forEach((holder, tasks) -> noticed(graph, tasks.toArray(), holder));
    }
}
