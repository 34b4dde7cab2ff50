package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where the producers of exchanges have their results. This is looked up once and kept until a producer moves, so that dispatching a reader takes
 * constant time, and a worker is told once for all of its readers. Spark's map output tracker works in the same way. It is not part of the truth.
 */
final class ExchangeSources {
    private final GraphView state;

    /** An empty entry says that some producer has neither a result nor a worker. */
    private final Map<Integer, Optional<ToWorker.DefineExchange>> cache = new TreeMap<>();

    ExchangeSources(GraphView state) {
        this.state = state;
    }

    /** The attempt or the result of a task has come or gone. */
    void moved(int task) {
        if (!cache.isEmpty()) {
            cache.remove(task);
            for (int exchange : state.graph().exchanges().fedBy(task)) {
                cache.remove(exchange);
            }
        }
    }

    /** Whether each producer has a result or is dispatched. */
    boolean areKnown(int exchange) {
        return cache.computeIfAbsent(exchange, this::lookUp).isPresent();
    }

    /** Only for an exchange whose sources {@linkplain #areKnown are known}. */
    ToWorker.DefineExchange of(int exchange) {
        return cache.computeIfAbsent(exchange, this::lookUp).orElseThrow();
    }

    private Optional<ToWorker.DefineExchange> lookUp(int exchange) {
        TaskTable tasks = state.tasks();
        int[] producers = state.graph().exchanges().producers(exchange);
        int[] sources = new int[producers.length];
        IntList pending = new IntList();
        for (int i = 0; i < producers.length; i++) {
            if (!ResultSources.known(tasks, producers[i])) {
                return Optional.empty();
            }
            sources[i] = ResultSources.of(tasks, producers[i]);
            if (tasks.has(producers[i], TaskTable.DISPATCHED)) {
                pending.add(i);
            }
        }
        return Optional.of(new ToWorker.DefineExchange(exchange, producers, sources, pending.toArray()));
    }

    /** Sends a definition unless the worker has it. The worker then forgets the exchanges that nobody reads any more. */
    static void define(ToWorker.DefineExchange definition, WorkerSession session, TaskTable tasks, Recorder recorder) {
        ToWorker.DefineExchange before = session.exchanges.put(definition.exchange(), definition);
        if (before != null && isSame(before, definition)) {
            return;
        }
        recorder.send(session.worker, definition);
        for (int exchange : List.copyOf(session.exchanges.keySet())) {
            if (tasks.openDependents(exchange) == 0) {
                session.exchanges.remove(exchange);
                recorder.send(session.worker, new ToWorker.ForgetExchange(exchange));
            }
        }
    }

    private static boolean isSame(ToWorker.DefineExchange one, ToWorker.DefineExchange other) {
        return Arrays.equals(one.pending(), other.pending()) && Arrays.equals(one.sources(), other.sources());
    }

    /** The entries that are out of date although their exchanges have open readers; for checks. */
    List<String> errors() {
        return cache.keySet().stream()
                .filter(exchange -> state.tasks().openDependents(exchange) > 0 && state.halt(exchange) == 0)
                .filter(exchange -> !lookUp(exchange)
                        .map(now -> areKnown(exchange) && isSame(now, of(exchange)))
                        .orElseGet(() -> !areKnown(exchange)))
                .map(exchange -> "the sources of exchange " + exchange + " are out of date")
                .toList();
    }
}
