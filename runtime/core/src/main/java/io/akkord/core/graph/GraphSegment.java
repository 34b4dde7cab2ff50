package io.akkord.core.graph;

import io.akkord.api.TaskOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A compiled piece of a graph: the submission itself, or one extension of a growing graph. Tasks have consecutive
 * numbers in topological order; edges lead to smaller numbers only, possibly of earlier segments.
 *
 * <p>All arrays are indexed by {@code task - firstTask}. They are not copied: treat them as immutable.
 *
 * @param firstTask number of the first task
 * @param inputOffsets where each task's inputs begin in {@code inputs}; one entry more than there are tasks
 * @param inputs numbers of the tasks whose results are the non-literal arguments, in argument order; a number may repeat
 * @param operations row of each task in the operation table
 * @param firstOperation row that the first entry of {@code operationTable} has
 * @param operationTable operations that this segment adds
 * @param options row of each task in the options table
 * @param firstOptions row that the first entry of {@code optionsTable} has
 * @param optionsTable hints that this segment adds
 * @param literalOffsets where each task's literal arguments begin in {@code literals}; one entry more than tasks
 * @param literals for each task the block of its literal arguments, see {@link LiteralBlock}
 * @param keyedTasks ascending numbers of the tasks that have a key of the user's
 * @param keys their keys, in the same order
 * @param outputs numbers of the requested tasks, in order
 * @param outputNames their names
 * @param inputParts beside {@code inputs}, as in {@link PartColumn}
 * @param merged ascending numbers of the user's tasks that stand for several equal ones, also those of earlier segments
 */
public record GraphSegment(
        int firstTask,
        int[] inputOffsets,
        int[] inputs,
        int[] operations,
        int firstOperation,
        List<OperationSpec> operationTable,
        int[] options,
        int firstOptions,
        List<TaskOptions> optionsTable,
        int[] literalOffsets,
        byte[] literals,
        int[] keyedTasks,
        List<String> keys,
        int[] outputs,
        List<String> outputNames,
        int[] inputParts,
        int[] merged) {

    /** Of tasks that read whole results. */
    public GraphSegment(
            int firstTask,
            int[] inputOffsets,
            int[] inputs,
            int[] operations,
            int firstOperation,
            List<OperationSpec> operationTable,
            int[] options,
            int firstOptions,
            List<TaskOptions> optionsTable,
            int[] literalOffsets,
            byte[] literals,
            int[] keyedTasks,
            List<String> keys,
            int[] outputs,
            List<String> outputNames) {
        this(
                firstTask,
                inputOffsets,
                inputs,
                operations,
                firstOperation,
                operationTable,
                options,
                firstOptions,
                optionsTable,
                literalOffsets,
                literals,
                keyedTasks,
                keys,
                outputs,
                outputNames,
                PartColumn.NONE,
                new int[0]);
    }

    /** The parts that the inputs of the i-th task name. */
    public int[] partsOf(int i) {
        return PartColumn.slice(inputParts, inputOffsets[i], inputOffsets[i + 1]);
    }

    /** The {@link LiteralBlock} of the i-th task. */
    public byte[] literalsOf(int i) {
        return Arrays.copyOfRange(literals, literalOffsets[i], literalOffsets[i + 1]);
    }

    public int taskCount() {
        return operations.length;
    }

    /** The first segment of a graph, with the code that was sent for it. */
    public GraphSegment withProgram(ProgramCode program) {
        List<OperationSpec> rows = new ArrayList<>(operationTable);
        rows.set(0, rows.getFirst().withProgram(program));
        return withOperationTable(List.copyOf(rows));
    }

    /** The same with other rows of operations. */
    public GraphSegment withOperationTable(List<OperationSpec> table) {
        return with(table, outputNames);
    }

    public GraphSegment withOutputNames(List<String> names) {
        return with(operationTable, names);
    }

    private GraphSegment with(List<OperationSpec> table, List<String> names) {
        return new GraphSegment(
                firstTask,
                inputOffsets,
                inputs,
                operations,
                firstOperation,
                table,
                options,
                firstOptions,
                optionsTable,
                literalOffsets,
                literals,
                keyedTasks,
                keys,
                outputs,
                names,
                inputParts,
                merged);
    }

    /** The program that the first segment of a graph names. */
    public ProgramCode program() {
        return operationTable.isEmpty()
                ? ProgramCode.NONE
                : operationTable.getFirst().program();
    }
}
