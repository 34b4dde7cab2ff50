package io.akkord.execution.fetch;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Holds;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.value.ValueCodec;

/** What a worker provides for receiving the inputs of one graph. */
public record FetchTarget(
        String graph,
        ValueCodec codec,
        ResultStore results,
        CheckpointStore checkpoints,
        WorkerEnvironment environment,
        TransferListener transfers) {

    /** The same intake, whose blobs go to the worker's scratch folder and into these holds. */
    <T> Intake<T> into(Holds holds, Intake<T> intake) {
        return (body, length) -> {
            return environment.bind(holds).call(() -> intake.take(body, length));
        };
    }
}
