package io.akkord.core.worker;

import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.dataflow.RowInputs;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import java.util.Arrays;
import java.util.function.BiConsumer;

/** Takes a dispatch message apart into rows. */
final class DispatchReader {

    private static final byte[] NO_LITERALS = {};

    private DispatchReader() {}

    static void forEachRow(WorkerGraph graph, ToWorker.Dispatch dispatch, BiConsumer<TaskRow, RowInputs> consumer) {
        int inputAt = 0;
        int literalAt = 0;
        for (int i = 0; i < dispatch.tasks().length; i++) {
            int inputEnd = inputAt + dispatch.inputCounts()[i];
            int literalEnd = literalAt + dispatch.literalLengths()[i];
            RowInputs inputs = RowInputs.of(graph, dispatch, inputAt, inputEnd);
            TaskRow row = new TaskRow(
                    graph,
                    dispatch.tasks()[i],
                    dispatch.attempts()[i],
                    dispatch.operations()[i],
                    graph.options.get(dispatch.options()[i]),
                    dispatch.flags()[i],
                    dispatch.ranks()[i],
                    inputs.tasks(),
                    literalAt == literalEnd
                            ? NO_LITERALS
                            : Arrays.copyOfRange(dispatch.literals(), literalAt, literalEnd));
            row.parts = inputs.parts();

            row.earlier = graph.earlierTries.isEmpty() ? null : graph.earlierTries.remove(row.task);
            consumer.accept(row, inputs);
            inputAt = inputEnd;
            literalAt = literalEnd;
        }
    }
}
