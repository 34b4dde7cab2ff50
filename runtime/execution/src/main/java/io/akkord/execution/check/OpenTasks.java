package io.akkord.execution.check;

import io.akkord.api.AkkordException;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.ExchangeIndex;
import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import io.akkord.core.worker.state.CodeCheck;
import io.akkord.execution.check.Obstacle.Reason;
import io.akkord.execution.task.TaskBodies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Does for the tasks that still have to run what a worker does before it calls them: it finds their code and decodes their arguments. */
final class OpenTasks {

    private final StoredGraph stored;
    private final GraphView state;
    private final CompiledGraph graph;
    private final TaskBodies bodies;
    private final CodeCheck comparison = new CodeCheck();
    private final List<Long> fingerprints = new ArrayList<>();

    /** The results and parts that have been decoded, as many tasks may read the same one. */
    private final Set<List<Integer>> decoded = new HashSet<>();

    OpenTasks(StoredGraph stored, GraphView state, TaskBodies bodies) {
        this.stored = stored;
        this.state = state;
        this.graph = state.graph();
        this.bodies = bodies;
    }

    /** Returns the tasks that have not ended, and those whose results these need and only the former workers had. */
    IntStream all() {
        TaskTable tasks = state.tasks();
        BitSet open = new BitSet();
        for (int task = tasks.count() - 1; task >= 0; task--) {
            if (open.get(task) || !tasks.isFinal(task) || tasks.isRerun(task)) {
                open.set(task);
                Arrays.stream(graph.exchanges().reads(task).tasks())
                        .filter(input -> tasks.isRecorded(input) && !tasks.isDurable(input))
                        .forEach(open::set);
            }
        }
        return open.stream();
    }

    List<Obstacle> obstaclesOf(int task) {
        defineNewOperations();
        int row = graph.operationRow(task);
        List<Obstacle> found = new ArrayList<>();
        IntStream.concat(IntStream.of(row), Arrays.stream(graph.operationAt(row).steps()))
                .filter(each ->
                        comparison.isChanged(each) && graph.operationAt(each).steps().length == 0)
                .forEach(each -> found.add(changeOf(task, each)));
        if (found.stream().allMatch(each -> each.reason() == Reason.CHANGED_CODE)) {
            try {
                bodies.body(row);
                decodeLiterals(task);
                decodeInputs(task);
            } catch (AkkordException | LinkageError | UnreadableClassError unusable) {
                found.add(stored.obstacle(
                        task,
                        Obstacle.reasonOf(unusable),
                        unusable instanceof LinkageError ? unusable.toString() : "" + unusable.getMessage()));
            }
        }
        return found;
    }

    private void defineNewOperations() {
        int first = fingerprints.size();
        if (first < graph.operationCount()) {
            List<OperationSpec> rows = IntStream.range(first, graph.operationCount())
                    .mapToObj(graph::operationAt)
                    .toList();
            long[] present = bodies.define(first, rows);
            comparison.compare(first, rows, present);
            Arrays.stream(present).forEach(fingerprints::add);
        }
    }

    private Obstacle changeOf(int task, int row) {
        OperationSpec operation = graph.operationAt(row);
        long present = fingerprints.get(row);
        if (present == InstanceReferences.MISSING) {
            return stored.obstacle(
                    task,
                    Reason.MISSING_CODE,
                    operation.displayName() + " needs the bean or instance \""
                            + String.join("\" and \"", InstanceReferences.in(operation))
                            + "\"; define it under that name, and give it to the check");
        }
        if (CodeFingerprint.isLost(operation, present)) {
            return stored.obstacle(
                    task,
                    Reason.MISSING_CODE,
                    "the lambda " + operation.displayName() + " was changed or removed; keep it, or name its"
                            + " successor after the deploy with: akkord resume GRAPH --successor");
        }
        return stored.obstacle(
                task,
                Reason.CHANGED_CODE,
                "the code of " + operation.displayName() + " has changed, and it has no declared name; accept the"
                        + " change after the deploy with: akkord resume GRAPH --accept-changed");
    }

    /** The literals of a wait say what it waits for, and are no values. */
    private void decodeLiterals(int task) {
        if (graph.operation(task).kind() != OperationSpec.Kind.AWAIT) {
            LiteralBlock.decode(graph.literalBlock(task))
                    .forEach(literal -> bodies.code().codec().decode(literal.value()));
        }
    }

    private void decodeInputs(int task) {
        ExchangeIndex.Reads reads = graph.exchanges().reads(task);
        for (int position = 0; position < reads.tasks().length; position++) {
            List<Integer> read = List.of(reads.tasks()[position], reads.parts()[position]);
            if (state.tasks().isDurable(read.getFirst()) && !decoded.contains(read)) {
                stored.input(reads, position, bodies.code().codec());
                decoded.add(read);
            }
        }
    }
}
