package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.BitSet;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Collects, for each worker, the inputs that are to be had from a new source. */
final class SourceUpdates {

    private static final class Columns {
        final IntList inputs = new IntList();
        final IntList sources = new IntList();
    }

    private final GraphView state;
    private final TreeMap<Integer, Columns> byConsumer = new TreeMap<>();
    private final TreeMap<Integer, Columns> fetchesByConsumer = new TreeMap<>();

    /** By exchange, the workers that have its readers; looked up once for all producers. */
    private final TreeMap<Integer, BitSet> readingWorkers = new TreeMap<>();

    SourceUpdates(GraphView state) {
        this.state = state;
    }

    /** Tells a worker where an input is, if anybody knows; else it is told when the input's task is dispatched. */
    void add(int consumer, int input) {
        if (ResultSources.known(state.tasks(), input)) {
            boolean canFetch = state.graph().exchanges().fedBy(input).length > 0
                    && !state.tasks().has(input, TaskTable.DISPATCHED);
            Columns columns = (canFetch ? fetchesByConsumer : byConsumer).computeIfAbsent(consumer, w -> new Columns());
            columns.inputs.add(input);
            columns.sources.add(ResultSources.of(state.tasks(), input));
        }
    }

    /** Tells every worker that waits for the result of a task where it is. */
    void addForConsumers(int task) {
        for (int edge = state.graph().firstDependent(task);
                edge >= 0;
                edge = state.graph().nextDependent(edge)) {
            addForWorkersOf(state.graph().dependent(edge), task);
        }
        addForExchangesOf(task, worker -> true);
    }

    /** Tells those of the wanted workers that read the result of a task through an exchange where it is. */
    void addForExchangesOf(int task, IntPredicate wanted) {
        for (int exchange : state.graph().exchanges().fedBy(task)) {
            readingWorkers.computeIfAbsent(exchange, this::workersThatRead).stream()
                    .filter(wanted)
                    .forEach(worker -> add(worker, task));
        }
    }

    private BitSet workersThatRead(int exchange) {
        BitSet workers = new BitSet();
        state.readers(exchange)
                .filter(reader -> reader >= 0 && state.tasks().has(reader, TaskTable.DISPATCHED))
                .flatMap(reader -> IntStream.of(
                        state.tasks().worker(reader), state.copies().workerOf(reader)))
                .filter(worker -> worker != TaskTable.NO_WORKER)
                .forEach(workers::set);
        return workers;
    }

    /** Tells whoever has a task where one of its inputs is. */
    void addForWorkersOf(int task, int input) {
        addForWorkersOf(task, input, worker -> true);
    }

    /** As above, only those workers that are wanted. */
    void addForWorkersOf(int task, int input, IntPredicate wanted) {
        if (state.tasks().has(task, TaskTable.DISPATCHED)) {
            int first = state.tasks().worker(task);
            int second = state.copies().workerOf(task);
            if (wanted.test(first)) {
                add(first, input);
            }
            if (second != TaskTable.NO_WORKER && wanted.test(second)) {
                add(second, input);
            }
        }
    }

    /** Tells consumers where results are now whose attempts are gone from one worker and go on at another. */
    void addForSurvivors(int[] attempts) {
        for (int task : attempts) {
            if (state.tasks().has(task, TaskTable.DISPATCHED)) {
                addForConsumers(task);
            }
        }
    }

    void send(Recorder recorder) {
        byConsumer.forEach((consumer, columns) ->
                recorder.send(consumer, new ToWorker.MoveInputs(columns.inputs.toArray(), columns.sources.toArray())));
        fetchesByConsumer.forEach((consumer, columns) ->
                recorder.send(consumer, new ToWorker.FetchInputs(columns.inputs.toArray(), columns.sources.toArray())));
        byConsumer.clear();
        fetchesByConsumer.clear();
        readingWorkers.clear();
    }
}
