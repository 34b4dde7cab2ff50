package io.akkord.core.graph.growth;

import io.akkord.api.TaskOptions;
import io.akkord.core.collection.ByteList;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Tasks that get their numbers together, as the next segment of their graph. */
final class SegmentDraft {

    private final int firstTask;
    private final int firstOperation;
    private final int firstOptions;
    private final TableRows rows;
    private final IntList inputOffsets = new IntList();
    private final IntList inputs = new IntList();
    private final PartColumn parts = new PartColumn();
    private final IntList operations = new IntList();
    private final List<OperationSpec> operationTable = new ArrayList<>();
    private final IntList options = new IntList();
    private final List<TaskOptions> optionsTable = new ArrayList<>();
    private final IntList literalOffsets = new IntList();
    private final ByteList literals = new ByteList();
    private final IntList keyedTasks = new IntList();
    private final List<String> keys = new ArrayList<>();
    private final IntList outputs = new IntList();
    private final List<String> outputNames = new ArrayList<>();
    private final IntList held = new IntList();
    private final IntList letGo = new IntList();
    private final IntList answers = new IntList();

    SegmentDraft(CompiledGraph graph, TableRows rows) {
        this.firstTask = graph.taskCount();
        this.firstOperation = graph.operationCount();
        this.firstOptions = graph.optionsCount();
        this.rows = rows;
        inputOffsets.add(0);
        literalOffsets.add(0);
    }

    /** The graph's row of an operation that is named by the sender's numbers. */
    int operation(OperationSpec sent, SenderNumbers numbers) {
        int[] steps = Arrays.stream(sent.steps()).map(numbers::operation).toArray();
        OperationSpec spec = steps.length == 0 ? sent : OperationSpec.fused(steps);
        int next = firstOperation + operationTable.size();
        int row = rows.operation(spec, next);
        if (row == next) {
            operationTable.add(spec);
        }
        return row;
    }

    OperationSpec.Kind kind(int operationRow, CompiledGraph graph) {
        OperationSpec spec = operationRow < firstOperation
                ? graph.operationAt(operationRow)
                : operationTable.get(operationRow - firstOperation);
        return spec.kind();
    }

    int options(TaskOptions value) {
        int next = firstOptions + optionsTable.size();
        int row = rows.options(value, next);
        if (row == next) {
            optionsTable.add(value);
        }
        return row;
    }

    /** Adds a task whose inputs have numbers; returns its own. */
    int task(LateTask late, int[] known) {
        int task = firstTask + operations.size();
        operations.add(late.operation);
        options.add(late.options);
        parts.setAll(inputs.size(), late.parts);
        Arrays.stream(known).forEach(inputs::add);
        inputOffsets.add(inputs.size());
        literals.addAll(late.literals, 0, late.literals.length);
        literalOffsets.add(literals.size());
        if (late.name != null) {
            keyedTasks.add(task);
            keys.add(late.name);
        }
        return task;
    }

    void output(String name, int task) {
        outputs.add(task);
        outputNames.add(name);
    }

    IntList held() {
        return held;
    }

    IntList letGo() {
        return letGo;
    }

    IntList answers() {
        return answers;
    }

    NextSegment toNext() {
        return new NextSegment(toSegment(), held.toArray(), letGo.toArray(), answers.toArray());
    }

    private GraphSegment toSegment() {
        return new GraphSegment(
                firstTask,
                inputOffsets.toArray(),
                inputs.toArray(),
                operations.toArray(),
                firstOperation,
                List.copyOf(operationTable),
                options.toArray(),
                firstOptions,
                List.copyOf(optionsTable),
                literalOffsets.toArray(),
                literals.toArray(),
                keyedTasks.toArray(),
                List.copyOf(keys),
                outputs.toArray(),
                List.copyOf(outputNames),
                parts.toArray(),
                new int[0]);
    }
}
