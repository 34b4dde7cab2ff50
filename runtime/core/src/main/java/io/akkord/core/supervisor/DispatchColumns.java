package io.akkord.core.supervisor;

import io.akkord.core.collection.ByteList;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Builds the dispatch message for one worker, row by row. */
final class DispatchColumns {

    private static final int MOST_ROWS = 4096;

    /** A message of more bytes would be cut into several frames, and nothing of it would be there before all of it is. */
    private static final int MOST_BYTES = 96 * 1024;

    /** Packed size of a row's numbers and of an input, about. */
    private static final int ROW_BYTES = 12;

    private static final int INPUT_BYTES = 5;

    /** What is sent before the message. */
    final List<ToWorker.EarlierTries> earlierTries = new ArrayList<>();

    /** The exchanges that the tasks read, which must be defined before the message. */
    final Set<Integer> exchanges = new TreeSet<>();

    private final IntList tasks = new IntList();
    private final IntList attempts = new IntList();
    private final IntList operations = new IntList();
    private final IntList options = new IntList();
    private final ByteList flags = new ByteList();
    private final IntList ranks = new IntList();
    private final IntList inputCounts = new IntList();
    private final IntList inputs = new IntList();
    private final PartColumn parts = new PartColumn();
    private final IntList sources = new IntList();
    private final IntList literalLengths = new IntList();
    private final ByteList literals = new ByteList();

    void add(GraphView state, int task, int rank, byte flag) {
        CompiledGraph graph = state.graph();
        tasks.add(task);
        attempts.add(state.tasks().attempt(task));
        operations.add(graph.operationRow(task));
        options.add(graph.optionsRow(task));
        flags.add(flag);
        ranks.add(rank);
        int start = graph.inputStart(task);
        int end = graph.exchanges().contains(task) ? start : graph.inputEnd(task);
        inputCounts.add(end - start);
        for (int at = start; at < end; at++) {
            int input = graph.input(at);
            parts.set(inputs.size(), graph.partAt(task, at - start));
            inputs.add(input);
            if (graph.exchanges().isReadAt(task, at - start)) {
                exchanges.add(input);
                sources.add(ToWorker.FROM_EXCHANGE);
            } else {
                sources.add(ResultSources.of(state.tasks(), input));
            }
        }
        int before = literals.size();
        if (graph.literalLength(task) > 0) {
            byte[] block = state.waits().literals(task);
            literals.addAll(block, 0, block.length);
        }
        literalLengths.add(literals.size() - before);
    }

    boolean isFull() {
        return tasks.size() >= MOST_ROWS
                || ROW_BYTES * (long) tasks.size() + INPUT_BYTES * (long) inputs.size() + literals.size() >= MOST_BYTES;
    }

    ToWorker.Dispatch message() {
        return new ToWorker.Dispatch(
                tasks.toArray(),
                attempts.toArray(),
                operations.toArray(),
                options.toArray(),
                flags.toArray(),
                ranks.toArray(),
                inputCounts.toArray(),
                inputs.toArray(),
                sources.toArray(),
                literalLengths.toArray(),
                literals.toArray(),
                parts.toArray());
    }
}
